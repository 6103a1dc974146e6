import { initialServerStates } from "../cluster/initial-states.ts";
import type { ServerState } from "../format/events.ts";
import { type AnyLine, isHeader, isResult, type RoleEvent } from "../format/protocol-events.ts";

/** Where lines are missing that tell of a server. */
interface ServerGap {
  readonly sid: number;
  /** As `place` was for the line before which they are missing. */
  readonly place: number;
}

/** How many received votes a trace has, of those that its last line counts. */
interface VoteGap {
  readonly votes: number;
  readonly of: number;
}

export type Gap = ServerGap | VoteGap;

/**
 * Finds out whether somebody has taken lines out of a trace, as grep does: each server is what the last line about that made of
 * it, a server that elects as ZooKeeper's do votes before it decides, and the last line counts the votes that were received.
 */
export class GapFinder {
  #states = new Map<number, ServerState>();
  readonly #voteless = new Set<number>();
  #votes = false;
  /** What logs do not say is missing from the beginning, and is told by who shows them. */
  #isWhole = false;
  #received = 0;
  #first: Gap | undefined;

  /** The first, once all lines were added; undefined where nothing seems to be missing. */
  get first(): Gap | undefined {
    return this.#first;
  }

  /** @param place of the line, as it is to be told */
  add(line: AnyLine, place: number): void {
    if (isHeader(line)) {
      this.#states = initialServerStates(line.cluster);
      this.#isWhole = line.source === "simulation";
      this.#votes = line.protocol === "zookeeper";
      // To some protocols an observer is a server like any other.
      for (const { sid, role } of line.cluster.servers)
        if (!this.#votes && role === "observer") this.#states.delete(sid);
    } else if (isResult(line)) {
      for (const { sid, state } of line.servers) this.#expect(sid, this.#mayBe(sid, state), place);
      const count = "notifications" in line ? Number(line.notifications) : 0;
      // Without any, all were left out on purpose.
      if (this.#isWhole && this.#received > 0 && this.#received < count)
        this.#first ??= { votes: this.#received, of: count };
    } else if (line.type === "receive") {
      this.#received++;
    } else if (line.type === "vote" && "sid" in line && "by" in line) {
      if (line.by === "initial") this.#voteless.delete(line.sid as number);
    } else if (line.type === "state") {
      const { sid, from, to } = line as RoleEvent;
      const isDecided = from === "LOOKING" && to !== "DOWN";
      this.#expect(sid, this.#mayBe(sid, from) && !(isDecided && this.#voteless.has(sid)), place);
      this.#states.set(sid, to);
      if (this.#votes && to === "LOOKING") this.#voteless.add(sid);
      else this.#voteless.delete(sid);
    }
  }

  #mayBe(sid: number, state: ServerState): boolean {
    return (this.#states.get(sid) ?? state) === state;
  }

  #expect(sid: number, isSo: boolean, place: number): void {
    if (!isSo && this.#isWhole) this.#first ??= { sid, place };
  }
}

/** The same lines; `found` is called behind the last of them where some are missing. */
export async function* watchForGaps<Line extends { readonly line: AnyLine; readonly place: number }>(
  batches: AsyncIterable<readonly Line[]>,
  found: (gap: Gap) => void,
): AsyncGenerator<readonly Line[]> {
  const gaps = new GapFinder();
  for await (const batch of batches) {
    for (const { line, place } of batch) gaps.add(line, place);
    yield batch;
  }
  if (gaps.first) found(gaps.first);
}
