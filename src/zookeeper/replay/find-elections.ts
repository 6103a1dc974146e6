import type { ElectionSummary } from "../../logs/election-summary.ts";
import type { Ensemble } from "../../logs/membership/ensemble.ts";
import type { Member } from "../../logs/membership/members.ts";
import type { LogRecord } from "../../logs/records.ts";
import type { TimedRecord } from "../../logs/timeline/timed-record.ts";
import type { TraceEvent, TraceServer } from "../../trace/format/events.ts";
import { OutageTracker } from "../../trace/trackers/outages.ts";
import { ElectionSummarizer } from "./election-summary.ts";
import { Replay } from "./replay.ts";
import type { Divergence } from "./server/mismatch.ts";
import type { ElectionTimeouts } from "./server/settings.ts";
import { type AnnotatedRecord, Segmenter, type SegmentSink } from "./split-log.ts";
import type { Snapshot } from "./states-at.ts";

/** Receives the events found in real logs, one election at a time. */
export interface ElectionListener {
  begin(before: Snapshot): void;
  /** `event.t` is in ms since 1970. */
  event(event: TraceEvent, record: LogRecord): void;
  /** `summary` is undefined if the events since `begin` contain no election. */
  end(summary: ElectionSummary | undefined, after: Snapshot): void;
  divergence(divergence: Divergence): void;
  /** Called when live logs have no new lines, but never during an election. `summary` describes the latest one. */
  pause?(summary: ElectionSummary | undefined): void;
}

/** Finds and replays the elections in the merged log records of all servers. */
export class ElectionFinder implements SegmentSink {
  readonly #listener: ElectionListener;
  readonly #replay: Replay;
  readonly #segmenter: Segmenter;
  #summary = new ElectionSummarizer();
  #outages: OutageTracker | undefined;
  #number = 0;
  #begun = false;

  constructor(ensemble: Ensemble, logged: ReadonlySet<number>, waits: ElectionTimeouts, listener: ElectionListener) {
    this.#listener = listener;
    this.#segmenter = new Segmenter(this, logged);
    this.#replay = new Replay(ensemble, logged, waits, {
      event: (event, record) => this.#emit(event, record),
      divergence: (divergence) => listener.divergence(divergence),
    });
  }

  /** The records must be in chronological order. */
  add(records: readonly TimedRecord[]): void {
    for (const timed of records) this.#segmenter.add(timed);
  }

  /** For live logs without new lines: reports the latest election, if it is over. */
  pause(): void {
    if (this.#segmenter.pause() && this.#begun)
      this.#listener.pause?.(this.#summary.finish(this.#number + 1, undefined));
  }

  finish(): void {
    this.#segmenter.finish();
    this.#begin();
    this.#replay.finish();
    this.endSegment();
  }

  addRecords(records: readonly AnnotatedRecord[]): void {
    this.#begin();
    this.#replay.run(records);
  }

  endSegment(): void {
    if (!this.#begun) return;
    this.#outages?.finish();
    const outage = this.#outages?.take()[0];
    const summary = this.#summary.finish(this.#number + 1, outage);
    if (summary) this.#number++;
    this.#listener.end(summary, this.#replay.results());
    this.#begun = false;
  }

  #begin(): void {
    if (this.#begun) return;
    this.#begun = true;
    const before = this.#replay.results();
    this.#summary = new ElectionSummarizer(before.servers.find(({ state }) => state === "LEADING")?.sid);
    const states = new Map(before.servers.map(({ sid, state }) => [sid, state]));
    this.#outages ??= new OutageTracker({ servers: before.members.map(emptyServer) }, states);
    this.#listener.begin(before);
  }

  #emit(event: TraceEvent, record: LogRecord): void {
    this.#summary.add(event, record);
    this.#outages?.add(event);
    this.#listener.event(event, record);
  }
}

/** Good only for counting quorums. */
function emptyServer({ inferred: _, ...member }: Member): TraceServer {
  return { ...member, zxid: 0n, epoch: 0, electionEpoch: 0 };
}
