import { firstDifference, isBetterVote } from "../../trace/cluster/compare-votes.ts";
import { linkLatency } from "../../trace/cluster/network-link-settings.ts";
import type { Header, TraceServer, Vote } from "../../trace/format/events.ts";
import type { ElectionTracker, NetworkReach, WonElection } from "../timeline/election-tracker.ts";
import { ownVote, type VoteTracker } from "../timeline/vote-tracker.ts";
import type { Answer, Criterion, Loss } from "./explanation.ts";
import { comparisonOf } from "./trackers/vote-comparison.ts";
import { findBestSupportedVote } from "./why-leader-won.ts";

/** Explains why each server other than the leader did not win the election. Gives one reason per server. */
export function explainLosses(elections: ElectionTracker, answer: Answer): Loss[] {
  const leader = answer.kind === "none" ? undefined : answer.leader;
  const won = leader === undefined ? undefined : elections.electionOf(leader);
  // Use the members at the time of the election, including any that were removed later.
  const { servers } = won?.cluster ?? elections.header.cluster;
  const others = servers.filter(({ sid }) => sid !== leader);
  return others
    .map((server) =>
      won
        ? explainLossToLeader(server, won, isLookingAtEnd(server, elections), elections.header)
        : lossWithoutWinner(server, elections, answer),
    )
    .map((loss): Loss => {
      // A server is recorded as DOWN until it first appears in the logs, although it may be running. In that case, "it
      // was down" is not a reliable reason for its loss.
      const isUnknown = elections.isUnknownAt(loss.sid, won?.decide.line ?? Number.POSITIVE_INFINITY);
      return isUnknown && loss.criterion === "down" ? { ...loss, criterion: "unknown" } : loss;
    })
    .sort((a, b) => a.sid - b.sid);
}

/** Checks whether the logs end with this server LOOKING, which shows that it is running. */
function isLookingAtEnd({ sid }: TraceServer, { header, standings }: ElectionTracker): boolean {
  return header.source === "log" && standings.get(sid)?.state === "LOOKING";
}

/**
 * A partly built record of why a server lost an election. It has the server's vote and the winner's vote, but not yet
 * the reason.
 */
type LossWithoutReason = Omit<Loss, "criterion">;

/**
 * Returns why a server cannot be elected: it is down, an observer, not a member, or has weight 0. Otherwise returns
 * undefined.
 */
function findDisqualification(
  { role, weight, member }: TraceServer,
  standing: VoteTracker | undefined,
  isDown: boolean,
  partialLoss: LossWithoutReason,
) {
  if (member === false) return { ...partialLoss, criterion: "member", events: [] } as const;
  if (isDown)
    return { ...partialLoss, criterion: "down", events: standing?.changed ? [standing.changed.line] : [] } as const;
  if (role === "observer") return { ...partialLoss, criterion: "observer", events: [] } as const;
  return weight === 0 ? ({ ...partialLoss, criterion: "weight", events: [] } as const) : undefined;
}

/** Explains why a server lost to the elected leader: its vote was worse, or did not arrive in time. */
function explainLossToLeader(
  server: TraceServer,
  { decide, standings, later, reach }: WonElection,
  isLookingAtLogEnd: boolean,
  { cluster }: Header,
): Loss {
  const { sid } = server;
  const { vote: winner, leader, supporters, t } = decide.event;
  const standing = standings.get(sid);
  const { decision, state } = standing ?? {};
  // A DOWN server has either crashed or never started. True if this one crashed and missed the election.
  const crashed = state === "DOWN" && standing?.changed !== undefined && !(isLookingAtLogEnd && later.has(sid));
  const { electionEpoch } = decide.event;
  const last = (decision ?? standing?.vote)?.event;
  const isSameElection = decision?.event.leader === leader || last?.electionEpoch === electionEpoch;
  const cast = state === "LOOKING" || isSameElection ? standing?.initial : undefined;
  const initial = crashed ? undefined : (cast ?? later.get(sid));
  const own = ownVote(initial);
  const events = sortLines(decide.line, ...(initial ? [initial.line] : []));
  const partialLoss = { sid, own, winner, comparison: comparisonOf(own, winner), events };
  const disqualification = findDisqualification(server, standing, state === "DOWN" && !initial, partialLoss);
  if (disqualification) return disqualification;
  const cut = standing && findCut(standing, leader, supporters, reach);
  const isCompared =
    !cut || supporters.includes(sid) || didVoteArrive(sid, cut, initial?.line ?? 0, { leader, standings, reach });
  if (own && !isBetterVote(own, winner) && isCompared) return { ...partialLoss, criterion: lostBy(own, winner) };
  // This server supported the winner, but the trace does not show its initial vote for itself. So it is unknown why
  // this server was not elected.
  if (!own && (supporters.includes(sid) || decision?.event.leader === leader))
    return { ...partialLoss, criterion: "unknown" };
  if (cut) return { ...partialLoss, criterion: "cut-off", how: cut.how, events: sortLines(...events, cut.line) };
  if (!initial || !own) return { ...partialLoss, criterion: "unknown" };
  const latency = linkLatency(cluster, sid, leader);
  const began = initial.event.t;
  const leaderBegan = standings.get(leader)?.initial?.event.t;
  const isEarly = !latency && leaderBegan !== undefined && began < leaderBegan;
  return {
    ...partialLoss,
    criterion: "late",
    began,
    decided: t,
    ...(latency && { latency }),
    ...(isEarly && { leaderBegan }),
  };
}

function lostBy(own: Vote, winner: Vote): Criterion {
  const rule = firstDifference(own, winner);
  return rule === "equal" ? "unknown" : rule;
}

interface Cut {
  readonly how: NonNullable<Loss["how"]>;
  /** The trace line that shows why the server could not reach the leader. */
  readonly line: number;
}

/**
 * Returns true if a server's vote reached the leader even though their connection was broken. The vote may have been
 * sent before the break, or passed on by a third server.
 */
function didVoteArrive(
  sid: number,
  { how, line }: Cut,
  voteLine: number,
  { leader, standings, reach }: Pick<WonElection, "standings" | "reach"> & { readonly leader: number },
): boolean {
  if (how === "loss" || voteLine < line) return true;
  // The server cast no vote in this election: it was paused, or it was not LOOKING (`how` is "away").
  if (how === "pause" || how === "away") return false;
  return [...standings.values()].some((other) => {
    const isUp = other.state !== "DOWN" && !reach.paused.has(other.sid);
    return (
      isUp && other.sid !== sid && canReceiveFrom(other.sid, sid, reach) && canReceiveFrom(leader, other.sid, reach)
    );
  });
}

function canReceiveFrom(to: number, from: number, { groups, links }: NetworkReach): boolean {
  return isOnOneSide(groups, from, to) && !links.isCut(from, to);
}

function isOnOneSide(groups: NetworkReach["groups"], a: number, b: number): boolean {
  return a === b || !groups || groups.some((group) => group.includes(a) && group.includes(b));
}

/** Returns what kept a running server from reaching the leader, such as a partition, or undefined. */
function findCut(
  standing: VoteTracker,
  leader: number,
  supporters: readonly number[],
  reach: NetworkReach,
): Cut | undefined {
  const { sid, state, lost } = standing;
  if (state === "DOWN") return undefined;
  const { groups, partitioned, links, linksCut, paused } = reach;
  if (!isOnOneSide(groups, sid, leader)) {
    return { how: "partition", line: partitioned };
  }
  if (links.isCut(sid, leader)) return { how: "link", line: linksCut };
  const since = paused.get(sid);
  if (since !== undefined) return { how: "pause", line: since };
  if (state !== "LOOKING") return { how: "away", line: standing.changed?.line ?? 0 };
  const lostTo = supporters.find((supporter) => lost.has(supporter));
  return lostTo === undefined ? undefined : { how: "loss", line: lost.get(lostTo) ?? 0 };
}

/**
 * Explains why a server is not the leader. Used if the trace ends without a leader, or does not show how the final
 * leader was elected.
 */
function lossWithoutWinner(server: TraceServer, elections: ElectionTracker, answer: Answer): Loss {
  const { sid } = server;
  const standing = elections.standings.get(sid);
  const best = answer.kind === "none" ? findBestSupportedVote(elections) : null;
  // Decide whether to compare this server's vote with the best one. In real logs, do so only for a LOOKING server,
  // because a follower's last logged vote may be from an old election.
  const isVoting = standing?.state === "LOOKING" || elections.header.source !== "log";
  const own = (isVoting && standing?.own) || null;
  const winner = best?.vote ?? null;
  const lines = [...(own && standing?.initial ? [standing.initial.line] : []), ...(best ? [best.line] : [])];
  const partialLoss = { sid, own, winner, comparison: comparisonOf(own, winner), events: sortLines(...lines) };
  const logsShowLeader = elections.header.source === "log" && answer.kind !== "none";
  // A server that is DOWN at the end of the logs may have stopped only after the last election. In that case, being
  // down is not the reason why it lost.
  const stoppedAfterElection =
    logsShowLeader && (standing?.changed?.line ?? 0) > elections.lastDecision && elections.lastDecision > 0;
  const disqualification = findDisqualification(
    server,
    standing,
    standing?.state === "DOWN" && !stoppedAfterElection,
    partialLoss,
  );
  if (disqualification) return disqualification;
  const joined = logsShowLeader ? explainLateJoin(standing, answer.leader) : undefined;
  if (joined) return joined;
  const tookOver = answer.kind === "unseen" && answer.tookOver && standing?.state !== "LOOKING";
  if (answer.kind === "in-office" || tookOver) return { ...partialLoss, criterion: "no-election" };
  if (answer.kind !== "none") return { ...partialLoss, criterion: "unknown" };
  if (!winner || own?.leader === winner.leader) return { ...partialLoss, criterion: "short" };
  const cut = standing && findCut(standing, winner.leader ?? sid, best?.supporters ?? [], elections.reach);
  // Normally, a worse vote is the reason for losing. But if a partition or a cut link separated the server from the
  // best candidate, report that instead (below).
  if (own && !isBetterVote(own, winner) && cut?.how !== "partition" && cut?.how !== "link")
    return { ...partialLoss, criterion: lostBy(own, winner) };
  if (cut) return { ...partialLoss, criterion: "cut-off", how: cut.how, events: sortLines(...lines, cut.line) };
  return { ...partialLoss, criterion: own ? "short" : "unknown" };
}

/**
 * Explains that a server lost because the election was already over, so it only joined the existing leader. Returns
 * undefined if the server did not join that leader.
 */
function explainLateJoin(standing: VoteTracker | undefined, leader: number): Loss | undefined {
  const { sid, own, initial, decision } = standing ?? {};
  if (sid === undefined || !own || !initial || decision?.event.via !== "joined") return undefined;
  if (decision.event.leader !== leader) return undefined;
  const { vote } = decision.event;
  const events = sortLines(initial.line, decision.line);
  const partialLoss = { sid, own, winner: vote, comparison: comparisonOf(own, vote), events };
  return { ...partialLoss, criterion: "late", began: initial.event.t };
}

/** Sorts and deduplicates line numbers. It drops 0, which means "no line". */
function sortLines(...lines: number[]): number[] {
  return [...new Set(lines)].filter((line) => line > 0).sort((a, b) => a - b);
}
