import { initialServerStates } from "../cluster/servers.ts";
import type { Header, ServerState, TraceLine, VoteEvent } from "../format/events.ts";
import { type AnyLine, type AnyResult, isHeader, isResult, type RoleEvent } from "../format/protocol-events.ts";
import { WriteGapFinder } from "./detect-missing-writes.ts";

interface ServerGap {
  readonly sid: number;
  /** The line at which the trace stops being consistent. */
  readonly place: number;
}

/** The file has only `votes` of the `receive` events that its result line states. */
interface VoteGap {
  readonly votes: number;
  readonly of: number;
}

/** Lines that show where the writes are should have come before the line `writesBefore`. */
interface WriteGap {
  readonly writesBefore: number;
}

export type Gap = ServerGap | VoteGap | WriteGap;

/**
 * Detects lines that were removed from a trace, for example by grep. It checks that each state change starts from the
 * server's previous state, that a ZooKeeper server votes before it decides, and the number of `receive` events.
 */
export class GapFinder {
  #states = new Map<number, ServerState>();
  readonly #awaitingInitialVote = new Set<number>();
  #isZooKeeper = false;
  /** Real logs are never complete, so they are not checked. */
  #isSimulation = false;
  #receiveCount = 0;
  #first: Gap | undefined;
  #writes: WriteGapFinder | undefined;
  #writeGap: WriteGap | undefined;

  get first(): Gap | undefined {
    return this.#first ?? this.#writeGap;
  }

  add(line: AnyLine, place: number): void {
    if (this.#writes?.accept(line as TraceLine) === false) this.#writeGap ??= { writesBefore: place };
    if (isHeader(line)) this.#begin(line);
    else if (isResult(line)) this.#checkResult(line, place);
    else if (line.type === "receive") this.#receiveCount++;
    else if (line.type === "state") this.#changeState(line as RoleEvent, place);
    else if (line.type === "vote") this.#noteVote(line as VoteEvent);
  }

  #noteVote({ sid, by }: VoteEvent): void {
    if (by === "initial") this.#awaitingInitialVote.delete(sid);
  }

  #begin({ cluster, source, protocol, check }: Header): void {
    this.#states = initialServerStates(cluster);
    this.#isSimulation = source === "simulation";
    this.#isZooKeeper = protocol === "zookeeper";
    const runsZab = this.#isSimulation && this.#isZooKeeper && !check && cluster["until"] === "established";
    if (runsZab) this.#writes = new WriteGapFinder(cluster);
    // Other protocols may run an observer as an ordinary server, so its initial state is unknown.
    for (const { sid, role } of cluster.servers)
      if (!this.#isZooKeeper && role === "observer") this.#states.delete(sid);
  }

  #checkResult(result: AnyResult, place: number): void {
    for (const { sid, state } of result.servers) this.#recordGapUnless(sid, this.#matchesState(sid, state), place);
    const count = "notifications" in result ? Number(result.notifications) : 0;
    // Zero is fine, because a trace can be written without `receive` events.
    if (this.#isSimulation && this.#receiveCount > 0 && this.#receiveCount < count) {
      this.#first ??= { votes: this.#receiveCount, of: count };
    }
  }

  #changeState({ sid, from, to }: RoleEvent, place: number): void {
    const decidesWithoutVote = to !== "DOWN" && this.#awaitingInitialVote.has(sid);
    this.#recordGapUnless(sid, this.#matchesState(sid, from) && !decidesWithoutVote, place);
    this.#states.set(sid, to);
    if (this.#isZooKeeper && to === "LOOKING") this.#awaitingInitialVote.add(sid);
    else this.#awaitingInitialVote.delete(sid);
  }

  #matchesState(sid: number, state: ServerState): boolean {
    return (this.#states.get(sid) ?? state) === state;
  }

  #recordGapUnless(sid: number, isConsistent: boolean, place: number): void {
    if (!isConsistent && this.#isSimulation) this.#first ??= { sid, place };
  }
}

/** Yields the batches unchanged, and calls `onGap` at the end. */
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
