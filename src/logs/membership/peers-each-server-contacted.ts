import type { Entry } from "../model/log-record-types.ts";

/** The time that a LOOKING server needs to try connecting to all its peers, in ms. One attempt can take 5 s. */
const connectAllMs = 10_000;

/** The maximum number of peers to remember, so that a corrupt log cannot use up the memory. */
const maxSids = 1000;

/**
 * Tracks which peers a server contacts after a reconfiguration. A reconfiguration closes all election connections, so
 * the server has to connect to each peer again.
 */
export class ContactedPeerTracker {
  /**
   * The peers that the server has heard from or tried to reach since its last reconfiguration. Undefined if there has
   * been no reconfiguration since the server started.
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
   * Returns the peers in `known` that this server has not contacted. They were probably removed from the ensemble,
   * because a LOOKING server contacts every member.
   *
   * @param lookingMs how long the server has been LOOKING
   */
  findUncontacted(known: Iterable<number>, lookingMs: number): number[] {
    const contacted = this.#contacted;
    return contacted && lookingMs >= connectAllMs ? [...known].filter((sid) => !contacted.has(sid)) : [];
  }

  /**
   * Returns whether this server has an election connection to `sid`. Without one, it cannot notice when that peer
   * stops.
   */
  isConnectedTo(sid: number): boolean {
    return this.#contacted?.has(sid) ?? true;
  }

  #addContact(sid: number): void {
    if (this.#contacted && this.#contacted.size < maxSids) this.#contacted.add(sid);
  }
}
