/** Who led from when to when, when several did at once, and when nobody. */

import type { AnyEvent, RoleEvent } from "../format/protocol-events.ts";
import { LeadershipTracker } from "../trackers/leadership-tracker.ts";
import type { Occurrence } from "./occurrence.ts";

/** From one event to another. */
export interface Span {
  /** Absent: from before the first event. */
  readonly began: Occurrence | undefined;
  /** Absent: to the end of the trace. */
  readonly ended: Occurrence | undefined;
}

/**
 * A server leads. A pause ends that, and another leadership begins when the server goes on and still takes itself for
 * the leader: `ended` and `began` are then `step` events.
 */
export interface Leadership extends Span {
  readonly sid: number;
  /** Its number, where `state` events name one: Raft's term, the controller epoch. */
  readonly term: number | undefined;
}

/** The same servers, two or more, lead at once, for 1 ms or longer. */
export interface Overlap extends Span {
  /** The one that began first comes first. */
  readonly leaderships: readonly Leadership[];
}

export interface Leaderships {
  /** In the order in which they began. */
  readonly all: readonly Leadership[];
  readonly overlaps: readonly Overlap[];
  /** When nobody led for 1 ms or longer, though a leader had been there, or a server that could become one. */
  readonly vacancies: readonly Span[];
}

/**
 * @param initial who leads before the first event
 * @param occurrence an event of the trace with its place, by its index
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
  let now: Open<Leadership>[] = [];
  let began: Occurrence | undefined;
  let vacant = false;

  const begin = (sid: number, at: Occurrence | undefined) => {
    const leadership = { sid, term: terms.get(sid), began: at, ended: undefined };
    all.push(leadership);
    return leadership;
  };
  /** Notes for how long it has been as it is. */
  const close = (ended: Occurrence | undefined) => {
    if (ended && ended.event.t === (began?.event.t ?? 0)) return;
    if (now.length > 1) overlaps.push({ leaderships: now, began, ended });
    if (vacant) vacancies.push({ began, ended });
  };

  now = tracker.leaders.map((sid) => begin(sid, undefined));
  events.forEach((event, index) => {
    if (event.type !== "state" && event.type !== "step") return;
    tracker.add(event);
    if (event.type === "state") {
      const { sid, to, term } = event as RoleEvent;
      if (to === "LEADING" && term !== undefined) terms.set(sid, term);
    }
    const leaders = new Set(tracker.leaders);
    const stay = now.filter(({ sid }) => leaders.has(sid));
    if (stay.length === now.length && stay.length === leaders.size && vacant === tracker.isVacant) return;
    const at = occurrence(index);
    close(at);
    for (const leadership of now) if (!stay.includes(leadership)) leadership.ended = at;
    for (const { sid } of stay) leaders.delete(sid);
    now = [...stay, ...[...leaders].map((sid) => begin(sid, at))];
    began = at;
    vacant = tracker.isVacant;
  });
  close(undefined);
  return { all, overlaps, vacancies };
}

/** One of which the end may still come. */
type Open<T extends Span> = Omit<T, "ended"> & { ended: Occurrence | undefined };
