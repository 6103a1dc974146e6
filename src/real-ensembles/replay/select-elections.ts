import { sidsOf } from "../../core/lists.ts";
import type { TraceEvent, TraceLine } from "../../core/trace/format/events.ts";
import type { ElectionSummary } from "../logs/election-summary.ts";
import type { LogRecord } from "../logs/records.ts";
import type { Divergence } from "./context.ts";
import type { ElectionListener } from "./find-elections.ts";
import {
  buildLogTraceHeader,
  buildLogTraceResult,
  countEvent,
  dropIdleNonMembers,
  type EnsembleInfo,
  type EventCounts,
  emptySnapshot,
  type Snapshot,
} from "./log-trace.ts";

/** Null selects the latest elections. */
export type ElectionFilter = {
  (election: ElectionSummary): boolean;
  /** Whether the selection may end before this time, so that lines of that time lie outside it. */
  readonly endsBefore?: (ms: number) => boolean;
} | null;

/** The most elections shown by default. Each join of an existing leader counts too. */
const maxSegments = 50;

interface SourcedEvent {
  readonly event: TraceEvent;
  readonly record: LogRecord;
}

/** The events of a replay between two moments, with the state of the servers at both. */
interface Segment {
  readonly before: Snapshot;
  readonly events: readonly SourcedEvent[];
  readonly after: Snapshot;
}

function joinSegments(first: Segment, second: Segment): Segment {
  return { before: first.before, events: [...first.events, ...second.events], after: second.after };
}

function keepsLeader({ before, after }: Segment): boolean {
  const leaders = ({ servers }: Snapshot) => sidsOf(servers.filter(({ state }) => state === "LEADING"));
  return leaders(before).some((sid) => leaders(after).includes(sid));
}

/**
 * Collects the selected elections and writes them as one trace. The default selection is the last election that chose a
 * leader, and everything after it.
 */
export class SelectedElections implements ElectionListener {
  elections = 0;
  /** The last election that the filter has selected. */
  chosen: ElectionSummary | undefined;
  readonly #filter: ElectionFilter;
  readonly #onDivergence: (divergence: Divergence) => void;
  #kept: Segment[] = [];
  /** Shown if no election is selected, for example because the logs contain none. */
  #last: Segment | undefined;
  #before: Snapshot = emptySnapshot;
  #events: SourcedEvent[] = [];

  constructor(wanted: ElectionFilter, diverged: (divergence: Divergence) => void) {
    this.#filter = wanted;
    this.#onDivergence = diverged;
  }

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
    const segment = { before: this.#before, events: this.#events, after };
    this.#events = [];
    // If the logs begin after the leader's election, only their first events show who leads.
    const opening = this.elections === 0 ? this.#last : undefined;
    this.#last = opening ? joinSegments(opening, segment) : segment;
    if (!summary) {
      // Events without an election, such as the leader's crash, go with the previous one, unless a filter is set.
      const last = this.#filter ? undefined : this.#kept.pop();
      if (last) this.#kept.push(joinSegments(last, segment));
      return;
    }
    this.elections++;
    if (this.#filter) {
      if (!this.#filter(summary)) return;
      this.chosen = summary;
      this.#kept.push(segment);
      return;
    }
    if (summary.outcome.kind === "elected") this.#kept = [segment];
    else this.#kept.push(keepsLeader(segment) ? this.#last : segment);
    if (this.#kept.length > maxSegments) this.#kept.splice(1, 1);
  }

  divergence(divergence: Divergence): void {
    this.#onDivergence(divergence);
  }

  /**
   * For logs that are still being read. `summary` describes the latest election, whose events may still be arriving.
   */
  eventsSoFar(summary: ElectionSummary | undefined): {
    readonly before: Snapshot;
    readonly events: readonly SourcedEvent[];
  } {
    const kept = summary?.outcome.kind === "elected" ? [] : this.#kept;
    const events = [...kept.flatMap((segment) => segment.events), ...this.#events];
    return { before: kept[0]?.before ?? this.#before, events };
  }

  *lines(known: EnsembleInfo): Generator<TraceLine> {
    const kept = this.#kept.length === 0 && this.#last ? [this.#last] : this.#kept;
    const events = kept.flatMap((segment) => segment.events);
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
      yield toTraceEvent(shown, start);
    }
    const end = (events.at(-1)?.event.t ?? start) - start;
    yield buildLogTraceResult(known, after, counts, end);
  }
}

/** Streams the events of all elections as one trace. */
export class AllElections implements ElectionListener {
  elections = 0;
  readonly #ensemble: EnsembleInfo;
  readonly #write: (line: TraceLine) => void;
  readonly #onDivergence: (divergence: Divergence) => void;
  readonly #counts: EventCounts = { notifications: 0, rounds: new Map() };
  #before: Snapshot = emptySnapshot;
  /** The events of the first election, from which the header is built. Null once the header has been written. */
  #buffered: SourcedEvent[] | null = [];
  #start = 0;
  #end = 0;
  #after: Snapshot = emptySnapshot;

  constructor(known: EnsembleInfo, write: (line: TraceLine) => void, diverged: (divergence: Divergence) => void) {
    this.#ensemble = known;
    this.#write = write;
    this.#onDivergence = diverged;
  }

  begin(before: Snapshot): void {
    if (this.#buffered?.length === 0) this.#before = before;
  }

  event(event: TraceEvent, record: LogRecord): void {
    if (this.#buffered) this.#buffered.push({ event, record });
    else this.#writeEvent({ event, record });
  }

  end(summary: ElectionSummary | undefined, after: Snapshot): void {
    if (summary) this.elections++;
    this.#after = after;
    if (this.#buffered && summary) this.#begin(this.#buffered);
  }

  divergence(divergence: Divergence): void {
    this.#onDivergence(divergence);
  }

  pause(summary: ElectionSummary | undefined): void {
    if (summary) this.start();
  }

  /** Writes the header and the buffered events. Later events are written immediately. */
  start(): void {
    if (this.#buffered) this.#begin(this.#buffered);
  }

  finish(): void {
    if (this.#buffered) this.#begin(this.#buffered);
    this.#write(buildLogTraceResult(this.#ensemble, this.#after, this.#counts, this.#end));
  }

  #begin(early: readonly SourcedEvent[]): void {
    this.#buffered = null;
    this.#start = early[0]?.event.t ?? 0;
    const events = early.map(({ event }) => event);
    this.#write(buildLogTraceHeader(this.#ensemble, this.#before, events));
    for (const shown of early) this.#writeEvent(shown);
  }

  #writeEvent(shown: SourcedEvent): void {
    countEvent(this.#counts, shown.event);
    this.#end = shown.event.t - this.#start;
    this.#write(toTraceEvent(shown, this.#start));
  }
}

function toTraceEvent({ event, record: { at, file, line } }: SourcedEvent, start: number): TraceEvent {
  return { ...event, t: event.t - start, at, log: `${file}:${line}` };
}

/**
 * Writes a trace of the latest elections in the logs. If the logs are still growing, it then keeps adding new events.
 */
export class LiveElections implements ElectionListener {
  readonly #ensemble: EnsembleInfo;
  readonly #write: (line: TraceLine) => void;
  readonly #onDivergence: (divergence: Divergence) => void;
  readonly #latestElections: SelectedElections;
  #stream: AllElections | undefined;

  constructor(known: EnsembleInfo, write: (line: TraceLine) => void, diverged: (divergence: Divergence) => void) {
    this.#ensemble = known;
    this.#write = write;
    this.#onDivergence = diverged;
    this.#latestElections = new SelectedElections(null, diverged);
  }

  get elections(): number {
    return this.#latestElections.elections + (this.#stream?.elections ?? 0);
  }

  /** While the trace is streamed, all elections count as shown, even skipped ones. */
  get shown(): number {
    return this.#stream ? this.elections : this.#latestElections.shown;
  }

  begin(before: Snapshot): void {
    (this.#stream ?? this.#latestElections).begin(before);
  }

  event(event: TraceEvent, record: LogRecord): void {
    (this.#stream ?? this.#latestElections).event(event, record);
  }

  end(summary: ElectionSummary | undefined, after: Snapshot): void {
    (this.#stream ?? this.#latestElections).end(summary, after);
  }

  divergence(divergence: Divergence): void {
    this.#onDivergence(divergence);
  }

  pause(summary: ElectionSummary | undefined): void {
    if (!this.#stream && (summary || this.#latestElections.shown > 0)) {
      this.#stream = new AllElections(this.#ensemble, this.#write, this.#onDivergence);
      const { before, events } = this.#latestElections.eventsSoFar(summary);
      this.#stream.begin(before);
      for (const { event, record } of events) this.#stream.event(event, record);
      this.#stream.start();
    }
  }

  finish(): void {
    if (this.#stream) this.#stream.finish();
    else for (const line of this.#latestElections.lines(this.#ensemble)) this.#write(line);
  }
}
