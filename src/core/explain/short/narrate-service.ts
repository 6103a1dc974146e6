import { countLeading } from "../../binary-search.ts";
import { sortUnique } from "../../lists.ts";
import type { EndedOutage, Timeline } from "../../timeline/timeline.ts";
import type { PhaseEvent, TraceEvent } from "../../trace/format/events.ts";
import type { Occurrence } from "../../trace/leaderships.ts";
import { parseStep } from "../../trace/parse-step.ts";
import type { ZooKeeperSegment } from "../../trace/trace-view.ts";
import type { Outage } from "../../trace/trackers/outages.ts";
import type { StatementList } from "./statement-list.ts";

/** Tells when a leader begins to serve clients, and each outage once it is over. */
export class ServiceNarrator {
  readonly #timeline: Timeline;
  readonly #list: StatementList;
  /** The indexes of the events at which a leader begins to serve. */
  readonly #servingIndexes: ReadonlySet<number>;
  /** Oldest first. */
  readonly #untoldOutages: EndedOutage[];
  #hasServed: boolean;

  constructor(timeline: Timeline, list: StatementList) {
    const { view, terms, service } = timeline;
    this.#timeline = timeline;
    this.#list = list;
    this.#servingIndexes = new Set(terms.flatMap(({ serving }) => serving?.index ?? []));
    this.#untoldOutages = [...service.outages];
    // An ensemble from real logs, or one that starts with a leader, is assumed to have served.
    this.#hasServed = view.trace.header.source === "log" || terms.some(({ began }) => !began);
  }

  /** For the first leader of a new ensemble, it also tells how long the start took. */
  tellPhase(phase: Occurrence<PhaseEvent>, step: ZooKeeperSegment): void {
    if (!this.#servingIndexes.has(phase.index)) return;
    const { sid: leader, t, detail } = phase.event;
    const changes = this.#hasServed ? [] : this.#timeline.view.ofType("state", { from: step.from, to: phase.index });
    const start = changes.find(({ event }) => event.to === "LOOKING");
    const proof = start ? [start.line, phase.line] : [phase.line];
    this.#list.add({ kind: "serves", leader, afterMs: start && t - start.event.t, epoch: detail.epoch }, phase, proof);
    this.#hasServed = true;
  }

  /** Tells an outage that ended before the time of `next`, the event at `index`. */
  tellOutageBefore(next: TraceEvent, index: number, step: ZooKeeperSegment): void {
    const outage = this.#untoldOutages[0];
    if (outage && outage.ended < next.t) this.#tellOutage(outage, index, step);
  }

  tellOutageAtEnd(step: ZooKeeperSegment): void {
    const outage = this.#untoldOutages[0];
    if (outage && outage.lastIndex < step.to) this.#tellOutage(outage, step.to, step);
  }

  /** The item gets the time of the event before `nextIndex`. */
  #tellOutage(outage: Outage, nextIndex: number, { step }: ZooKeeperSegment): void {
    // Only in an edited trace can the first event have a time after an outage.
    if (nextIndex === 0) return;
    this.#untoldOutages.shift();
    const { view } = this.#timeline;
    const firstLine = view.lineOf(countLeading(view.trace.events, ({ t }) => t < outage.began));
    const last = view.occurrence(nextIndex - 1);
    const isResumed = !outage.hasElection && parseStep(step?.action).resume?.includes(outage.leader) === true;
    this.#list.add({ kind: "outage", outage, isResumed }, last, sortUnique([firstLine, last.line]));
  }
}
