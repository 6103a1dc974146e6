/** The first lines of an explanation: who leads and by what, and why the others do not. */

import { supportOf } from "../../../trace/cluster/quorum.ts";
import { firstDifference, isBetterVote } from "../../../trace/cluster/vote-order.ts";
import type { ServerState } from "../../../trace/format/events.ts";
import type { ServerStatus } from "../../../trace/trackers/server-status.ts";
import type { ZooKeeperView } from "../../../trace/view/zookeeper-view.ts";
import { epochOf, isEpochStart } from "../../../zxid.ts";
import type { Answer, Explanation, Loss } from "../../facts/explanation.ts";
import type { LossReason, ShortExplanationMessages, WinReason } from "../../locales/en/explain-short.ts";
import type { Chapter } from "../board/frames.ts";
import { type BoardNotation, formatBoardZxid } from "../common/notation.ts";

interface Context {
  readonly words: ShortExplanationMessages;
  readonly notation: BoardNotation;
}

export function describeShortAnswer(
  { answer }: Explanation,
  chapters: readonly Chapter[],
  view: ZooKeeperView,
  { words, notation }: Context,
): string[] {
  switch (answer.kind) {
    case "elected": {
      const { voters, from } = votersFor(answer, chapters);
      const cluster = view.clusterAt(from);
      const participants = cluster.servers.filter(({ role }) => role === "participant");
      const support = supportOf(cluster, voters);
      const all = voters.length > 2 && voters.length === participants.length && !support.guessed;
      // Of servers that no log names it is not known what they would have voted.
      const isAlone = answer.by === "only" && support.guessed;
      return [
        words.leads(answer.leader, voters, support, all),
        ...(answer.by === null || isAlone ? [] : [words.best(bestOf(answer, answer.by, notation))]),
      ];
    }
    case "reported":
      return [words.returned(answer.leader)];
    case "in-office":
      return [words.wasLeader(answer.leader, answer.ofLog === true)];
    case "unseen":
      return [answer.tookOver ? words.tookOver(answer.leader) : words.unseen(answer.leader)];
    case "none":
      return view.trace.result ? noneTexts(answer, words, view) : [words.nobodyAtCut];
  }
}

type Elected = Extract<Answer, { kind: "elected" }>;

/**
 * Everybody who voted so in the end: some are heard when the quorum is complete already, and no longer counted. `from`: where
 * the election begins among the events.
 */
function votersFor({ leader, vote, supporters }: Elected, chapters: readonly Chapter[]) {
  const frames = chapters.flatMap((chapter) => chapter.frames);
  const elected = frames.findLastIndex(({ cause }) => cause.kind === "elected" && cause.leader === leader);
  const last = frames.slice(0, elected).findLast(({ counts }) => counts.length > 0);
  const voters = [...(last?.holdings ?? [])].flatMap(([sid, holding]) => {
    return holding.kind === "vote" && holding.vote.leader === leader && holding.vote.zxid === vote.zxid ? [sid] : [];
  });
  return { voters: voters.length >= supporters.length ? voters : [...supporters], from: last?.election?.from ?? 0 };
}

function bestOf({ field, vote }: Elected, by: NonNullable<Elected["by"]>, notation: BoardNotation): WinReason {
  const isWrite = !isEpochStart(vote.zxid);
  switch (by) {
    case "peerEpoch":
      return { by, epoch: vote.peerEpoch };
    case "zxid":
      return { by, zxid: formatBoardZxid(vote.zxid, notation), isWrite };
    case "only":
      return { by };
    case "sid":
      return {
        by,
        zxid: vote.zxid === 0n ? undefined : formatBoardZxid(vote.zxid, notation),
        isWrite,
        among: field.highestZxid,
        all: field.highestZxid.length === field.sids.length,
      };
  }
}

/** Real servers with a quorum of votes decide within finalizeWait, which is 200 ms, unless better votes keep coming. */
const decidedMs = 2000;

function noneTexts(
  answer: Extract<Answer, { kind: "none" }>,
  words: ShortExplanationMessages,
  view: ZooKeeperView,
): string[] {
  const { support, best, open } = answer;
  const isAgreed = best !== null && !best.support.guessed && best.support.have >= best.support.need;
  if (open && !isAgreed) return [words.open];
  if (support.guessed) return [words.nobodyYet];
  if (support.have < support.need) return [words.nobody(support), words.whyMajority];
  if (best && best.support.have < best.support.need) return [words.nobodySplit(best.support), words.whyMajority];
  const { header, result } = view.trace;
  if (!best || best.vote.leader === null || header.source !== "log") return [words.nobodyYet];
  const decided = view.ofType("decide").at(-1)?.index ?? 0;
  const agreed = view
    .ofType("tally", { from: decided, to: view.trace.events.length })
    .map(({ event }) => event)
    .find(({ quorum, vote }) => quorum && vote.leader === best.vote.leader);
  const isLong = agreed !== undefined && (result?.t ?? agreed.t) - agreed.t > decidedMs;
  return [words.undecided(best.vote.leader, best.support, isLong)];
}

/** Into the events: where the leader was elected, or, where nobody was, the end. */
export function findDecisionIndex(answer: Answer, view: ZooKeeperView): number {
  const end = view.trace.events.length;
  if (answer.kind !== "elected") return end;
  const decisions = view.ofType("decide").map(({ event, index }) => ({ ...event, index }));
  return decisions.find(({ leader, t }) => leader === answer.leader && t === answer.t)?.index ?? end;
}

/**
 * Why one server did not win, with the numbers of both votes.
 *
 * @param at into the events: what it was then counts before any number
 */
export function toLossReason(loss: Loss, view: ZooKeeperView, at: number, notation: BoardNotation): LossReason {
  const { sid, own, winner, comparison } = loss;
  const then = view.servers.of(sid, at);
  const isGone = then?.presence === "failed" && loss.criterion === "cut-off";
  const criterion = isGone ? "down" : loss.criterion;
  const last = view.servers.of(sid, view.trace.events.length);
  const isBack = criterion === "down" && last?.presence === "up";
  const unseen = criterion === "unknown" ? shownAs(last?.state, own) : undefined;
  const better = criterion === "late" && own && winner && isBetterVote(own, winner) ? betterBy(own, winner) : undefined;
  const numbers = own && winner ? numbersOf(better ?? criterion, own, winner, notation) : [];
  const ahead = comparison && aheadIn(criterion, comparison);
  return {
    criterion: isBack ? "follows" : (unseen ?? (criterion === "cut-off" ? hiddenBy(loss, then) : criterion)),
    own: numbers[0],
    winner: numbers[1],
    isWrite: !winner || !isEpochStart(winner.zxid),
    ahead,
    better,
    latency: loss.latency,
    isEarly: loss.leaderBegan !== undefined,
  };
}

/** Why nobody heard it. */
function hiddenBy({ how }: Loss, then: ServerStatus | undefined): LossReason["criterion"] {
  if (how !== "away") return how ?? "unknown";
  return then?.isUnheard ? "silent" : then?.state === "LEADING" ? "led" : how;
}

type Votes = NonNullable<Loss["own"]>;

/** What the trace does show of a server of which it does not show why it lost. */
function shownAs(state: ServerState | undefined, own: Loss["own"]): "follower" | "looking" | undefined {
  if (state === "FOLLOWING") return "follower";
  return state === "LOOKING" && own ? "looking" : undefined;
}

function betterBy(own: Votes, winner: Votes): LossReason["better"] {
  const rule = firstDifference(own, winner);
  // The leader's vote is as old as its election: what its follower has written since came from it.
  const isSince = rule === "zxid" && epochOf(winner.zxid) < epochOf(own.zxid);
  return rule === "equal" || isSince ? undefined : rule;
}

function numbersOf(criterion: Loss["criterion"], own: Votes, winner: Votes, notation: BoardNotation): string[] {
  if (criterion === "peerEpoch") return [String(own.peerEpoch), String(winner.peerEpoch)];
  if (criterion === "zxid") return [formatBoardZxid(own.zxid, notation), formatBoardZxid(winner.zxid, notation)];
  return [String(own.leader), String(winner.leader)];
}

function aheadIn(
  criterion: Loss["criterion"],
  { zxid, sid }: NonNullable<Loss["comparison"]>,
): "zxid" | "sid" | undefined {
  if (criterion === "peerEpoch" && zxid[0] > zxid[1]) return "zxid";
  return (criterion === "peerEpoch" || criterion === "zxid") && sid[0] > sid[1] ? "sid" : undefined;
}
