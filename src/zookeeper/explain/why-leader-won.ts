import { isBetterVote, sameVote } from "../../trace/cluster/compare-votes.ts";
import { groupSupportOf, supportOf } from "../../trace/cluster/quorum.ts";
import type { TraceServer } from "../../trace/format/events.ts";
import { sidsOf, sortUnique } from "../../trace/lists.ts";
import type { ElectionTracker, WonElection } from "../timeline/election-tracker.ts";
import { ownVote, type VoteTracker } from "../timeline/election-tracker.ts";
import { votersOf } from "../timeline/history.ts";
import { endsMidElection, findFinalLeader, isFollowedByQuorum, mayHaveQuorum } from "../timeline/outcome.ts";
import type { Answer, Field } from "./explanation.ts";

export function buildAnswer(elections: ElectionTracker): Answer {
  const { header, result } = elections;
  const leader = findFinalLeader(elections);
  if (leader === null) return buildNoLeaderAnswer(elections);
  const won = elections.electionOf(leader);
  const resultLines = result ? [result.line] : [];
  if (!won) {
    const ofLog = header.source === "log" && { ofLog: true };
    if (ledFromTheStart(leader, elections)) return { kind: "in-office", leader, ...ofLog, events: resultLines };
    const last = elections.standings.get(leader)?.changed;
    // Missing log lines can look like a handover, so also require a membership change.
    return last?.event.reason === "reconfigured" && elections.hasChangedMembers
      ? { kind: "unseen", leader, tookOver: true, events: [last.line, ...resultLines] }
      : { kind: "unseen", leader, events: resultLines };
  }
  const { event, line } = won.decide;
  if (event.supporters.length === 0) return { kind: "unseen", leader, events: [line, ...resultLines] };
  const events = [line, ...resultLines];
  const returned = won.returned ?? (event.via === "joined" ? won.decide : undefined);
  if (returned) {
    const told = returned.event.supporters;
    return { kind: "reported", leader, told, events: [returned.line, ...resultLines] };
  }
  const { servers } = won.cluster;
  const field = compareInitialVotes(won, servers);
  const cast = field.sids.flatMap((sid) => won.standings.get(sid)?.initial?.line ?? []);
  const candidates = event.supporters.filter((sid) => servers.some((server) => server.sid === sid && canWin(server)));
  // A server can change its vote after the winner has counted it.
  const hasChangedVote = (sid: number) => !field.sids.includes(sid) && won.standings.get(sid)?.vote !== undefined;
  const by = findDecidingField(
    field,
    candidates.filter((sid) => !hasChangedVote(sid)),
  );
  const voters = sortUnique([...event.supporters, ...findAgreeingVoters(won)]);
  const voted = { sids: voters, support: supportOf(won.cluster, voters) };
  return {
    kind: "elected",
    leader,
    electionEpoch: event.electionEpoch,
    t: event.t,
    vote: event.vote,
    supporters: event.supporters,
    support: supportOf(won.cluster, event.supporters),
    ...(voters.length > event.supporters.length && { voted }),
    // Every electable server first votes for itself, so any other electable supporter was a rival. The reason is then
    // unknown.
    by: by === "only" && candidates.some((sid) => sid !== leader) ? null : by,
    field,
    inOffice: result?.event.leader === leader || isFollowedByQuorum(elections, leader),
    events: sortUnique([...cast, ...events]),
  };
}

/** The leader stops counting at a quorum, but more servers may have voted for it. */
export function findWinnerVoters({ voted, supporters, support }: Extract<Answer, { kind: "elected" }>) {
  return voted ?? { sids: supporters, support };
}

function findAgreeingVoters({ cluster, standings, decide: { event } }: WonElection): number[] {
  return [...votersOf(cluster)].filter((sid) => {
    const cast = standings.get(sid)?.vote?.event;
    return cast?.electionEpoch === event.electionEpoch && sameVote(cast.vote, event.vote);
  });
}

export function canWin({ role, weight }: TraceServer): boolean {
  return role === "participant" && weight !== 0;
}

/** Real logs must also show no election with a winner. */
function ledFromTheStart(leader: number, { header, hasElected }: ElectionTracker): boolean {
  const { servers, leader: first } = header.cluster;
  if (leader !== first) return false;
  if (header.source === "simulation") return true;
  return !hasElected && !servers.some(({ sid, inferred = [] }) => sid === leader && inferred.includes("state"));
}

function compareInitialVotes({ decide, standings }: WonElection, servers: readonly TraceServer[]): Field {
  const { vote, leader, electionEpoch } = decide.event;
  const electable = servers.filter(canWin).flatMap(({ sid }) => standings.get(sid) ?? []);
  const initialVoteIfSupporter = ({ sid, vote: holds, decision, own, before }: VoteTracker) => {
    if (sid === leader) return vote;
    if (sameVote(holds?.event.vote ?? null, vote)) return own;
    if (decision && sameVote(decision.event.vote, vote) && decision.event.electionEpoch === electionEpoch) return own;
    // The server may already be in a later election, so also check its previous one.
    const held = before?.vote?.event;
    return held && sameVote(held.vote, vote) && held.electionEpoch === electionEpoch ? ownVote(before.initial) : null;
  };
  const compared = electable.flatMap((standing) => {
    const own = initialVoteIfSupporter(standing);
    return own ? [{ sid: standing.sid, own }] : [];
  });
  const highestEpoch = highest(compared, ({ own }) => BigInt(own.peerEpoch));
  const highestZxid = highest(highestEpoch, ({ own }) => own.zxid);
  return {
    sids: sidsOf(compared),
    highestEpoch: sidsOf(highestEpoch),
    highestZxid: sidsOf(highestZxid),
    unable: sidsOf(servers.filter((server) => !canWin(server) && standings.get(server.sid)?.state !== "DOWN")),
    everybody: electable.every(({ sid, state }) => state === "DOWN" || compared.some((other) => other.sid === sid)),
  };
}

function highest<T>(items: readonly T[], number: (item: T) => bigint): T[] {
  const highestValue = items.reduce((max, item) => (number(item) > max ? number(item) : max), 0n);
  return items.filter((item) => number(item) === highestValue);
}

/** "only" means that no other electable server voted for the winner, and null that the field is unknown. */
function findDecidingField({ sids, highestEpoch, highestZxid }: Field, supporters: readonly number[]) {
  if (!supporters.every((sid) => sids.includes(sid))) return null;
  if (sids.length < 2) return "only";
  if (highestEpoch.length < 2) return "peerEpoch";
  return highestZxid.length < 2 ? "zxid" : "sid";
}

function buildNoLeaderAnswer(elections: ElectionTracker): Answer {
  const { header, standings, result } = elections;
  const up = header.cluster.servers
    .filter((server) => server.role === "participant" && standings.get(server.sid)?.state !== "DOWN")
    .map(({ sid }) => sid);
  const looking = header.cluster.servers.filter(({ sid }) => standings.get(sid)?.state === "LOOKING");
  const best = findBestSupportedVote(elections);
  const groups = groupSupportOf(header.cluster, up);
  const follows = [...standings.values()].some(({ state }) => state === "FOLLOWING" || state === "OBSERVING");
  const all = [...standings.values()];
  const votes = all.flatMap(({ vote }) => vote?.event.t ?? []);
  const isUnfinished =
    result !== undefined &&
    endsMidElection(header, {
      t: result.event.t,
      lastVote: votes.length === 0 ? undefined : Math.max(...votes),
      states: new Map(all.flatMap(({ sid, state, changed }) => (changed ? [[sid, state]] : []))),
    });
  const hasNoElection = !elections.hasElected && (!elections.hasVotes || (looking.length === 0 && follows));
  const isUnseen = header.source === "log" && (hasNoElection || (!isUnfinished && mayHaveQuorum(elections, null)));
  return {
    kind: "none",
    ...(isUnfinished && { open: true }),
    ...(isUnseen && { unseen: true }),
    looking: sidsOf(looking),
    up,
    support: supportOf(header.cluster, up),
    ...(groups && { groups }),
    best: best && { vote: best.vote, supporters: best.supporters, support: best.support },
    events: [...(best ? [best.line] : []), ...(result ? [result.line] : [])],
  };
}

/**
 * Considers only LOOKING voters. On a tie, the better vote wins. As in totalOrderPredicate, a vote for a server with
 * weight 0 is never the better one.
 */
export function findBestSupportedVote({ header: { cluster }, standings }: ElectionTracker) {
  const weightless = new Set<number | null>(sidsOf(cluster.servers.filter(({ weight }) => weight === 0)));
  const counts = [...standings.values()].flatMap(({ sid, state, tally }) => {
    if (state !== "LOOKING" || !tally || !votersOf(cluster).has(sid)) return [];
    const { vote, supporters } = tally.event;
    return [{ vote, supporters, support: supportOf(cluster, supporters), line: tally.line }];
  });
  const [best] = counts.sort(
    (a, b) =>
      b.support.have - a.support.have ||
      Number(weightless.has(a.vote.leader)) - Number(weightless.has(b.vote.leader)) ||
      b.supporters.length - a.supporters.length ||
      Number(isBetterVote(b.vote, a.vote)) - Number(isBetterVote(a.vote, b.vote)),
  );
  return best ?? null;
}
