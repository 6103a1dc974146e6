import { initialServerStates } from "../cluster/initial-states.ts";
import type { ServerState } from "../format/events.ts";
import { type AnyLine, isHeader, isResult, type RoleEvent } from "../format/protocol-events.ts";

/** A place where a trace file lacks events of server `sid`, for example because the user filtered it with grep. */
interface ServerGap {
  readonly sid: number;
  /** The line number at which the trace stops being consistent. Some earlier lines must have been removed. */
  readonly place: number;
}

/**
 * Reports that a trace file has too few `receive` events. `votes` is the number found in the file. `of` is the number
 * that the trace's result line states.
 */
interface VoteGap {
  readonly votes: number;
  readonly of: number;
}

export type Gap = ServerGap | VoteGap;

/**
 * Detects lines that were removed from a trace, for example by grep. It checks that:
 *
 * - each state change starts from the server's previous state;
 * - a ZooKeeper server votes before it decides;
 * - the trace has as many `receive` events as its result line reports.
 */
export class GapFinder {
  #states = new Map<number, ServerState>();
  readonly #awaitingInitialVote = new Set<number>();
  #isZooKeeper = false;
  /**
   * True if the trace comes from a simulation. Only such a trace is checked for completeness, because real logs are
   * never complete.
   */
  #isSimulation = false;
  #receiveCount = 0;
  #first: Gap | undefined;

  /** The first place where trace lines are missing, or undefined if there is none. Read it after adding all lines. */
  get first(): Gap | undefined {
    return this.#first;
  }

  /** Checks the next trace line for signs that earlier lines are missing. `place` is its line number. */
  add(line: AnyLine, place: number): void {
    if (isHeader(line)) {
      this.#states = initialServerStates(line.cluster);
      this.#isSimulation = line.source === "simulation";
      this.#isZooKeeper = line.protocol === "zookeeper";
      // Protocols other than ZooKeeper may run an observer as an ordinary server, so its initial state is unknown. If
      // we assumed OBSERVING, its first state change could wrongly suggest that trace lines are missing.
      for (const { sid, role } of line.cluster.servers)
        if (!this.#isZooKeeper && role === "observer") this.#states.delete(sid);
    } else if (isResult(line)) {
      for (const { sid, state } of line.servers) this.#recordGapUnless(sid, this.#matchesState(sid, state), place);
      const count = "notifications" in line ? Number(line.notifications) : 0;
      // The result line says how many `receive` events the trace should have. Fewer means that lines were removed. Zero
      // is fine, because a trace can be written without these events.
      if (this.#isSimulation && this.#receiveCount > 0 && this.#receiveCount < count)
        this.#first ??= { votes: this.#receiveCount, of: count };
    } else if (line.type === "receive") {
      this.#receiveCount++;
    } else if (line.type === "vote" && "sid" in line && "by" in line) {
      if (line.by === "initial") this.#awaitingInitialVote.delete(line.sid as number);
    } else if (line.type === "state") {
      const { sid, from, to } = line as RoleEvent;
      const isDecided = from === "LOOKING" && to !== "DOWN";
      this.#recordGapUnless(
        sid,
        this.#matchesState(sid, from) && !(isDecided && this.#awaitingInitialVote.has(sid)),
        place,
      );
      this.#states.set(sid, to);
      if (this.#isZooKeeper && to === "LOOKING") this.#awaitingInitialVote.add(sid);
      else this.#awaitingInitialVote.delete(sid);
    }
  }

  #matchesState(sid: number, state: ServerState): boolean {
    return (this.#states.get(sid) ?? state) === state;
  }

  #recordGapUnless(sid: number, isConsistent: boolean, place: number): void {
    if (!isConsistent && this.#isSimulation) this.#first ??= { sid, place };
  }
}

/** Yields the batches of trace lines unchanged. At the end, calls `onGap` if lines have been removed from the trace. */
export async function* watchForGaps<Line extends { readonly line: AnyLine; readonly place: number }>(
  batches: AsyncIterable<readonly Line[]>,
  onGap: (gap: Gap) => void,
): AsyncGenerator<readonly Line[]> {
  const gaps = new GapFinder();
  for await (const batch of batches) {
    for (const { line, place } of batch) gaps.add(line, place);
    yield batch;
  }
  if (gaps.first) onGap(gaps.first);
}
