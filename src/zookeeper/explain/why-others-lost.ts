/** The one answer to "why not this server?". The table, the short and the full explanation only word it. */

import { firstDifference, isBetterVote } from "../../trace/cluster/compare-votes.ts";
import { isQuorum, supportOf } from "../../trace/cluster/quorum.ts";
import type { Header, TraceServer, Vote } from "../../trace/format/events.ts";
import { groupBy, sortUnique } from "../../trace/lists.ts";
import { defaultLatency, linkLatency } from "../../trace/trackers/reachability.ts";
import { epochOf } from "../../zxid.ts";
import type { ElectionTracker, NetworkReach, WonElection } from "../timeline/election-tracker.ts";
import { ownVote, type VoteTracker } from "../timeline/election-tracker.ts";
import type { Timeline } from "../timeline/timeline.ts";
import type { Answer, Criterion, Loss, LossDetail, Proven } from "./explanation.ts";
import { comparisonOf, findUncomparedField } from "./vote-comparison.ts";
import { findBestSupportedVote } from "./why-no-leader.ts";

export type LossReason = Exclude<Criterion, "cut-off"> | NonNullable<Loss["how"]> | LossDetail;

/** Servers that lost for the same reason. */
export interface LossStatement extends Proven, Pick<Loss, "winner" | "latency" | "side"> {
  readonly sids: readonly number[];
  readonly reason: LossReason;
  /** The initial votes, as far as the trace shows them. */
  readonly own: readonly Vote[];
  /** A field in which the losers were higher, but that was not compared. */
  readonly ahead: "zxid" | "sid" | undefined;
  /** What made a late vote better than the winner's. */
  readonly better: "peerEpoch" | "zxid" | "sid" | undefined;
}

export function reasonOf({ criterion, how, detail }: Loss): LossReason {
  return detail ?? (criterion === "cut-off" ? (how ?? "unknown") : criterion);
}

export function toLossStatement(loss: Loss): LossStatement {
  const { sid, criterion, own, winner, comparison, latency, side, events } = loss;
  const reason = reasonOf(loss);
  const isMissed = criterion === "late" || reason === "uncounted";
  return {
    sids: [sid],
    reason,
    own: own ? [own] : [],
    winner,
    events,
    ...(latency && { latency }),
    ...(side && { side }),
    ahead: comparison && reason === comparison.rule ? findUncomparedField(comparison) : undefined,
    better: isMissed && own && winner ? findBetterField(own, winner) : undefined,
  };
}

export function groupLosses(losses: readonly Loss[]): LossStatement[] {
  const keyOf = ({ reason, ahead, better, latency, side }: LossStatement) =>
    [reason, ahead, better, latency, side?.sids].join(" ");
  return groupBy(losses.map(toLossStatement), keyOf).map((same) => ({
    ...same[0],
    sids: sortUnique(same.flatMap(({ sids }) => sids)),
    own: same.flatMap(({ own }) => own),
    events: sortUnique(same.flatMap(({ events }) => events)),
  }));
}

export function findBetterField(own: Vote, winner: Vote): LossStatement["better"] {
  const field = firstDifference(own, winner);
  // Writes from a later epoch came from the winner after the election, so they did not make the loser a better
  // candidate.
  const isFromLaterEpoch = field === "zxid" && epochOf(winner.zxid) < epochOf(own.zxid);
  return field === "equal" || isFromLaterEpoch || !isBetterVote(own, winner) ? undefined : field;
}

/** `silent` are the servers whose logs are missing. */
export function explainLosses(
  elections: ElectionTracker,
  answer: Answer,
  silent: readonly number[],
  timeline: Timeline,
): Loss[] {
  const leader = answer.kind === "none" ? undefined : answer.leader;
  const won = leader === undefined ? undefined : elections.electionOf(leader);
  // Use the members at the time of the election, including any that were removed later.
  const { servers } = won?.cluster ?? elections.header.cluster;
  const others = servers.filter(({ sid }) => sid !== leader);
  const losses = others.map((server): Loss => {
    const { sid } = server;
    const loss = won
      ? explainLossToLeader(server, won, isLookingAtEnd(server, elections), elections.header)
      : lossWithoutWinner(server, elections, answer);
    if (silent.includes(sid))
      return { sid, criterion: "unknown", own: null, winner: loss.winner, comparison: undefined, events: [] };
    // A server is recorded as DOWN until it first appears in the logs, although it may be running.
    const isUnknown = elections.isUnknownAt(sid, won?.decide.line ?? Number.POSITIVE_INFINITY);
    return isUnknown && loss.criterion === "down" ? { ...loss, criterion: "unknown" } : loss;
  });
  const moment =
    timeline.view.ofType("decide").findLast(({ line }) => line === won?.decide.line)?.index ?? timeline.end;
  const isSplit = answer.kind === "none" && losses.some(({ how }) => how === "partition");
  return losses
    .map((loss): Loss => {
      const detail = findDetail(loss, answer, moment, timeline);
      // The other side of a partition never saw the server's vote, so its content does not matter.
      const isCutOff = isSplit ? !disqualifying.includes(loss.criterion) : loss.how === "partition";
      const side = isCutOff && detail !== "leading" && findMinoritySide(loss.sid, moment, timeline);
      return side ? { ...loss, detail: "side", side } : { ...loss, ...(detail && { detail }) };
    })
    .sort((a, b) => a.sid - b.sid);
}

const disqualifying: readonly Criterion[] = ["member", "down", "observer", "weight"];

function findMinoritySide(sid: number, moment: number, { view }: Timeline): Loss["side"] {
  const { presence, reaches } = view.servers.of(sid, moment) ?? {};
  if (presence !== "up" || !reaches) return undefined;
  const support = supportOf(view.clusterAt(moment), reaches);
  return isQuorum(support) ? undefined : { sids: reaches, support };
}

/** `moment` is the index of the event that elected the leader, or else the end of the trace. */
function findDetail(
  { sid, criterion, how, own, detail }: Loss,
  answer: Answer,
  moment: number,
  timeline: Timeline,
): LossDetail | undefined {
  if (timeline.overlaps.some(({ sids, ended }) => !ended && sids.includes(sid))) return "leading";
  if (detail) return detail;
  const then = timeline.serverAt(sid, moment).kind;
  const { presence } = timeline.view.servers.of(sid, timeline.end) ?? {};
  const isBack = presence === "up" || presence === "paused";
  switch (criterion) {
    case "down":
      if (isBack) return "back";
      return presence === "off" && timeline.view.trace.header.source !== "log" ? "unstarted" : undefined;
    case "cut-off":
      if (then === "down") return isBack ? "back" : "down";
      return how === "away" ? findAwayDetail(then) : undefined;
    case "short":
      if (then === "paused") return "pause";
      return answer.kind === "none" && answer.best && isQuorum(answer.best.support) ? "looking" : undefined;
    case "unknown":
      return findUnknownDetail(timeline.stateAt(sid, timeline.end), own);
    default:
      return undefined;
  }
}

function findUnknownDetail(lastState: ReturnType<Timeline["stateAt"]>, own: Loss["own"]): LossDetail | undefined {
  if (lastState === "FOLLOWING") return "follower";
  return lastState === "LOOKING" && own ? "looking" : undefined;
}

function findAwayDetail(situation: ReturnType<Timeline["serverAt"]>["kind"]): LossDetail | undefined {
  if (situation === "silent") return situation;
  return situation === "leads" || situation === "elected" ? "led" : undefined;
}

function isLookingAtEnd({ sid }: TraceServer, { header, standings }: ElectionTracker): boolean {
  return header.source === "log" && standings.get(sid)?.state === "LOOKING";
}

type LossWithoutReason = Omit<Loss, "criterion">;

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

function explainLossToLeader(server: TraceServer, won: WonElection, isLookingAtLogEnd: boolean, header: Header): Loss {
  const { decide, standings, later, reach } = won;
  const { sid } = server;
  const { vote: winner, leader, supporters } = decide.event;
  const standing = standings.get(sid);
  const { decision, state } = standing ?? {};
  // A DOWN server has either crashed or never started.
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
  // The server supported the winner, but the trace does not show its vote for itself.
  if (!own && (supporters.includes(sid) || decision?.event.leader === leader))
    return { ...partialLoss, criterion: "unknown" };
  if (cut) return { ...partialLoss, criterion: "cut-off", how: cut.how, events: sortLines(...events, cut.line) };
  if (!initial || !own) return { ...partialLoss, criterion: "unknown" };
  return explainLateVote(partialLoss, initial, won, header);
}

/** The server's vote for itself, `initial`, was better than the winner's, and nothing cut the server off. */
function explainLateVote(
  partialLoss: LossWithoutReason,
  initial: NonNullable<VoteTracker["initial"]>,
  { decide, standings }: WonElection,
  { source, cluster }: Header,
): Loss {
  const { sid } = partialLoss;
  const { leader, t } = decide.event;
  const latency = linkLatency(cluster, sid, leader);
  const began = initial.event.t;
  const late = { ...partialLoss, criterion: "late", began, decided: t, ...(latency && { latency }) } as const;
  if (initial.line > decide.line) return late;
  if (latency) return { ...late, detail: "slow" };
  const { initial: leaderVote, changed } = standings.get(leader) ?? {};
  const leaderBegan = leaderVote?.event.t;
  // A vote for a server that is down waits in the sender's queue, so it cannot come too early.
  const wasUp = changed?.event.from !== "DOWN";
  // A leader that is now in a later election may have been LOOKING in the loser's.
  const isLeaderAhead = (leaderVote?.event.electionEpoch ?? 0) > initial.event.electionEpoch;
  const isEarly = wasUp && !isLeaderAhead && leaderBegan !== undefined && began + defaultLatency(cluster) < leaderBegan;
  if (isEarly) return { ...late, leaderBegan, detail: "early" };
  // Logs do not show sent votes, so this vote may have been lost rather than late.
  return { ...(source === "log" ? { ...partialLoss, criterion: "unknown" } : late), detail: "uncounted" };
}

function lostBy(own: Vote, winner: Vote): Criterion {
  const rule = firstDifference(own, winner);
  return rule === "equal" ? "unknown" : rule;
}

interface Cut {
  readonly how: NonNullable<Loss["how"]>;
  readonly line: number;
}

/** Despite a broken link, the vote may have been sent earlier, or passed on by a third server. */
function didVoteArrive(
  sid: number,
  { how, line }: Cut,
  voteLine: number,
  { leader, standings, reach }: Pick<WonElection, "standings" | "reach"> & { readonly leader: number },
): boolean {
  if (how === "loss" || voteLine < line) return true;
  // The server cast no vote in this election.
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

/** For a trace that ends without a leader, or does not show how the final leader was elected. */
function lossWithoutWinner(server: TraceServer, elections: ElectionTracker, answer: Answer): Loss {
  const { sid } = server;
  const standing = elections.standings.get(sid);
  const best = answer.kind === "none" ? findBestSupportedVote(elections) : null;
  // In real logs, a follower's last vote may be from an old election.
  const isVoting = standing?.state === "LOOKING" || elections.header.source !== "log";
  const own = (isVoting && standing?.own) || null;
  const winner = best?.vote ?? null;
  const lines = [...(own && standing?.initial ? [standing.initial.line] : []), ...(best ? [best.line] : [])];
  const partialLoss = { sid, own, winner, comparison: comparisonOf(own, winner), events: sortLines(...lines) };
  const logsShowLeader = elections.header.source === "log" && answer.kind !== "none";
  // A server that stopped after the last election did not lose because it was down.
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
  return explainLossToBestVote(partialLoss, winner, cut);
}

function explainLossToBestVote(partialLoss: LossWithoutReason, winner: Vote, cut: Cut | undefined): Loss {
  const { own, events } = partialLoss;
  // A partition or a cut link is reported in preference to a worse vote.
  if (own && !isBetterVote(own, winner) && cut?.how !== "partition" && cut?.how !== "link")
    return { ...partialLoss, criterion: lostBy(own, winner) };
  if (cut) return { ...partialLoss, criterion: "cut-off", how: cut.how, events: sortLines(...events, cut.line) };
  return { ...partialLoss, criterion: own ? "short" : "unknown" };
}

function explainLateJoin(standing: VoteTracker | undefined, leader: number): Loss | undefined {
  const { sid, own, initial, decision } = standing ?? {};
  if (sid === undefined || !own || !initial || decision?.event.via !== "joined") return undefined;
  if (decision.event.leader !== leader) return undefined;
  const { vote } = decision.event;
  const events = sortLines(initial.line, decision.line);
  const partialLoss = { sid, own, winner: vote, comparison: comparisonOf(own, vote), events };
  return { ...partialLoss, criterion: "late", began: initial.event.t };
}

/** Drops 0, which means "no line". */
function sortLines(...lines: number[]): number[] {
  return sortUnique(lines.filter((line) => line > 0));
}
