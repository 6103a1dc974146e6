import type { Entry } from "../model/record.ts";

/** A LOOKING server has tried all its peers within this time, in ms, although each attempt may take 5 s. */
const connectAllMs = 10_000;

/** The maximum number of sids to keep, because a corrupt log can name any number. */
const maxSids = 1000;

/** Tracks the peers that a server contacts after a reconfiguration, which closes all its election connections. */
export class DialledPeerTracker {
  /**
   * The sids of the peers that the server has heard from or tried to connect to since its last reconfiguration.
   * Undefined if there has been none.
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
   * Returns the peers that the server has not contacted since a reconfiguration, although it would have if they were
   * still members.
   *
   * @param known the previously known peers
   * @param lookedMs how long the server has been LOOKING
   */
  missing(known: Iterable<number>, lookedMs: number): number[] {
    const met = this.#met;
    return met && lookedMs >= connectAllMs ? [...known].filter((sid) => !met.has(sid)) : [];
  }

  /** Checks whether the server has an election connection to `sid`, and so would notice if that server stopped. */
  reaches(sid: number): boolean {
    return this.#met?.has(sid) ?? true;
  }

  #meets(sid: number): void {
    if (this.#met && this.#met.size < maxSids) this.#met.add(sid);
  }
}
