import type { Ensemble } from "../../logs/membership/ensemble.ts";
import type { Member } from "../../logs/membership/members.ts";
import { supportOf } from "../../trace/cluster/quorum.ts";
import type {
  Header,
  ResultEvent,
  ServerResult,
  TraceCluster,
  TraceEvent,
  TraceServer,
} from "../../trace/format/events.ts";

/** The state of every server and the ensemble's membership at one moment. */
export interface Snapshot {
  readonly servers: readonly ServerResult[];
  readonly members: readonly Member[];
}

export const emptySnapshot: Snapshot = { servers: [], members: [] };

/** Information about an ensemble and its logs, used to build the header of a trace from those logs. */
export interface EnsembleInfo extends Ensemble {
  /** Checks whether the logs contain any information about this server's state. */
  readonly isKnown: (sid: number) => boolean;
  /**
   * Checks whether the logs show a refused connection to server `sid`. That usually means that the server was not
   * running then.
   */
  readonly wasRefused: (sid: number) => boolean;
  /** The log files that were read, as the user named them. */
  readonly files: readonly string[];
  readonly skew: ReadonlyMap<number, number>;
  readonly timing: Readonly<Record<string, number>>;
}

/**
 * Removes servers that play no part in a trace from the server lists `before` and `after`. A server is removed if it is
 * not an ensemble member, was down at the start, and has no events.
 */
export function dropIdleNonMembers(
  before: Snapshot,
  after: Snapshot,
  events: readonly TraceEvent[],
): readonly [Snapshot, Snapshot] {
  const shown = new Set(events.flatMap((event) => ("sid" in event ? [event.sid] : [])));
  for (const { members } of [before, after])
    for (const { sid, member } of members) if (member !== false) shown.add(sid);
  for (const { sid, state } of before.servers) if (state !== "DOWN") shown.add(sid);
  const only = ({ servers, members }: Snapshot): Snapshot => ({
    servers: servers.filter(({ sid }) => shown.has(sid)),
    members: members.filter(({ sid }) => shown.has(sid)),
  });
  return [only(before), only(after)];
}

/** Builds the first line of a trace made from logs. It describes the ensemble before the first event. */
export function buildLogTraceHeader(ensemble: EnsembleInfo, before: Snapshot, events: readonly TraceEvent[]): Header {
  const leader = before.servers.find(({ state }) => state === "LEADING")?.sid;
  const cluster: TraceCluster = {
    ...(leader !== undefined && { leader }),
    until: "established",
    ...(Object.keys(ensemble.timing).length > 0 && { timing: ensemble.timing }),
    servers: before.members.map((member) => buildTraceServer(member, before, events, ensemble)),
  };
  const skew = Object.fromEntries(ensemble.skew);
  const logs = { files: ensemble.files, ...(ensemble.skew.size > 0 && { skew }) };
  return { type: "trace", version: 1, source: "log", protocol: "zookeeper", cluster, logs };
}

function buildTraceServer(
  { inferred, ...member }: Member,
  before: Snapshot,
  events: readonly TraceEvent[],
  { isKnown, wasRefused }: EnsembleInfo,
): TraceServer {
  const previous = before.servers.find(({ sid }) => sid === member.sid);
  const initial = events.find((event) => event.type === "vote" && event.sid === member.sid && event.by === "initial");
  const initialVote = initial?.type === "vote" && initial.vote.leader !== null ? initial : undefined;
  // True if the server's zxid and epochs are unknown, because the logs show none of its votes.
  const unknown = initialVote === undefined && (previous === undefined || previous.leader === null);
  const ownEvents = events.filter(
    (event) => ("sid" in event && event.sid === member.sid) || (event.type === "receive" && event.from === member.sid),
  );
  // True if the server's zxid is unknown and it is recorded as DOWN throughout. It may still have been running.
  const isUnseen = unknown && (previous?.state ?? "DOWN") === "DOWN" && !ownEvents.some(({ type }) => type === "state");
  const isStateKnown = isKnown(member.sid) && !(isUnseen && (ownEvents.length > 0 || !wasRefused(member.sid)));
  const guessedFields = [
    ...(inferred ? ["role"] : []),
    // ZooKeeper uses weights only together with groups. So if the server's group is unknown, its weight is only a
    // guess.
    ...(member.weight !== undefined && member.group === undefined ? ["weight"] : []),
    ...(unknown ? ["zxid", "epoch", "electionEpoch"] : []),
    ...(isStateKnown ? [] : ["state"]),
  ];
  return {
    sid: member.sid,
    zxid: initialVote?.vote.zxid ?? previous?.zxid ?? 0n,
    // A server without epoch files logs the epoch -1, which a scenario does not allow, so use 0.
    epoch: Math.max(0, initialVote?.vote.peerEpoch ?? previous?.currentEpoch ?? 0),
    electionEpoch: Math.max(0, initialVote ? initialVote.electionEpoch - 1 : (previous?.electionEpoch ?? 0)),
    role: member.role,
    ...(member.weight !== undefined && { weight: member.weight }),
    ...(member.group !== undefined && { group: member.group }),
    ...(member.member === false && { member: false as const }),
    state: previous?.state ?? "DOWN",
    // The names of this server's fields whose values were guessed. The list is written even if it is empty.
    inferred: guessedFields,
  };
}

/** Builds the last line of a trace made from logs: the final leader and each server's state. */
export function buildLogTraceResult(
  ensemble: EnsembleInfo,
  after: Snapshot,
  events: EventCounts,
  t: number,
): ResultEvent {
  const { servers, members } = after;
  const leading = servers.filter(({ state }) => state === "LEADING");
  const cluster = { servers: members.map((member) => buildTraceServer(member, after, [], ensemble)) };
  const leader = leading.find(({ sid }) => {
    const following = servers.filter(({ state, leader }) => state === "FOLLOWING" && leader === sid);
    const support = supportOf(cluster, [sid, ...following.map((each) => each.sid)]);
    return support.have >= support.need;
  });
  const electionEpoch = leader?.electionEpoch ?? Math.max(0, ...servers.map((each) => each.electionEpoch));
  return {
    type: "result",
    leader: leader?.sid ?? null,
    electionEpoch,
    rounds: events.rounds.get(electionEpoch) ?? 0,
    notifications: events.notifications,
    t,
    servers,
  };
}

/** The totals for the last line of a trace. */
export interface EventCounts {
  notifications: number;
  /** The number of vote exchange rounds in each election, by electionEpoch. */
  readonly rounds: Map<number, number>;
}

export function countEvent(counts: EventCounts, event: TraceEvent): void {
  if (event.type === "receive") counts.notifications++;
  if (event.type !== "vote") return;
  const { electionEpoch, round } = event;
  counts.rounds.set(electionEpoch, Math.max(round, counts.rounds.get(electionEpoch) ?? 0));
}
