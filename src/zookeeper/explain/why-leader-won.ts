import { sameVote } from "../../trace/cluster/compare-votes.ts";
import { supportOf } from "../../trace/cluster/quorum.ts";
import type { TraceServer } from "../../trace/format/events.ts";
import { sidsOf, sortUnique } from "../../trace/lists.ts";
import type { ElectionTracker, WonElection } from "../timeline/election-tracker.ts";
import { ownVote, type VoteTracker } from "../timeline/election-tracker.ts";
import { votersOf } from "../timeline/history.ts";
import { findFinalLeader, isFollowedByQuorum } from "../timeline/outcome.ts";
import type { Answer, Field } from "./explanation.ts";
import { buildNoLeaderAnswer } from "./why-no-leader.ts";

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
