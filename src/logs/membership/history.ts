/** Reconstructs how reconfigurations changed the membership of a running ensemble. */

import { sortUnique } from "../../trace/cluster/sids.ts";
import type { PeerState, TraceServer } from "../../trace/format/events.ts";
import type { LogRecord } from "../model/record.ts";
import type { OrderedRecord } from "../timeline/sort-by-time.ts";
import { DialledPeerTracker } from "./contacted-peers.ts";
import { MemberTracker } from "./member-tracker.ts";
import { Members } from "./members.ts";

/** The members of an ensemble at one time. A server on neither list is not a member. */
export interface Membership {
  readonly voters: readonly number[];
  readonly observers: readonly number[];
}

/** A new membership and the log record at which it takes effect. */
export interface MemberChange extends Membership {
  readonly record: LogRecord;
}

export interface MemberHistory {
  readonly first: Membership;
  readonly changes: readonly MemberChange[];
}

/**
 * If several servers log a reconfiguration within this many ms of each other, it counts as the same reconfiguration.
 */
const sameChangeMs = 2000;

/** The known membership during the period between two reconfigurations. */
interface MembershipPeriod {
  /**
   * The log record of the reconfiguration that starts this membership period. Undefined for the period before the first
   * one.
   */
  readonly record: LogRecord | undefined;
  readonly roles: ReadonlyMap<number, TraceServer["role"]>;
  readonly outsiders: ReadonlySet<number>;
  /** True if the logs may not name every server that was a member during this period between reconfigurations. */
  readonly isPartial: boolean;
}

/**
 * Checks whether the logs show a reconfiguration. Always false if some records have no timestamp, because the order of
 * events is then unknown.
 */
export function isReconfigured(records: readonly LogRecord[]): boolean {
  const isTimed = records.every(({ tickMs }) => tickMs !== Number.POSITIVE_INFINITY);
  return isTimed && records.some(({ entry }) => entry.kind === "reconfigured");
}

/**
 * Builds the history of an ensemble's membership from its logs. Returns undefined if every server was a member
 * throughout.
 *
 * @param last the final membership, if a configuration provides it
 */
export function buildMemberHistory(records: readonly OrderedRecord[], last?: Membership): MemberHistory | undefined {
  const eras = new MembershipHistoryBuilder();
  for (const { record, ms } of records) eras.add({ ...record, ms }, record);
  return eras.finish(last);
}

/**
 * What one server is doing at the current point in the logs. It is used to work out which servers are members of the
 * ensemble.
 */
interface ServerActivity {
  state: PeerState | undefined;
  /**
   * True if the server has found a leader but is not serving yet. Only releases that log "Peer state changed" show
   * this.
   */
  isJoining: boolean;
  /** When the server entered its current state, in ms since 1970. `untilMs` is the time of its last log record. */
  sinceMs: number;
  untilMs: number;
  readonly calls: DialledPeerTracker;
}

class MembershipHistoryBuilder {
  readonly #members = new Members([]);
  readonly #tracker = new MemberTracker();
  readonly #activities = new Map<number, ServerActivity>();
  readonly #eras: MembershipPeriod[] = [];
  /**
   * The servers that have left the ensemble. Maps each sid to the time at which its departure was detected, in ms. Only
   * a log record after that time can make the server a member again.
   */
  readonly #former = new Map<number, number>();
  #ms = Number.NEGATIVE_INFINITY;
  #begun: { readonly record: LogRecord | undefined; ms: number } = { record: undefined, ms: Number.NEGATIVE_INFINITY };

  /**
   * Updates the membership history with the next log record.
   *
   * @param timed the record with its time corrected for clock skew
   * @param record the original record
   */
  add(timed: LogRecord, record: LogRecord): void {
    const { sid, entry, ms } = timed;
    const course = this.#activities.get(sid) ?? {
      state: undefined,
      isJoining: false,
      sinceMs: ms,
      untilMs: ms,
      calls: new DialledPeerTracker(),
    };
    this.#activities.set(sid, course);
    // A reconfiguration message marks a real membership change only if the server is serving. A server that is LOOKING
    // or still joining logs the message when it learns of an earlier change. A new ensemble also logs it for its first
    // configuration.
    const isServing = course.state !== undefined && course.state !== "LOOKING" && !course.isJoining;
    if (entry.kind === "reconfigured" && isServing) {
      if (ms - this.#begun.ms > sameChangeMs) {
        this.#close();
        this.#begun = { record, ms };
      }
      this.#begun.ms = ms;
    }
    this.#ms = ms;
    updateActivity(course, timed);
    this.#members.note(timed);
    this.#tracker.add(timed, course.state);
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

  /** Ends the current period between reconfigurations, and stores who was a member during it. */
  #close(): void {
    const known = this.#members.list(new Set());
    const sids = known.map(({ sid }) => sid);
    const uncalled = [...this.#activities].flatMap(([own, { state, calls, sinceMs, untilMs }]) => {
      const others = sids.filter((sid) => sid !== own);
      return state === "LOOKING" ? calls.missing(others, untilMs - sinceMs) : [];
    });
    // Treat a server that no peer tried to connect to as removed from the ensemble. Observers are an exception, because
    // peers never connect to them.
    const removed = uncalled.filter((sid) => this.#tracker.roleOf(sid) !== "observer");
    const former = [...this.#former].flatMap(([sid, ms]) => (this.#tracker.listedMs(sid) <= ms ? [sid] : []));
    const outsiders = new Set([...this.#tracker.outsiders.map(({ sid }) => sid), ...removed, ...former]);
    const before = this.#eras.at(-1);
    for (const sid of outsiders) {
      if (before?.roles.has(sid) && !before.outsiders.has(sid)) this.#former.set(sid, this.#ms);
    }
    this.#eras.push({
      record: this.#begun.record,
      roles: new Map(known.map(({ sid, role }) => [sid, this.#tracker.roleOf(sid) ?? role])),
      outsiders,
      isPartial: known.length === 0 || known.some(({ inferred }) => inferred),
    });
  }
}

function updateActivity(course: ServerActivity, { entry, ms }: LogRecord): void {
  const before = course.state;
  if (entry.kind === "state" || entry.kind === "phase") course.state = entry.state;
  else if (entry.kind === "look") course.state = "LOOKING";
  else if (entry.kind === "start" || entry.kind === "left" || entry.kind === "exit") course.state = undefined;
  if (entry.kind === "phase") course.isJoining = entry.phase !== "broadcast";
  if (course.state !== before) course.sinceMs = ms;
  course.untilMs = ms;
  course.calls.add(entry);
}

/**
 * Returns the ensemble's membership during one period between reconfigurations. If the logs may not mention every
 * member, the unmentioned servers of `next` are added.
 *
 * @param next the membership of the following period
 */
function membershipIn({ roles, outsiders, isPartial }: MembershipPeriod, next: Membership | undefined): Membership {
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
