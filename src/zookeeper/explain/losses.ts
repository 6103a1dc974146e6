import { linkLatency } from "../../trace/cluster/links.ts";
import { firstDifference, isBetterVote } from "../../trace/cluster/vote-order.ts";
import type { Header, TraceServer, Vote } from "../../trace/format/events.ts";
import type { Answer, Criterion, Loss } from "../facts/explanation.ts";
import type { ElectionTracker, NetworkReach, WonElection } from "../timeline/election-tracker.ts";
import { ownVote, type VoteTracker } from "../timeline/vote-tracker.ts";
import { findBestSupportedVote } from "./answer.ts";
import { comparisonOf } from "./trackers/vote-comparison.ts";

/** For every configured server but the leader, the first criterion on which it lost. */
export function explainLosses(ledger: ElectionTracker, answer: Answer): Loss[] {
  const leader = answer.kind === "none" ? undefined : answer.leader;
  const won = leader === undefined ? undefined : ledger.electionOf(leader);
  // Whoever was removed since was a member then.
  const { servers } = won?.cluster ?? ledger.header.cluster;
  const others = servers.filter(({ sid }) => sid !== leader);
  return others
    .map((server) =>
      won ? lossTo(server, won, isBack(server, ledger), ledger.header) : lossWithoutWinner(server, ledger, answer),
    )
    .map((loss): Loss => {
      // A server that the logs do not show yet is listed as DOWN, but it may have been running.
      const isUnknown = ledger.isUnknownAt(loss.sid, won?.decide.line ?? Number.POSITIVE_INFINITY);
      return isUnknown && loss.criterion === "down" ? { ...loss, criterion: "unknown" } : loss;
    })
    .sort((a, b) => a.sid - b.sid);
}

/** Whether a server of a log looks for a leader in the end: whoever asks why it does not lead sees it up. */
function isBack({ sid }: TraceServer, { header, standings }: ElectionTracker): boolean {
  return header.source === "log" && standings.get(sid)?.state === "LOOKING";
}

/** A loss without its criterion: whose vote is held against which. */
type Against = Omit<Loss, "criterion">;

/** What is the same for all: a server that was down or may not win has lost by that, whatever its vote. */
function unfit(
  { role, weight, member }: TraceServer,
  standing: VoteTracker | undefined,
  isDown: boolean,
  against: Against,
) {
  if (member === false) return { ...against, criterion: "member", events: [] } as const;
  if (isDown)
    return { ...against, criterion: "down", events: standing?.changed ? [standing.changed.line] : [] } as const;
  if (role === "observer") return { ...against, criterion: "observer", events: [] } as const;
  return weight === 0 ? ({ ...against, criterion: "weight", events: [] } as const) : undefined;
}

/** Against the vote that was elected: by its numbers, or because it was not heard in time. */
function lossTo(
  server: TraceServer,
  { decide, standings, later, reach }: WonElection,
  isBack: boolean,
  { cluster }: Header,
): Loss {
  const { sid } = server;
  const { vote: winner, leader, supporters, t } = decide.event;
  const standing = standings.get(sid);
  const { decision, state } = standing ?? {};
  // Who had crashed by then was down, whatever it votes later; who started only afterwards came late.
  const crashed = state === "DOWN" && standing?.changed !== undefined && !(isBack && later.has(sid));
  // A vote of a search that ended in another election never stood against the winner's.
  const { electionEpoch } = decide.event;
  const last = (decision ?? standing?.vote)?.event;
  const isOfIt = decision?.event.leader === leader || last?.electionEpoch === electionEpoch;
  const cast = state === "LOOKING" || isOfIt ? standing?.initial : undefined;
  const initial = crashed ? undefined : (cast ?? later.get(sid));
  const own = ownVote(initial);
  const events = ascending(decide.line, ...(initial ? [initial.line] : []));
  const against = { sid, own, winner, comparison: comparisonOf(own, winner), events };
  const unable = unfit(server, standing, state === "DOWN" && !initial, against);
  if (unable) return unable;
  const cut = standing && cutOff(standing, leader, supporters, reach);
  const isCompared =
    !cut || supporters.includes(sid) || wasHeard(sid, cut, initial?.line ?? 0, { leader, standings, reach });
  if (own && !isBetterVote(own, winner) && isCompared) return { ...against, criterion: lostBy(own, winner) };
  // Who voted for the winner, or follows it, was heard, also where the trace does not show what it voted before.
  if (!own && (supporters.includes(sid) || decision?.event.leader === leader))
    return { ...against, criterion: "unknown" };
  if (cut) return { ...against, criterion: "cut-off", how: cut.how, events: ascending(...events, cut.line) };
  if (!initial || !own) return { ...against, criterion: "unknown" };
  const latency = linkLatency(cluster, sid, leader);
  const began = initial.event.t;
  const leaderBegan = standings.get(leader)?.initial?.event.t;
  const isEarly = !latency && leaderBegan !== undefined && began < leaderBegan;
  return {
    ...against,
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
  /** Where the trace says so. */
  readonly line: number;
}

/**
 * Whether a vote was held against others all the same: it was cast before its server was cut off, or reached somebody whom
 * the leader hears.
 */
function wasHeard(
  sid: number,
  { how, line }: Cut,
  cast: number,
  { leader, standings, reach }: Pick<WonElection, "standings" | "reach"> & { readonly leader: number },
): boolean {
  if (how === "loss" || cast < line) return true;
  // Who followed another leader then, or led itself, votes only since.
  if (how === "pause" || how === "away") return false;
  return [...standings.values()].some((other) => {
    const isUp = other.state !== "DOWN" && !reach.paused.has(other.sid);
    return isUp && other.sid !== sid && hears(other.sid, sid, reach) && hears(leader, other.sid, reach);
  });
}

function hears(to: number, from: number, { groups, links }: NetworkReach): boolean {
  return isOnOneSide(groups, from, to) && !links.isCut(from, to);
}

function isOnOneSide(groups: NetworkReach["groups"], a: number, b: number): boolean {
  return a === b || !groups || groups.some((group) => group.includes(a) && group.includes(b));
}

/** How a server that was up was kept from being heard by the leader; undefined when it was not. */
function cutOff(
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

/** Nobody was elected in this trace, or nobody leads in the end. */
function lossWithoutWinner(server: TraceServer, ledger: ElectionTracker, answer: Answer): Loss {
  const { sid } = server;
  const standing = ledger.standings.get(sid);
  const best = answer.kind === "none" ? findBestSupportedVote(ledger) : null;
  // In a log, who follows a leader still, though there is none, has not voted since it found that one.
  const isVoting = standing?.state === "LOOKING" || ledger.header.source !== "log";
  const own = (isVoting && standing?.own) || null;
  const winner = best?.vote ?? null;
  const lines = [...(own && standing?.initial ? [standing.initial.line] : []), ...(best ? [best.line] : [])];
  const against = { sid, own, winner, comparison: comparisonOf(own, winner), events: ascending(...lines) };
  const isLed = ledger.header.source === "log" && answer.kind !== "none";
  // A log's part may end with what comes after the last server has found that leader.
  const hasGone = isLed && (standing?.changed?.line ?? 0) > ledger.lastDecision && ledger.lastDecision > 0;
  const unable = unfit(server, standing, standing?.state === "DOWN" && !hasGone, against);
  if (unable) return unable;
  const joined = isLed ? joinedLate(standing, answer.leader) : undefined;
  if (joined) return joined;
  const tookOver = answer.kind === "unseen" && answer.tookOver && standing?.state !== "LOOKING";
  if (answer.kind === "in-office" || tookOver) return { ...against, criterion: "no-election" };
  if (answer.kind !== "none") return { ...against, criterion: "unknown" };
  if (!winner || own?.leader === winner.leader) return { ...against, criterion: "short" };
  const cut = standing && cutOff(standing, winner.leader ?? sid, best?.supporters ?? [], ledger.reach);
  // Across a split network nothing was compared.
  if (own && !isBetterVote(own, winner) && cut?.how !== "partition" && cut?.how !== "link")
    return { ...against, criterion: lostBy(own, winner) };
  if (cut) return { ...against, criterion: "cut-off", how: cut.how, events: ascending(...lines, cut.line) };
  return { ...against, criterion: own ? "short" : "unknown" };
}

/** A server that looked, and found a leader whose election no log has: its vote against the one that is reported to it. */
function joinedLate(standing: VoteTracker | undefined, leader: number): Loss | undefined {
  const { sid, own, initial, decision } = standing ?? {};
  if (sid === undefined || !own || !initial || decision?.event.via !== "joined") return undefined;
  if (decision.event.leader !== leader) return undefined;
  const { vote } = decision.event;
  const events = ascending(initial.line, decision.line);
  const against = { sid, own, winner: vote, comparison: comparisonOf(own, vote), events };
  return { ...against, criterion: "late", began: initial.event.t };
}

/** Lines in order; 0 stands for none. */
function ascending(...lines: number[]): number[] {
  return [...new Set(lines)].filter((line) => line > 0).sort((a, b) => a - b);
}
