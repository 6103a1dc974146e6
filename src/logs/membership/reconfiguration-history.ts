/** Reconstructs how reconfigurations changed the membership of a running ensemble. */

import type { PeerState, TraceServer } from "../../trace/format/events.ts";
import { sortUnique } from "../../trace/lists.ts";
import type { LogRecord } from "../model/log-record-types.ts";
import type { OrderedRecord } from "../timeline/sort-by-time.ts";
import { ContactedPeerTracker } from "./contacted-peers.ts";
import { Members } from "./member-types.ts";
import { MemberTracker } from "./membership-change-tracker.ts";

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

/** Reconfiguration messages within this many ms of each other are treated as one reconfiguration. */
const sameChangeMs = 2000;

/** The known membership during the period between two reconfigurations. */
interface MembershipPeriod {
  /** The log record of the reconfiguration that created this membership. Undefined for the initial membership. */
  readonly record: LogRecord | undefined;
  readonly roles: ReadonlyMap<number, TraceServer["role"]>;
  readonly outsiders: ReadonlySet<number>;
  /** True if the list of members may be incomplete, because the logs may not mention every server. */
  readonly isPartial: boolean;
}

/**
 * Returns whether the logs show a reconfiguration. Returns false if any timestamp is missing, because the order of
 * events is then unknown.
 */
export function isReconfigured(records: readonly LogRecord[]): boolean {
  const isTimed = records.every(({ tickMs }) => tickMs !== Number.POSITIVE_INFINITY);
  return isTimed && records.some(({ entry }) => entry.kind === "reconfigured");
}

/**
 * Returns how the ensemble's members changed over time, or undefined if every server was always a member.
 *
 * @param last the final membership, if a configuration provides it
 */
export function buildMemberHistory(records: readonly OrderedRecord[], last?: Membership): MemberHistory | undefined {
  const builder = new MembershipHistoryBuilder();
  for (const { record, ms } of records) builder.add({ ...record, ms }, record);
  return builder.finish(last);
}

/** A server's state, as of the log record that was read last. */
interface ServerActivity {
  state: PeerState | undefined;
  /** True if the server has found a leader but is not serving yet. Only "Peer state changed" log lines show this. */
  isJoining: boolean;
  /** When the server entered its current state, in ms since 1970. */
  sinceMs: number;
  untilMs: number;
  readonly contacts: ContactedPeerTracker;
}

class MembershipHistoryBuilder {
  readonly #members = new Members([]);
  readonly #tracker = new MemberTracker();
  readonly #activities = new Map<number, ServerActivity>();
  readonly #periods: MembershipPeriod[] = [];
  /** The servers that have left the ensemble. Maps each sid to the time at which its removal was detected. */
  readonly #removedAtMs = new Map<number, number>();
  #ms = Number.NEGATIVE_INFINITY;
  #periodStart: { readonly record: LogRecord | undefined; ms: number } = {
    record: undefined,
    ms: Number.NEGATIVE_INFINITY,
  };

  /** Processes the next log record. `timed` is the same record with its time corrected for clock skew. */
  add(timed: LogRecord, record: LogRecord): void {
    const { sid, entry, ms } = timed;
    const activity = this.#activities.get(sid) ?? {
      state: undefined,
      isJoining: false,
      sinceMs: ms,
      untilMs: ms,
      contacts: new ContactedPeerTracker(),
    };
    this.#activities.set(sid, activity);
    // The log message "Restarting Leader Election" marks a reconfiguration. Count it only if the server has already
    // joined the ensemble. A joining server also logs it for reconfigurations that happened earlier.
    const isServing = activity.state !== undefined && activity.state !== "LOOKING" && !activity.isJoining;
    if (entry.kind === "reconfigured" && isServing) {
      if (ms - this.#periodStart.ms > sameChangeMs) {
        this.#closePeriod();
        this.#periodStart = { record, ms };
      }
      this.#periodStart.ms = ms;
    }
    this.#ms = ms;
    updateActivity(activity, timed);
    this.#members.addRecord(timed);
    this.#tracker.add(timed, activity.state);
  }

  finish(last: Membership | undefined): MemberHistory | undefined {
    this.#closePeriod();
    const memberships: Membership[] = [];
    for (const period of this.#periods.toReversed()) {
      const next = memberships.at(-1);
      memberships.push(!next && last && period.record ? last : membershipIn(period, next));
    }
    const [first, ...rest] = memberships.reverse();
    if (!first) return undefined;
    const changes = rest.flatMap((one, at): MemberChange[] => {
      const record = this.#periods[at + 1]?.record;
      return record && !isSame(one, memberships[at] ?? first) ? [{ ...one, record }] : [];
    });
    const isUnchanged = changes.length === 0 && this.#periods.every(({ outsiders }) => outsiders.size === 0);
    return isUnchanged ? undefined : { first, changes };
  }

  /**
   * Records who the ensemble's members were since the previous reconfiguration. Called at each reconfiguration and at
   * the end of the logs.
   */
  #closePeriod(): void {
    const known = this.#members.list(new Set());
    const sids = known.map(({ sid }) => sid);
    const uncontacted = [...this.#activities].flatMap(([own, { state, contacts, sinceMs, untilMs }]) => {
      const others = sids.filter((sid) => sid !== own);
      return state === "LOOKING" ? contacts.findUncontacted(others, untilMs - sinceMs) : [];
    });
    // A LOOKING server contacts every voter. If it did not contact a former voter, that voter has been removed from the
    // ensemble.
    const removed = uncontacted.filter((sid) => this.#tracker.roleOf(sid) !== "observer");
    const former = [...this.#removedAtMs].flatMap(([sid, ms]) =>
      this.#tracker.lastSeenAsMemberMs(sid) <= ms ? [sid] : [],
    );
    const outsiders = new Set([...this.#tracker.outsiders.map(({ sid }) => sid), ...removed, ...former]);
    const before = this.#periods.at(-1);
    for (const sid of outsiders) {
      if (before?.roles.has(sid) && !before.outsiders.has(sid)) this.#removedAtMs.set(sid, this.#ms);
    }
    this.#periods.push({
      record: this.#periodStart.record,
      roles: new Map(known.map(({ sid, role }) => [sid, this.#tracker.roleOf(sid) ?? role])),
      outsiders,
      isPartial: known.length === 0 || known.some(({ inferred }) => inferred),
    });
  }
}

function updateActivity(activity: ServerActivity, { entry, ms }: LogRecord): void {
  const before = activity.state;
  if (entry.kind === "state" || entry.kind === "phase") activity.state = entry.state;
  else if (entry.kind === "look") activity.state = "LOOKING";
  else if (entry.kind === "start" || entry.kind === "left" || entry.kind === "exit") activity.state = undefined;
  if (entry.kind === "phase") activity.isJoining = entry.phase !== "broadcast";
  if (activity.state !== before) activity.sinceMs = ms;
  activity.untilMs = ms;
  activity.contacts.add(entry);
}

/**
 * Returns the ensemble's members during the time between two reconfigurations. The logs of that time may not mention
 * every member. In that case, adds the members from after the next reconfiguration (`next`).
 */
function membershipIn({ roles, outsiders, isPartial }: MembershipPeriod, next: Membership | undefined): Membership {
  const all = new Map(roles);
  if (isPartial && next) {
    for (const sid of next.voters) if (!all.has(sid)) all.set(sid, "participant");
    for (const sid of next.observers) if (!all.has(sid)) all.set(sid, "observer");
  }
  const sidsWithRole = (wanted: TraceServer["role"]) =>
    sortUnique([...all].flatMap(([sid, role]) => (role === wanted && !outsiders.has(sid) ? [sid] : [])));
  return { voters: sidsWithRole("participant"), observers: sidsWithRole("observer") };
}

function isSame(one: Membership, other: Membership): boolean {
  return String(one.voters) === String(other.voters) && String(one.observers) === String(other.observers);
}
