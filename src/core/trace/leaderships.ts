import type { AnyEvent, RoleEvent } from "./format/protocol-events.ts";
import { LeadershipTracker } from "./trackers/leadership-tracker.ts";

/** An event, with its place in the trace. */
export interface Occurrence<E extends AnyEvent = AnyEvent> {
  readonly event: E;
  /** In the trace's `events`. */
  readonly index: number;
  /** In the trace file, where the header is line 1. */
  readonly line: number;
}

export interface Span {
  /** Undefined if the period began before the first event. */
  readonly began: Occurrence | undefined;
  /** Undefined if the period lasts until the end of the trace. */
  readonly ended: Occurrence | undefined;
}

/** Time during which the leader is paused is not included. */
export interface Leadership extends Span {
  readonly sid: number;
  /** The Raft term or Kafka controller epoch, if the protocol's `state` events have one. */
  readonly term: number | undefined;
}

/** A period of at least 1 ms with two or more leaders at once. It ends when the set of leaders changes. */
export interface Overlap extends Span {
  /** One per leader, oldest first. */
  readonly leaderships: readonly Leadership[];
}

export interface Leaderships {
  readonly all: readonly Leadership[];
  readonly overlaps: readonly Overlap[];
  readonly vacancies: readonly Span[];
}

/** `initial` are the leaders before the first event. */
export function findLeaderships(
  events: readonly AnyEvent[],
  initial: readonly number[],
  occurrence: (index: number) => Occurrence,
): Leaderships {
  const tracker = new LeadershipTracker(initial);
  const all: Open<Leadership>[] = [];
  const overlaps: Overlap[] = [];
  const vacancies: Span[] = [];
  const terms = new Map<number, number>();
  let current: Open<Leadership>[] = [];
  let began: Occurrence | undefined;
  let vacant = false;

  const begin = (sid: number, at: Occurrence | undefined) => {
    const leadership = { sid, term: terms.get(sid), began: at, ended: undefined };
    all.push(leadership);
    return leadership;
  };
  /** Records the time since the set of leaders last changed. */
  const close = (ended: Occurrence | undefined) => {
    if (ended && ended.event.t === (began?.event.t ?? 0)) return;
    if (current.length > 1) overlaps.push({ leaderships: current, began, ended });
    if (vacant) vacancies.push({ began, ended });
  };

  current = tracker.leaders.map((sid) => begin(sid, undefined));
  events.forEach((event, index) => {
    if (event.type !== "state" && event.type !== "step") return;
    tracker.add(event);
    if (event.type === "state") {
      const { sid, to, term } = event as RoleEvent;
      if (to === "LEADING" && term !== undefined) terms.set(sid, term);
    }
    const leaders = new Set(tracker.leaders);
    const continuing = current.filter(({ sid }) => leaders.has(sid));
    if (continuing.length === current.length && continuing.length === leaders.size && vacant === tracker.isVacant)
      return;
    const at = occurrence(index);
    close(at);
    for (const leadership of current) if (!continuing.includes(leadership)) leadership.ended = at;
    for (const { sid } of continuing) leaders.delete(sid);
    current = [...continuing, ...[...leaders].map((sid) => begin(sid, at))];
    began = at;
    vacant = tracker.isVacant;
  });
  close(undefined);
  return { all, overlaps, vacancies };
}

type Open<T extends Span> = Omit<T, "ended"> & { ended: Occurrence | undefined };
