import type { ElectionSummary } from "../../logs/election-summary.ts";
import type { LogRecord } from "../../logs/records.ts";
import type { TraceEvent, TraceLine } from "../../trace/format/events.ts";
import type { ElectionListener } from "./find-elections.ts";
import { AllElections, SelectedElections } from "./select-elections.ts";
import type { Divergence } from "./server/mismatch.ts";
import type { EnsembleInfo, Snapshot } from "./states-at.ts";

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
