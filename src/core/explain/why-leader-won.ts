import { sidsOf, sortUnique } from "../lists.ts";
import type { ElectionTracker, WonElection } from "../timeline/election-tracker.ts";
import { votersOf } from "../timeline/history.ts";
import { findFinalLeader, isFollowedByQuorum } from "../timeline/outcome.ts";
import { ownVote, type ServerStanding } from "../timeline/standing.ts";
import { findAssumed } from "../trace/cluster/assumed-zxids.ts";
import { sameVote } from "../trace/cluster/compare-votes.ts";
import { isQuorum, supportOf } from "../trace/cluster/quorum.ts";
import type { TraceServer, Vote } from "../trace/format/events.ts";
import type { Answer, Field } from "./explanation.ts";
import { buildNoLeaderAnswer } from "./why-no-leader.ts";

type ElectedAnswer = Extract<Answer, { kind: "elected" }>;

export function buildAnswer(elections: ElectionTracker): Answer {
  const leader = findFinalLeader(elections);
  if (leader === null) return buildNoLeaderAnswer(elections);
  const won = elections.electionOf(leader);
  if (!won) return buildAnswerWithoutElection(leader, elections);

  const { decide } = won;
  // A log can show a decision without the votes that led to it.
  if (decide.event.supporters.length === 0) {
    return { kind: "unseen", leader, events: [decide.line, ...resultLines(elections)] };
  }
  // The leader counted no votes if the other servers told it that it leads.
  const joined = won.returned ?? (decide.event.via === "joined" ? decide : undefined);
  if (joined) {
    return {
      kind: "reported",
      leader,
      told: joined.event.supporters,
      events: [joined.line, ...resultLines(elections)],
    };
  }
  return buildElectedAnswer(leader, won, elections);
}

function resultLines({ result }: ElectionTracker): number[] {
  return result ? [result.line] : [];
}

function buildAnswerWithoutElection(leader: number, elections: ElectionTracker): Answer {
  const events = resultLines(elections);
  if (ledFromTheStart(leader, elections)) {
    return { kind: "in-office", leader, ...(elections.header.source === "log" && { ofLog: true }), events };
  }
  const lastChange = elections.standings.get(leader)?.changed;
  // Missing log lines can look like a handover, so also require a membership change.
  if (lastChange?.event.reason === "reconfigured" && elections.hasChangedMembers) {
    return { kind: "unseen", leader, tookOver: true, events: [lastChange.line, ...events] };
  }
  return { kind: "unseen", leader, events };
}

function buildElectedAnswer(leader: number, won: WonElection, elections: ElectionTracker): ElectedAnswer {
  const { cluster, standings, decide } = won;
  const { electionEpoch, t, vote, supporters } = decide.event;
  const contenders = compareInitialVotes(won, elections);
  const initialVoteLines = contenders.sids.flatMap((sid) => standings.get(sid)?.initial?.line ?? []);
  const allVoters = sortUnique([...supporters, ...findAgreeingVoters(won)]);
  const hasUncountedVoters = allVoters.length > supporters.length;
  const formerVoters = allVoters.filter((sid) => sid !== leader && hasLeftLeader(sid, won, elections));
  const inOffice = elections.result?.event.leader === leader || isFollowedByQuorum(elections, leader);
  const lostQuorum = formerVoters.length > 0 && !inOffice && !mayKeepQuorum(allVoters, won, elections);
  return {
    kind: "elected",
    leader,
    electionEpoch,
    t,
    vote,
    supporters,
    support: supportOf(cluster, supporters),
    ...(hasUncountedVoters && { voted: { sids: allVoters, support: supportOf(cluster, allVoters) } }),
    ...(formerVoters.length > 0 && { formerVoters }),
    by: findDecidingCriterion(leader, won, contenders),
    field: contenders,
    inOffice,
    ...(lostQuorum && { lostQuorum }),
    events: sortUnique([...initialVoteLines, decide.line, ...resultLines(elections)]),
  };
}

/** A log that begins after the election does not show whom its server follows, so such a follower counts too. */
function mayKeepQuorum(voters: readonly number[], won: WonElection, elections: ElectionTracker): boolean {
  const followers = sidsOf([...elections.standings.values()].filter(({ state }) => state === "FOLLOWING"));
  const remaining = [...voters, ...followers].filter((sid) => !hasLeftLeader(sid, won, elections));
  return isQuorum(supportOf(won.cluster, sortUnique([won.decide.event.leader, ...remaining])));
}

function hasLeftLeader(sid: number, { decide }: WonElection, { standings, network, paused }: ElectionTracker): boolean {
  const { leader } = decide.event;
  if (paused.has(sid) || !network.canSend(sid, leader)) return true;
  const { state, changed, decision } = standings.get(sid) ?? {};
  if (decision) return decision.event.leader !== leader;
  // Real logs may show nothing of a voter, or end before it decides.
  if (!changed) return false;
  return state === "DOWN" || (state === "LOOKING" && changed.line > decide.line);
}

/** The leader stops counting at a quorum, but more servers may have voted for it. */
export function findWinnerVoters({ voted, supporters, support }: ElectedAnswer) {
  return voted ?? { sids: supporters, support };
}

function findAgreeingVoters(won: WonElection): number[] {
  return [...votersOf(won.cluster)].filter((sid) => isWinningVote(won.standings.get(sid)?.vote?.event, won));
}

function isWinningVote(cast: { vote: Vote; electionEpoch: number } | undefined, { decide }: WonElection): boolean {
  return cast?.electionEpoch === decide.event.electionEpoch && sameVote(cast.vote, decide.event.vote);
}

export function canWin({ role, weight }: TraceServer): boolean {
  return role === "participant" && weight !== 0;
}

/** Real logs must also show no election with a winner, and no new term of the leader. */
function ledFromTheStart(leader: number, { header, hasElected, standings }: ElectionTracker): boolean {
  const { servers, leader: first } = header.cluster;
  if (leader !== first) return false;
  if (header.source === "simulation") return true;
  const change = standings.get(leader)?.changed?.event;
  if (hasElected || (change && change.from !== "LEADING")) return false;
  return !servers.some(({ sid, inferred = [] }) => sid === leader && inferred.includes("state"));
}

/** The vote with which a server entered the election. Null if that is unknown, or if it did not back the winner. */
function findInitialVote(server: ServerStanding, won: WonElection): Vote | null {
  const { leader, vote: winningVote } = won.decide.event;
  if (server.sid === leader) return winningVote;
  if (sameVote(server.vote?.event.vote ?? null, winningVote)) return server.own;
  if (isWinningVote(server.decision?.event, won)) return server.own;
  // The server may already be in a later election, so also check its previous one.
  const { before } = server;
  return before && isWinningVote(before.vote?.event, won) ? ownVote(before.initial) : null;
}

/** The contenders are the electable servers that backed the winner, including the winner. */
function compareInitialVotes(won: WonElection, elections: ElectionTracker): Field {
  const { standings } = won;
  const { servers } = won.cluster;
  const electable = servers.filter(canWin).flatMap(({ sid }) => standings.get(sid) ?? []);
  const contenders = electable.flatMap((server) => {
    const vote = findInitialVote(server, won);
    return vote ? [{ sid: server.sid, vote }] : [];
  });
  const highestEpoch = highest(contenders, ({ vote }) => BigInt(vote.peerEpoch));
  const highestZxid = highest(highestEpoch, ({ vote }) => vote.zxid);
  const sids = sidsOf(contenders);
  const assumed = findAssumed(
    servers,
    highestEpoch.map(({ vote }) => vote),
  );
  const isUnknown = (sid: number) => elections.isUnknownAt(sid, won.decide.line);
  const down = sids.filter((sid) => standings.get(sid)?.state === "DOWN" && !isUnknown(sid));
  const mayBeUp = sidsOf(electable).filter((sid) => !sids.includes(sid) && isUnknown(sid));
  return {
    sids,
    highestEpoch: sidsOf(highestEpoch),
    highestZxid: sidsOf(highestZxid),
    ...(assumed.length > 0 && { assumed }),
    unable: sidsOf(servers.filter((server) => !canWin(server) && standings.get(server.sid)?.state !== "DOWN")),
    everybody: electable.every(({ sid, state }) => state === "DOWN" || sids.includes(sid)),
    ...(down.length > 0 && { down }),
    ...(mayBeUp.length > 0 && { mayBeUp }),
  };
}

function highest<T>(items: readonly T[], number: (item: T) => bigint): T[] {
  const highestValue = items.reduce((max, item) => (number(item) > max ? number(item) : max), 0n);
  return items.filter((item) => number(item) === highestValue);
}

/** "only" means that no other electable server voted for the winner, and null that the criterion is unknown. */
function findDecidingCriterion(leader: number, won: WonElection, contenders: Field): ElectedAnswer["by"] {
  const electable = sidsOf(won.cluster.servers.filter(canWin));
  const supporters = won.decide.event.supporters.filter((sid) => electable.includes(sid));
  // A server can change its vote after the winner has counted it. That alone does not hide the criterion.
  const showsNoVote = (sid: number) => !contenders.sids.includes(sid) && won.standings.get(sid)?.vote === undefined;
  if (supporters.some(showsNoVote)) return null;
  if (contenders.sids.length < 2) {
    // Every electable server first votes for itself, so any other supporter was a rival.
    const hadRival = supporters.some((sid) => sid !== leader);
    return hadRival ? null : "only";
  }
  if (contenders.highestEpoch.length < 2) return "peerEpoch";
  return contenders.highestZxid.length < 2 ? "zxid" : "sid";
}
