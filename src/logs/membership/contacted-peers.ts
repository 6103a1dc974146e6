import type { Entry } from "../model/log-record-types.ts";

/** The time that a LOOKING server needs to try connecting to all its peers, in ms. One attempt can take 5 s. */
const connectAllMs = 10_000;

/** The maximum number of peers to remember, so that a corrupt log cannot use up the memory. */
const maxSids = 1000;

/** Tracks which peers a server has contacted since a reconfiguration closed all its election connections. */
export class ContactedPeerTracker {
  /**
   * The sids of the peers that the server has contacted since its last reconfiguration. Undefined if it has not been
   * reconfigured since it started.
   */
  #contacted: Set<number> | undefined;

  add(entry: Entry): void {
    if (entry.kind === "start") this.#contacted = undefined;
    else if (entry.kind === "reconfigured") this.#contacted = new Set();
    else if (entry.kind === "notification") this.#addContact(entry.from);
    else if (entry.kind === "unreachable") this.#addContact(entry.to);
    else if (entry.kind === "failure" && (entry.signature === "smaller-id" || entry.signature === "no-secure-channel"))
      this.#addContact(Number(entry.args["sid"] ?? entry.args["to"]));
  }

  /**
   * Returns the peers that a reconfiguration probably removed. A LOOKING server contacts every voter, so these are the
   * peers that it has not contacted since the reconfiguration.
   *
   * @param lookingMs how long the server has been LOOKING
   */
  findUncontacted(known: Iterable<number>, lookingMs: number): number[] {
    const contacted = this.#contacted;
    return contacted && lookingMs >= connectAllMs ? [...known].filter((sid) => !contacted.has(sid)) : [];
  }

  /**
   * Returns whether this server is assumed to have an election connection to the peer `sid`. Without that connection,
   * the server cannot notice when the peer stops.
   *
   * A reconfiguration closes all election connections. After that, a peer counts as connected only once the log shows
   * contact with it, even a failed attempt.
   */
  isConnectedTo(sid: number): boolean {
    return this.#contacted?.has(sid) ?? true;
  }

  #addContact(sid: number): void {
    if (this.#contacted && this.#contacted.size < maxSids) this.#contacted.add(sid);
  }
}
