/** Who belonged to the ensemble when: a reconfiguration changes that while servers run. */

import { sortUnique } from "../../trace/cluster/sids.ts";
import type { PeerState, TraceServer } from "../../trace/format/events.ts";
import type { LogRecord } from "../model/record.ts";
import type { OrderedRecord } from "../timeline/in-order.ts";
import { DialledPeerTracker } from "./dialled-peers.ts";
import { MemberTracker } from "./member-tracker.ts";
import { Members } from "./members.ts";

/** Who belongs to it; whoever is on neither list is no member. */
export interface Membership {
  readonly voters: readonly number[];
  readonly observers: readonly number[];
}

/** Another membership, and the line from which on it holds. */
export interface MemberChange extends Membership {
  readonly record: LogRecord;
}

export interface MemberHistory {
  readonly first: Membership;
  readonly changes: readonly MemberChange[];
}

/** Servers take a new configuration within so many ms of each other. */
const togetherMs = 2000;

/** What is known of a time between two reconfigurations. */
interface Era {
  /** The first line of it; undefined of what was before all of them. */
  readonly record: LogRecord | undefined;
  readonly roles: ReadonlyMap<number, TraceServer["role"]>;
  readonly outsiders: ReadonlySet<number>;
  /** Whether the logs may not name all members of that time. */
  readonly isPartial: boolean;
}

/** Whether members may have changed; without times nobody knows what was before that. */
export function isReconfigured(records: readonly LogRecord[]): boolean {
  const isTimed = records.every(({ tickMs }) => tickMs !== Number.POSITIVE_INFINITY);
  return isTimed && records.some(({ entry }) => entry.kind === "reconfigured");
}

/**
 * Undefined where all belonged to it all the time.
 *
 * @param last who does in the end, where a configuration says so
 */
export function buildMemberHistory(records: readonly OrderedRecord[], last?: Membership): MemberHistory | undefined {
  const eras = new Eras();
  for (const { record, ms } of records) eras.add({ ...record, ms }, record);
  return eras.finish(last);
}

/** What a server does, as far as it matters to who calls whom. */
interface Course {
  state: PeerState | undefined;
  /** Whether it has a leader, and does not serve yet, as far as its release tells. */
  isJoining: boolean;
  /** Since when it looks for a leader, and its last line, in ms since 1970. */
  sinceMs: number;
  untilMs: number;
  readonly calls: DialledPeerTracker;
}

class Eras {
  readonly #members = new Members([]);
  readonly #watch = new MemberTracker();
  readonly #courses = new Map<number, Course>();
  readonly #eras: Era[] = [];
  /** Who left, and when that was known, in ms since 1970: another change does not bring it back. */
  readonly #former = new Map<number, number>();
  #ms = Number.NEGATIVE_INFINITY;
  #begun: { readonly record: LogRecord | undefined; ms: number } = { record: undefined, ms: Number.NEGATIVE_INFINITY };

  /**
   * @param timed with its time by the common clock
   * @param record the same as it was read
   */
  add(timed: LogRecord, record: LogRecord): void {
    const { sid, entry, ms } = timed;
    const course = this.#courses.get(sid) ?? {
      state: undefined,
      isJoining: false,
      sinceMs: ms,
      untilMs: ms,
      calls: new DialledPeerTracker(),
    };
    this.#courses.set(sid, course);
    // Who looks for a leader, or joins one, only learns of a change that was made before. A new ensemble numbers its first
    // configuration then.
    const isServing = course.state !== undefined && course.state !== "LOOKING" && !course.isJoining;
    if (entry.kind === "reconfigured" && isServing) {
      if (ms - this.#begun.ms > togetherMs) {
        this.#close();
        this.#begun = { record, ms };
      }
      this.#begun.ms = ms;
    }
    this.#ms = ms;
    follow(course, timed);
    this.#members.note(timed);
    this.#watch.add(timed, course.state);
  }

  finish(last: Membership | undefined): MemberHistory | undefined {
    this.#close();
    const memberships: Membership[] = [];
    for (const era of this.#eras.toReversed()) {
      const next = memberships.at(-1);
      memberships.push(!next && last && era.record ? last : membershipIn(era, next));
    }
    const [first, ...rest] = memberships.reverse();
    if (!first) return undefined;
    const changes = rest.flatMap((one, at): MemberChange[] => {
      const record = this.#eras[at + 1]?.record;
      return record && !isSame(one, memberships[at] ?? first) ? [{ ...one, record }] : [];
    });
    const isPlain = changes.length === 0 && this.#eras.every(({ outsiders }) => outsiders.size === 0);
    return isPlain ? undefined : { first, changes };
  }

  /** What was found out until now. */
  #close(): void {
    const known = this.#members.list(new Set());
    const sids = known.map(({ sid }) => sid);
    const uncalled = [...this.#courses].flatMap(([own, { state, calls, sinceMs, untilMs }]) => {
      const others = sids.filter((sid) => sid !== own);
      return state === "LOOKING" ? calls.missing(others, untilMs - sinceMs) : [];
    });
    // Nobody calls observers.
    const removed = uncalled.filter((sid) => this.#watch.roleOf(sid) !== "observer");
    const former = [...this.#former].flatMap(([sid, ms]) => (this.#watch.listedMs(sid) <= ms ? [sid] : []));
    const outsiders = new Set([...this.#watch.outsiders.map(({ sid }) => sid), ...removed, ...former]);
    const before = this.#eras.at(-1);
    for (const sid of outsiders) {
      if (before?.roles.has(sid) && !before.outsiders.has(sid)) this.#former.set(sid, this.#ms);
    }
    this.#eras.push({
      record: this.#begun.record,
      roles: new Map(known.map(({ sid, role }) => [sid, this.#watch.roleOf(sid) ?? role])),
      outsiders,
      isPartial: known.length === 0 || known.some(({ inferred }) => inferred),
    });
  }
}

function follow(course: Course, { entry, ms }: LogRecord): void {
  const before = course.state;
  if (entry.kind === "state" || entry.kind === "phase") course.state = entry.state;
  else if (entry.kind === "look") course.state = "LOOKING";
  else if (entry.kind === "start" || entry.kind === "left" || entry.kind === "exit") course.state = undefined;
  if (entry.kind === "phase") course.isJoining = entry.phase !== "broadcast";
  if (course.state !== before) course.sinceMs = ms;
  course.untilMs = ms;
  course.calls.add(entry);
}

/** @param next what holds after it: who is in that, and nowhere else before, was only not named yet where logs are cut off */
function membershipIn({ roles, outsiders, isPartial }: Era, next: Membership | undefined): Membership {
  const all = new Map(roles);
  if (isPartial && next) {
    for (const sid of next.voters) if (!all.has(sid)) all.set(sid, "participant");
    for (const sid of next.observers) if (!all.has(sid)) all.set(sid, "observer");
  }
  const of = (wanted: TraceServer["role"]) =>
    sortUnique([...all].flatMap(([sid, role]) => (role === wanted && !outsiders.has(sid) ? [sid] : [])));
  return { voters: of("participant"), observers: of("observer") };
}

function isSame(one: Membership, other: Membership): boolean {
  return String(one.voters) === String(other.voters) && String(one.observers) === String(other.observers);
}
