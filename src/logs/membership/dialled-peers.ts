/** Whom a server calls for elections after its members have changed. */
import type { Entry } from "../model/record.ts";

/** Who looks for a leader has called everybody by then, in ms, though each may take 5 s to answer. */
const callsMs = 10_000;

/** A broken log may name any number of servers; more than this are not kept. */
const maxSids = 1000;

/** A change of members ends all connections for elections, so that a server must call each of the others anew. */
export class DialledPeerTracker {
  /** Those that it heard or called since; undefined where the members did not change. */
  #met: Set<number> | undefined;

  /** What its log says next. */
  add(entry: Entry): void {
    if (entry.kind === "start") this.#met = undefined;
    else if (entry.kind === "reconfigured") this.#met = new Set();
    else if (entry.kind === "notification") this.#meets(entry.from);
    else if (entry.kind === "unreachable") this.#meets(entry.to);
    else if (entry.kind === "failure" && (entry.signature === "smaller-id" || entry.signature === "no-secure-channel"))
      this.#meets(Number(entry.args["sid"] ?? entry.args["to"]));
  }

  /**
   * Those whom it would have called if they still were members.
   *
   * @param known whom it knows from before
   * @param lookedMs for how long it has looked for a leader
   */
  missing(known: Iterable<number>, lookedMs: number): number[] {
    const met = this.#met;
    return met && lookedMs >= callsMs ? [...known].filter((sid) => !met.has(sid)) : [];
  }

  /** Whether it has a connection to a server, by which it would notice that it ended. */
  reaches(sid: number): boolean {
    return this.#met?.has(sid) ?? true;
  }

  #meets(sid: number): void {
    if (this.#met && this.#met.size < maxSids) this.#met.add(sid);
  }
}
