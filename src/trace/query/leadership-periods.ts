/** Finds who led when in a trace, including the periods with several leaders or none. */

import type { AnyEvent, RoleEvent } from "../format/protocol-events.ts";
import { LeadershipTracker } from "../trackers/leadership-tracker.ts";
import type { Occurrence } from "./numbered-event.ts";

/** A period of a trace, given by the events that begin and end it. */
export interface Span {
  /** The trace event that began the period. Undefined if the period began before the first event. */
  readonly began: Occurrence | undefined;
  /** The trace event that ended the period. Undefined if the period lasts until the end of the trace. */
  readonly ended: Occurrence | undefined;
}

/** A period in which one server is the leader. Time during which that server is paused is not included. */
export interface Leadership extends Span {
  readonly sid: number;
  /** The leader's Raft term or Kafka controller epoch. Undefined if the protocol's `state` events have none. */
  readonly term: number | undefined;
}

/** A period of at least 1 ms with two or more leaders at once. It ends when the set of leaders changes. */
export interface Overlap extends Span {
  /** The leadership periods that overlap, one per leader, oldest first. */
  readonly leaderships: readonly Leadership[];
}

export interface Leaderships {
  /** Every period in which a server was leader, in the order they began. */
  readonly all: readonly Leadership[];
  readonly overlaps: readonly Overlap[];
  /** The periods of at least 1 ms without a leader. The time before the first server runs does not count. */
  readonly vacancies: readonly Span[];
}

/**
 * Lists the periods in which each server was the leader. Also lists the periods with several leaders, and those with no
 * leader.
 *
 * @param initial the leaders before the first event
 * @param occurrence returns the event at an index, with its position
 */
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
  /**
   * Called when the set of leaders changes or the trace ends. Adds the time since the previous change to `overlaps`
   * (several leaders) or to `vacancies` (no leader).
   */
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

/** A period of a trace that is still being built. It is `T` with a writable `ended` field. */
type Open<T extends Span> = Omit<T, "ended"> & { ended: Occurrence | undefined };
