import type { ElectionSummary } from "../../logs/model/election-summary.ts";
import type { LogRecord } from "../../logs/model/record.ts";
import type { TraceEvent, TraceLine } from "../../trace/format/events.ts";
import type { ElectionListener } from "./election-finder.ts";
import type { Divergence } from "./server/divergence.ts";
import {
  buildLogTraceHeader,
  buildLogTraceResult,
  countEvent,
  dropIdleNonMembers,
  type EnsembleInfo,
  type EventCounts,
  emptySnapshot,
  type Snapshot,
} from "./snapshot.ts";

/** Which elections are wanted: those that it says yes to, or, with null, the last ones. */
export type ElectionFilter = ((election: ElectionSummary) => boolean) | null;

/** So many times servers may find a leader that is there, and are still told with the election that it is from. */
const mostJoins = 50;

/** An event, and the line that shows it. */
interface Shown {
  readonly event: TraceEvent;
  readonly record: LogRecord;
}

interface Segment {
  readonly before: Snapshot;
  readonly events: readonly Shown[];
  readonly after: Snapshot;
}

/**
 * Keeps the elections that are wanted, and tells them as one trace. The last ones are: the last in which a leader was
 * elected, those after it in which servers found that leader, and one that still goes on.
 */
export class SelectedElections implements ElectionListener {
  /** How many elections there are. */
  elections = 0;
  readonly #wanted: ElectionFilter;
  readonly #diverged: (divergence: Divergence) => void;
  #kept: Segment[] = [];
  /** What is told where there is no election. */
  #last: Segment | undefined;
  #before: Snapshot = emptySnapshot;
  #events: Shown[] = [];

  constructor(wanted: ElectionFilter, diverged: (divergence: Divergence) => void) {
    this.#wanted = wanted;
    this.#diverged = diverged;
  }

  /** How many of the elections are wanted. */
  get shown(): number {
    return this.#kept.length;
  }

  begin(before: Snapshot): void {
    this.#before = before;
    this.#events = [];
  }

  event(event: TraceEvent, record: LogRecord): void {
    this.#events.push({ event, record });
  }

  end(summary: ElectionSummary | undefined, after: Snapshot): void {
    const stretch = { before: this.#before, events: this.#events, after };
    this.#events = [];
    this.#last = stretch;
    if (!summary) return;
    this.elections++;
    if (this.#wanted) {
      if (this.#wanted(summary)) this.#kept.push(stretch);
      return;
    }
    if (summary.outcome.kind === "elected") this.#kept = [stretch];
    else this.#kept.push(stretch);
    if (this.#kept.length > mostJoins) this.#kept.splice(1, 1);
  }

  divergence(divergence: Divergence): void {
    this.#diverged(divergence);
  }

  /**
   * What would be told now, with the stretch that is not over yet.
   *
   * @param summary of that stretch
   */
  soFar(summary: ElectionSummary | undefined): { readonly before: Snapshot; readonly events: readonly Shown[] } {
    const kept = summary?.outcome.kind === "elected" ? [] : this.#kept;
    const events = [...kept.flatMap((stretch) => stretch.events), ...this.#events];
    return { before: kept[0]?.before ?? this.#before, events };
  }

  /** The trace of what was wanted. */
  *lines(known: EnsembleInfo): Generator<TraceLine> {
    const kept = this.#kept.length > 0 ? this.#kept : this.#last ? [this.#last] : [];
    const events = kept.flatMap((stretch) => stretch.events);
    const [before, after] = dropIdleNonMembers(
      kept[0]?.before ?? emptySnapshot,
      kept.at(-1)?.after ?? emptySnapshot,
      events.map(({ event }) => event),
    );
    const start = events[0]?.event.t ?? 0;
    const counts: EventCounts = { notifications: 0, rounds: new Map() };
    const header = buildLogTraceHeader(
      known,
      before,
      events.map(({ event }) => event),
    );
    yield header;
    for (const shown of events) {
      countEvent(counts, shown.event);
      yield written(shown, start);
    }
    const end = (events.at(-1)?.event.t ?? start) - start;
    yield buildLogTraceResult(known, after, counts, end);
  }
}

/** Tells everything, as it comes. */
export class AllElections implements ElectionListener {
  /** How many elections there are. */
  elections = 0;
  readonly #known: EnsembleInfo;
  readonly #write: (line: TraceLine) => void;
  readonly #diverged: (divergence: Divergence) => void;
  readonly #counts: EventCounts = { notifications: 0, rounds: new Map() };
  #before: Snapshot = emptySnapshot;
  /** Events of before the header is written, for which the first election is waited for. */
  #early: Shown[] | null = [];
  #start = 0;
  #end = 0;
  #after: Snapshot = emptySnapshot;

  constructor(known: EnsembleInfo, write: (line: TraceLine) => void, diverged: (divergence: Divergence) => void) {
    this.#known = known;
    this.#write = write;
    this.#diverged = diverged;
  }

  begin(before: Snapshot): void {
    if (this.#early?.length === 0) this.#before = before;
  }

  event(event: TraceEvent, record: LogRecord): void {
    if (this.#early) this.#early.push({ event, record });
    else this.#tell({ event, record });
  }

  end(summary: ElectionSummary | undefined, after: Snapshot): void {
    if (summary) this.elections++;
    this.#after = after;
    if (this.#early && summary) this.#begin(this.#early);
  }

  divergence(divergence: Divergence): void {
    this.#diverged(divergence);
  }

  pause(summary: ElectionSummary | undefined): void {
    if (summary) this.start();
  }

  /** Tells what there is; from now on everything is told as it comes. */
  start(): void {
    if (this.#early) this.#begin(this.#early);
  }

  /** Ends the trace. */
  finish(): void {
    if (this.#early) this.#begin(this.#early);
    this.#write(buildLogTraceResult(this.#known, this.#after, this.#counts, this.#end));
  }

  #begin(early: readonly Shown[]): void {
    this.#early = null;
    this.#start = early[0]?.event.t ?? 0;
    const events = early.map(({ event }) => event);
    this.#write(buildLogTraceHeader(this.#known, this.#before, events));
    for (const shown of early) this.#tell(shown);
  }

  #tell(shown: Shown): void {
    countEvent(this.#counts, shown.event);
    this.#end = shown.event.t - this.#start;
    this.#write(written(shown, this.#start));
  }
}

/** The event as a trace has it: with its place in the logs, and its time since the first. */
function written({ event, record: { at, file, line } }: Shown, start: number): TraceEvent {
  return { ...event, t: event.t - start, at, log: `${file}:${line}` };
}
