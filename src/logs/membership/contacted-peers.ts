import type { Entry } from "../model/record.ts";

/** Within this many ms, a LOOKING server has tried to connect to all its peers. One attempt can take 5 s. */
const connectAllMs = 10_000;

/** The maximum number of peers to remember, so that a corrupt log cannot use up the memory. */
const maxSids = 1000;

/**
 * Tracks which peers a server contacts after a reconfiguration. A reconfiguration closes all election connections, so
 * the server has to connect to each peer again.
 */
export class DialledPeerTracker {
  /**
   * The peers that the server has heard from or tried to reach since its last reconfiguration. Undefined until the
   * first reconfiguration after a start.
   */
  #met: Set<number> | undefined;

  add(entry: Entry): void {
    if (entry.kind === "start") this.#met = undefined;
    else if (entry.kind === "reconfigured") this.#met = new Set();
    else if (entry.kind === "notification") this.#meets(entry.from);
    else if (entry.kind === "unreachable") this.#meets(entry.to);
    else if (entry.kind === "failure" && (entry.signature === "smaller-id" || entry.signature === "no-secure-channel"))
      this.#meets(Number(entry.args["sid"] ?? entry.args["to"]));
  }

  /**
   * Returns the `known` peers that were probably removed from the ensemble. A LOOKING server contacts every member, but
   * it has not contacted these peers.
   *
   * @param lookedMs how long the server has been LOOKING
   */
  missing(known: Iterable<number>, lookedMs: number): number[] {
    const met = this.#met;
    return met && lookedMs >= connectAllMs ? [...known].filter((sid) => !met.has(sid)) : [];
  }

  /**
   * Returns whether this server has an election connection to `sid`. Without one, it cannot notice when that peer
   * stops.
   */
  reaches(sid: number): boolean {
    return this.#met?.has(sid) ?? true;
  }

  #meets(sid: number): void {
    if (this.#met && this.#met.size < maxSids) this.#met.add(sid);
  }
}
