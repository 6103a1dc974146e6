/**
 * One view of a whole trace, of any protocol: its steps, who led when, its events by type, what every server was, and on
 * which line everything stands. Each of these is made once, when it is first asked for.
 *
 * A moment is an index into the events: what holds "at" one holds just before that event, and at `events.length` what
 * holds at the end.
 */

import { applyMembershipToCluster } from "../cluster/members.ts";
import type { Header, MembersEvent, SettledEvent, StepEvent, TraceCluster } from "../format/events.ts";
import type { AnyEvent, AnyResult } from "../format/protocol-events.ts";
import { type ServerStatus, trackServerStatuses } from "../trackers/server-status.ts";
import { ServerTimeline } from "../trackers/server-timeline.ts";
import { findLeaderships, type Leadership, type Leaderships, type Overlap, type Span } from "./leaderships.ts";
import type { Occurrence } from "./occurrence.ts";

/** A trace of any protocol, read to its end. */
export interface WholeTrace<E extends AnyEvent = AnyEvent> {
  readonly header: Header;
  readonly events: readonly E[];
  /** Absent when the trace is cut short. */
  readonly result: AnyResult | undefined;
}

/** Some events that follow each other: from one index up to another, which is no longer part of it. */
export interface Range {
  readonly from: number;
  readonly to: number;
}

/** A step, and what happens until the next one begins; or what comes before the first step. */
export interface Segment<E extends AnyEvent = AnyEvent> extends Range {
  /** Absent for what comes before the first step, and in a trace of real logs, which has no steps. */
  readonly step: StepEvent | undefined;
  /** Of the step, from 1; 0 without one. */
  readonly number: number;
  readonly events: readonly E[];
  /** The line of each of its events, by its place in `events`. */
  readonly lineOf: (at: number) => number;
  /** When it begins, and when the next one does or the trace ends, in ms. */
  readonly start: number;
  readonly end: number;
  /** Where it came to rest; absent when it ran for a given time only, or is cut short. */
  readonly settled: Occurrence<SettledEvent> | undefined;
}

/** A segment that a step begins. */
export interface Step<E extends AnyEvent = AnyEvent> extends Segment<E> {
  readonly step: StepEvent;
}

type EventOf<E extends AnyEvent, T extends string> = Extract<E, { readonly type: T }>;

/** The line on which the event at `index` stands; at `events.length`, that of the result. */
export function lineOf(index: number): number {
  return index + 2;
}

export class TraceView<E extends AnyEvent = AnyEvent> {
  readonly trace: WholeTrace<E>;
  #segments: readonly Segment<E>[] | undefined = undefined;
  #indexes: ReadonlyMap<string, readonly number[]> | undefined = undefined;
  readonly #byType = new Map<string, readonly Occurrence<E>[]>();
  #led: Leaderships | undefined = undefined;
  #servers: ServerTimeline<ServerStatus> | undefined = undefined;
  /** The ensemble since each change of its members, with the place of that among the events. */
  #clusters: readonly { readonly index: number; readonly cluster: TraceCluster }[] | undefined = undefined;
  readonly #lines: readonly number[] | undefined;

  /**
   * `viewOf` gives the one that a trace has already.
   *
   * @param lines of each event, where some events of the trace were left out
   */
  constructor(trace: WholeTrace<E>, lines?: readonly number[]) {
    this.trace = trace;
    this.#lines = lines;
  }

  lineOf(index: number): number {
    return this.#lines?.[index] ?? lineOf(index);
  }

  /** Up to which line something is told that holds at a moment; the header is line 1. */
  lineBefore(index: number): number {
    return index === 0 ? 1 : this.lineOf(index - 1);
  }

  /** The event at `index` with its place. */
  occurrence(index: number): Occurrence<E> {
    const event = this.trace.events[index];
    if (!event) throw new RangeError(`no event ${index} of ${this.trace.events.length}`);
    return { event, index, line: this.lineOf(index) };
  }

  /** All events, cut where a step begins. */
  get segments(): readonly Segment<E>[] {
    this.#segments ??= this.#cut();
    return this.#segments;
  }

  /** The segments that a step begins. */
  get steps(): readonly Step<E>[] {
    return this.segments.filter((segment): segment is Step<E> => segment.step !== undefined);
  }

  /** Events of one type, in their order. */
  ofType<T extends E["type"]>(
    type: T,
    { from, to }: Range = { from: 0, to: this.trace.events.length },
  ): readonly Occurrence<EventOf<E, T>>[] {
    const all = this.#byType.get(type) ?? this.#allOf(type);
    const first = firstAt(all, from);
    const end = firstAt(all, to);
    return (first === 0 && end === all.length ? all : all.slice(first, end)) as readonly Occurrence<EventOf<E, T>>[];
  }

  /** Every leadership, in the order in which they began. */
  get leaderships(): readonly Leadership[] {
    return this.#leaderships.all;
  }

  /** When more than one server led, for 1 ms or longer. */
  get overlaps(): readonly Overlap[] {
    return this.#leaderships.overlaps;
  }

  /** When nobody led, for 1 ms or longer, since there was a leader or a server that could become it. */
  get vacancies(): readonly Span[] {
    return this.#leaderships.vacancies;
  }

  /** Who leads at a moment; the one that has led for longest first. */
  leadersAt(index: number): Leadership[] {
    return this.leaderships.filter(
      ({ began, ended }) => (began?.index ?? -1) < index && (ended?.index ?? Number.POSITIVE_INFINITY) >= index,
    );
  }

  /** What every server is, at any moment. */
  get servers(): ServerTimeline<ServerStatus> {
    this.#servers ??= trackServerStatuses(this.trace.header, this.trace.events, this.trace.result?.t);
    return this.#servers;
  }

  /**
   * Follows something about each server that only its protocol's own events tell, such as the end of its log.
   *
   * @param before by sid, before the first event
   * @param change what an event of a server changes of it; undefined: nothing
   */
  follow<T extends object>(
    before: ReadonlyMap<number, T>,
    change: (event: E & { readonly sid: number }, now: T) => Partial<T> | undefined,
  ): ServerTimeline<T> {
    const now = new Map(before);
    const timeline = new ServerTimeline(now);
    this.trace.events.forEach((event, index) => {
      if (!("sid" in event) || typeof event.sid !== "number") return;
      const { sid } = event;
      const known = now.get(sid);
      const changed = known && change(event as E & { readonly sid: number }, known);
      if (!changed) return;
      const after = { ...known, ...changed };
      now.set(sid, after);
      timeline.change(sid, index, after);
    });
    return timeline;
  }

  /** The ensemble with those who are its members at a moment: a reconfiguration changes them. */
  clusterAt(index: number): TraceCluster {
    if (!this.#clusters) {
      let { cluster } = this.trace.header;
      this.#clusters = this.ofType("members").map(({ event, index }) => {
        cluster = applyMembershipToCluster(cluster, event as unknown as MembersEvent);
        return { index, cluster };
      });
    }
    return this.#clusters.findLast((change) => change.index < index)?.cluster ?? this.trace.header.cluster;
  }

  get #leaderships(): Leaderships {
    if (!this.#led) {
      const initial = [...this.servers.at(0)].flatMap(([sid, { state }]) => (state === "LEADING" ? [sid] : []));
      this.#led = findLeaderships(this.trace.events, initial, (index) => this.occurrence(index));
    }
    return this.#led;
  }

  #cut(): Segment<E>[] {
    const { events, result } = this.trace;
    const begins = events.flatMap(({ type }, index) => (index === 0 || type === "step" ? [index] : []));
    let number = 0;
    return begins.map((from, at) => {
      const to = begins[at + 1] ?? events.length;
      const first = events[from];
      const isStep = first?.type === "step";
      if (isStep) number++;
      const settled = this.ofType("settled", { from, to }).at(-1);
      return {
        ...{ from, to, events: events.slice(from, to), lineOf: (own) => this.lineOf(from + own) },
        step: isStep ? (first as unknown as StepEvent) : undefined,
        number: isStep ? number : 0,
        start: first?.t ?? 0,
        end: (events[to] ?? result ?? events[to - 1])?.t ?? 0,
        settled: settled as Occurrence<SettledEvent> | undefined,
      };
    });
  }

  #allOf(type: string): readonly Occurrence<E>[] {
    this.#indexes ??= indexesByType(this.trace.events);
    const all = (this.#indexes.get(type) ?? []).map((index) => this.occurrence(index));
    this.#byType.set(type, all);
    return all;
  }
}

/** Makes something of a trace once, however often it is asked for. Nothing may be added to the trace after that. */
export function oncePerTrace<T extends WholeTrace, R>(make: (trace: T) => R): (trace: T) => R {
  const made = new WeakMap<T, R>();
  return (trace) => {
    if (!made.has(trace)) made.set(trace, make(trace));
    return made.get(trace) as R;
  };
}

const views = oncePerTrace((trace) => new TraceView(trace));

/** The view of a trace, always the same one. */
export function viewOf<E extends AnyEvent>(trace: WholeTrace<E>): TraceView<E> {
  return views(trace) as unknown as TraceView<E>;
}

function indexesByType(events: readonly AnyEvent[]): Map<string, number[]> {
  const indexes = new Map<string, number[]>();
  events.forEach(({ type }, index) => {
    const known = indexes.get(type);
    if (known) known.push(index);
    else indexes.set(type, [index]);
  });
  return indexes;
}

/** Where the first of them stands whose index is not below `index`. */
function firstAt(all: readonly Occurrence[], index: number): number {
  let low = 0;
  let high = all.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((all[middle]?.index ?? 0) < index) low = middle + 1;
    else high = middle;
  }
  return low;
}
