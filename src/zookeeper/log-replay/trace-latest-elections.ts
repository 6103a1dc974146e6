import type { ElectionSummary } from "../../logs/model/election-summary.ts";
import type { LogRecord } from "../../logs/model/record.ts";
import type { TraceEvent, TraceLine } from "../../trace/format/events.ts";
import type { ElectionListener } from "./election-finder.ts";
import type { EnsembleInfo, Snapshot } from "./ensemble-snapshot.ts";
import { AllElections, SelectedElections } from "./selected-elections.ts";
import type { Divergence } from "./server/log-vs-algorithm-mismatch.ts";

/**
 * Writes a trace of the latest elections in the logs. With live logs, it starts writing after reading the existing
 * lines, then streams new events.
 */
export class LiveElections implements ElectionListener {
  readonly #ensemble: EnsembleInfo;
  readonly #write: (line: TraceLine) => void;
  readonly #diverged: (divergence: Divergence) => void;
  readonly #last: SelectedElections;
  #all: AllElections | undefined;

  constructor(known: EnsembleInfo, write: (line: TraceLine) => void, diverged: (divergence: Divergence) => void) {
    this.#ensemble = known;
    this.#write = write;
    this.#diverged = diverged;
    this.#last = new SelectedElections(null, diverged);
  }

  /** The number of elections found in the logs so far. */
  get elections(): number {
    return this.#last.elections + (this.#all?.elections ?? 0);
  }

  /** The number of elections included in the trace. */
  get shown(): number {
    return this.#all ? this.elections : this.#last.shown;
  }

  begin(before: Snapshot): void {
    (this.#all ?? this.#last).begin(before);
  }

  event(event: TraceEvent, record: LogRecord): void {
    (this.#all ?? this.#last).event(event, record);
  }

  end(summary: ElectionSummary | undefined, after: Snapshot): void {
    (this.#all ?? this.#last).end(summary, after);
  }

  divergence(divergence: Divergence): void {
    this.#diverged(divergence);
  }

  pause(summary: ElectionSummary | undefined): void {
    if (!this.#all && (summary || this.#last.shown > 0)) {
      this.#all = new AllElections(this.#ensemble, this.#write, this.#diverged);
      const { before, events } = this.#last.soFar(summary);
      this.#all.begin(before);
      for (const { event, record } of events) this.#all.event(event, record);
      this.#all.start();
    }
  }

  finish(): void {
    if (this.#all) this.#all.finish();
    else for (const line of this.#last.lines(this.#ensemble)) this.#write(line);
  }
}
