import type { Entry } from "../model/record.ts";

/**
 * How long a LOOKING server needs, at most, to try to connect to all its peers, in ms. A single attempt can take 5 s.
 */
const connectAllMs = 10_000;

/** The maximum number of peers to remember. It limits memory use if a corrupt log contains very many different sids. */
const maxSids = 1000;

/**
 * Tracks which peers a server contacts after a reconfiguration. A reconfiguration closes all election connections, so
 * the server has to connect to each peer again.
 */
export class DialledPeerTracker {
  /**
   * The sids of the peers that the server has heard from or tried to connect to since its last reconfiguration.
   * Undefined if no reconfiguration has happened since the server started.
   */
  #met: Set<number> | undefined;

  /** Updates the set of contacted peers from the next parsed message in the server's log. */
  add(entry: Entry): void {
    if (entry.kind === "start") this.#met = undefined;
    else if (entry.kind === "reconfigured") this.#met = new Set();
    else if (entry.kind === "notification") this.#meets(entry.from);
    else if (entry.kind === "unreachable") this.#meets(entry.to);
    else if (entry.kind === "failure" && (entry.signature === "smaller-id" || entry.signature === "no-secure-channel"))
      this.#meets(Number(entry.args["sid"] ?? entry.args["to"]));
  }

  /**
   * Returns the peers that seem to have been removed from the ensemble. A LOOKING server contacts every member, so
   * these are the peers that it has not contacted since the last reconfiguration.
   *
   * @param known the previously known peers
   * @param lookedMs how long the server has been LOOKING
   */
  missing(known: Iterable<number>, lookedMs: number): number[] {
    const met = this.#met;
    return met && lookedMs >= connectAllMs ? [...known].filter((sid) => !met.has(sid)) : [];
  }

  /**
   * Checks whether this server has an election connection to the peer `sid`. Only then would it notice if the peer
   * stopped.
   */
  reaches(sid: number): boolean {
    return this.#met?.has(sid) ?? true;
  }

  #meets(sid: number): void {
    if (this.#met && this.#met.size < maxSids) this.#met.add(sid);
  }
}
