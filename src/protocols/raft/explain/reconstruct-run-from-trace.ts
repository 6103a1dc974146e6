import type { ServerState } from "../../../trace/format/events.ts";
import type { ProtocolEvent, ProtocolTrace, RoleEvent } from "../../../trace/format/protocol-events.ts";
import type { Leadership, Occurrence, Overlap } from "../../../trace/leaderships.ts";
import { oncePerTrace, viewOf } from "../../../trace/trace-view.ts";
import { parseSidList } from "../../../trace/trackers/leadership-tracker.ts";
import type { RaftEvent } from "../algorithm/events.ts";
import { createInitialServers, initialCommitIndex, initialTerm } from "../algorithm/initial-state.ts";
import { append, commonPrefixLength, type End, emptyLog, entriesUpTo, type Log } from "../algorithm/log.ts";
import type { Config, RaftOptions } from "../algorithm/server-state.ts";

export type TimedRaftEvent = RaftEvent & { readonly t: number };
export type RaftTrace = ProtocolTrace<TimedRaftEvent>;
type Event = ProtocolEvent<TimedRaftEvent>;
export type RaftEventOf<T extends RaftEvent["type"]> = Extract<RaftEvent, { type: T }> & { readonly t: number };

export interface Member {
  readonly state: ServerState;
  readonly term: number;
  readonly log: Log;
  readonly commit: number;
}

/** A ballot is listed even if it never reached the candidate. */
export interface Candidacy {
  readonly line: number;
  readonly event: RaftEventOf<"candidate">;
  readonly end: End;
  readonly ballots: Occurrence<RaftEventOf<"ballot">>[];
  won?: Occurrence<RaftEventOf<"won">>;
}

export interface Step {
  readonly from: number;
  readonly to: number;
  readonly t: number;
  readonly events: readonly Occurrence<Event>[];
  readonly candidacies: readonly Candidacy[];
  readonly before: ReadonlyMap<number, Member>;
  readonly after: ReadonlyMap<number, Member>;
  /** Who considers itself leader at the end of the step, highest term first. Paused servers are left out. */
  readonly leaders: readonly { readonly sid: number; readonly term: number }[];
}

export interface RaftRun {
  readonly voters: readonly number[];
  readonly learners: readonly number[];
  readonly majority: number;
  readonly steps: readonly Step[];
  readonly overlaps: readonly Overlap[];
}

export const analyzeRun = oncePerTrace(buildRun);

function buildRun(trace: RaftTrace): RaftRun {
  const { header } = trace;
  const config = configOf(header);
  const members = initialMembers(trace);
  const view = viewOf(trace);
  const steps = view.segments.map(({ from, to, start, events }): Step => {
    const before = new Map(members);
    const occurrences = events.map((_, at) => view.occurrence(from + at));
    const candidacies: Candidacy[] = [];
    for (const one of occurrences) {
      recordCandidacyEvent(one, candidacies);
      apply(one.event, members);
    }
    return {
      from,
      to,
      t: start,
      events: occurrences,
      candidacies,
      before,
      after: new Map(members),
      leaders: leadersIn(members, view.leadersAt(to)),
    };
  });
  const { voters, learners, majority } = config;
  return { voters, learners, majority, steps, overlaps: view.overlaps };
}

/** The timeouts in the result are dummy values. */
export function configOf({ cluster }: RaftTrace["header"]): Config {
  const { servers, leader = null } = cluster;
  const options: RaftOptions = { electionTimeout: [1, 1], heartbeat: 1, preVote: false };
  const [first] = createInitialServers({ servers, leader, timing: { tickTime: 1 }, options }).values();
  if (!first) throw new Error("a trace without servers");
  return first.config;
}

export function initialMembers({ header, events }: RaftTrace): Map<number, Member> {
  const { servers, leader = null } = header.cluster;
  const config = configOf(header);
  const up = leader === null ? [] : initiallyRunning(servers, events);
  const leadersTerm = leader === null ? 0 : firstTerm(events, initialTerm(config, leader, up), up);
  const members = new Map<number, Member>();
  for (const [sid, { log, term }] of config.disks) {
    if (leader === null || !up.includes(sid)) members.set(sid, { state: "DOWN", term, log, commit: 0 });
    else {
      const own = config.disks.get(leader)?.log ?? [];
      const commit = Math.min(initialCommitIndex(config, leader), commonPrefixLength(log, own));
      const follows = config.voters.includes(sid) ? "FOLLOWING" : "OBSERVING";
      members.set(sid, { state: sid === leader ? "LEADING" : follows, term: leadersTerm, log, commit });
    }
  }
  return members;
}

/** The term of the initial leader. Today's simulator chooses `term`, but a trace of zk-elect 0.1 may start lower. */
export function firstTerm(events: readonly Event[], term: number, up: readonly number[]): number {
  const first = events.find((event) => {
    const revealsTerm =
      event.type === "append" || event.type === "commit" || (event.type === "candidate" && !event.pre);
    return (revealsTerm && up.includes(event.sid)) || (event.type === "step" && event.action["wipe"] !== undefined);
  });
  if (first?.type === "candidate") return Math.min(term, first.term - 1);
  return first?.type === "append" || first?.type === "commit" ? Math.min(term, first.term) : term;
}

/** Only for a scenario that starts with a leader. */
export function initiallyRunning(servers: readonly { readonly sid: number }[], events: readonly Event[]): number[] {
  const late = events.flatMap((event) => (event.type === "state" && event.reason === "start" ? [event.sid] : []));
  return servers.map(({ sid }) => sid).filter((sid) => !late.includes(sid));
}

function recordCandidacyEvent({ index, line, event }: Occurrence<Event>, all: Candidacy[]): void {
  const find = (sid: number, term: number, pre: boolean) =>
    all.findLast(({ event: one }) => one.sid === sid && one.term === term && one.pre === pre);
  switch (event.type) {
    case "candidate": {
      const { lastLogTerm, lastLogIndex } = event;
      const end = { term: lastLogTerm, index: lastLogIndex };
      all.push({ line, event, end, ballots: [] });
      break;
    }
    case "ballot":
      find(event.candidate, event.term, event.pre)?.ballots.push({ index, line, event });
      break;
    case "won": {
      const candidacy = find(event.sid, event.term, false);
      if (candidacy) candidacy.won = { index, line, event };
    }
  }
}

export function wipeLogs(event: Event, members: Map<number, Member>): void {
  for (const sid of event.type === "step" ? parseSidList(event.action["wipe"]) : []) {
    const member = members.get(sid);
    if (member) members.set(sid, { ...member, term: 0, log: emptyLog, commit: 0 });
  }
}

function apply(event: Event, members: Map<number, Member>): void {
  wipeLogs(event, members);
  if (!("sid" in event)) return;
  const member = members.get(event.sid);
  if (!member) return;
  const change = memberChangeOf(event, member);
  if (change) members.set(event.sid, { ...member, ...change });
}

export function memberChangeOf(event: TimedRaftEvent | RoleEvent, { log, term }: Member): Partial<Member> | undefined {
  switch (event.type) {
    case "state":
      return { state: event.to, term: event.term ?? term, ...(event.to === "DOWN" && { commit: 0 }) };
    case "term":
      return { term: event.term };
    case "candidate":
      return event.pre ? undefined : { term: event.term };
    case "append":
      return { log: append(log, event.entries) };
    case "discard":
      return { log: entriesUpTo(log, event.first - 1) };
    case "commit":
      return { commit: event.index };
    default:
      return undefined;
  }
}

export function eventsOfType<T extends RaftEvent["type"]>(step: Step, type: T): Occurrence<RaftEventOf<T>>[] {
  return step.events.filter((one): one is Occurrence<RaftEventOf<T>> => one.event.type === type);
}

function leadersIn(members: ReadonlyMap<number, Member>, leaderships: readonly Leadership[]): Step["leaders"] {
  const leaders = leaderships.map(({ sid }) => ({ sid, term: members.get(sid)?.term ?? 0 }));
  return leaders.sort((a, b) => b.term - a.term || a.sid - b.sid);
}
