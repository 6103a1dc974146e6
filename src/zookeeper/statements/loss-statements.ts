/** "Why not the others": for each group of servers, the first thing that kept them from winning. */

import { isQuorum, type Support, supportOf } from "../../trace/cluster/quorum.ts";
import { sidsOf, sortUnique } from "../../trace/cluster/sids.ts";
import { firstDifference, isBetterVote } from "../../trace/cluster/vote-order.ts";
import type { Vote } from "../../trace/format/events.ts";
import { groupBy } from "../../trace/view/group-by.ts";
import { epochOf } from "../../zxid.ts";
import type { Criterion, Explanation, Loss, Proven } from "../facts/explanation.ts";
import type { Timeline } from "../timeline/timeline.ts";
import { findWinningDecision } from "./answer-statements.ts";

export interface LossReason {
  readonly criterion:
    | Exclude<Criterion, "cut-off">
    | NonNullable<Loss["how"]>
    /** It was down during the election, and is running at the end. */
    | "back"
    /** The network is split, and its side has no quorum. */
    | "side"
    /** In a log, the other servers heard nothing from it. */
    | "silent"
    /** It was LEADING itself. */
    | "led"
    /** It is LEADING at the end, at the same time as the winner. */
    | "leading"
    /** It is FOLLOWING at the end, and the trace does not show its vote. */
    | "follower"
    /** It is still LOOKING at the end. */
    | "looking";
  /** A field in which its vote was higher, but which is compared after the field that decided. */
  readonly ahead: "zxid" | "sid" | undefined;
  /** With `late`: the field by which its vote was better than the winner's. */
  readonly better: "peerEpoch" | "zxid" | "sid" | undefined;
  /** With `late`: how long its vote took, in ms, if its link has its own latency. */
  readonly latency: Loss["latency"] | undefined;
  /** With `late`: it voted before the winner became LOOKING. */
  readonly isEarly: boolean;
  /** With `side`: the votes on its side. */
  readonly side: Support | undefined;
}

export interface LossStatement extends LossReason, Proven {
  readonly sids: readonly number[];
  /** Their first votes, where the trace shows them. */
  readonly own: readonly Vote[];
  readonly winner: Vote | null;
}

/** With these reasons a server could not have won on any side of the network. */
const unable: ReadonlySet<LossReason["criterion"]> = new Set(["observer", "member", "weight", "down"]);

export function describeLosses(
  { answer, others }: Pick<Explanation, "answer" | "others">,
  timeline: Timeline,
): LossStatement[] {
  const { view } = timeline;
  const moment = findWinningDecision(answer, timeline)?.index ?? timeline.end;
  const isAgreed = answer.kind === "none" && answer.best !== null && isQuorum(answer.best.support);
  const isSplit = answer.kind === "none" && others.some(({ how }) => how === "partition");
  const losses = others.map((loss) => {
    let reason = findLossReason(loss, moment, timeline);
    const { presence, reaches } = view.servers.of(loss.sid, moment) ?? {};
    const side = isSplit && presence === "up" && reaches ? supportOf(view.clusterAt(moment), reaches) : undefined;
    // Votes on different sides were never compared.
    const isCutOff = side !== undefined && !isQuorum(side) && !unable.has(reason.criterion);
    if (isCutOff) reason = { ...reason, criterion: "side", side, ahead: undefined };
    else if (isAgreed && reason.criterion === "short") reason = { ...reason, criterion: "looking" };
    return { ...loss, reason, key: `${JSON.stringify(reason)} ${isCutOff ? reaches : ""}` };
  });
  return groupBy(losses, ({ key }) => key).map((same) => ({
    ...same[0].reason,
    sids: sidsOf(same),
    own: same.flatMap(({ own }) => own ?? []),
    winner: same[0].winner,
    events: sortUnique(same.flatMap(({ events }) => events)),
  }));
}

/** @param moment when the leader was elected. What a server was doing then counts before its vote. */
function findLossReason(loss: Loss, moment: number, timeline: Timeline): LossReason {
  const { criterion, own, winner, comparison, latency } = loss;
  return {
    criterion: findCriterion(loss, moment, timeline),
    ahead: comparison && findFieldAhead(criterion, comparison),
    better: criterion === "late" && own && winner ? findBetterField(own, winner) : undefined,
    latency,
    isEarly: loss.leaderBegan !== undefined,
    side: undefined,
  };
}

function findCriterion(
  { sid, criterion, how, own }: Loss,
  moment: number,
  timeline: Timeline,
): LossReason["criterion"] {
  const then = timeline.serverAt(sid, moment).kind;
  const last = timeline.stateAt(sid, timeline.end);
  if (timeline.overlaps.some(({ sids, ended }) => !ended && sids.includes(sid))) return "leading";
  if (criterion === "unknown") {
    if (last === "FOLLOWING") return "follower";
    return last === "LOOKING" && own ? "looking" : criterion;
  }
  if (criterion === "down" || (criterion === "cut-off" && then === "down")) {
    return timeline.view.servers.of(sid, timeline.end)?.presence === "up" ? "back" : "down";
  }
  if (criterion !== "cut-off") return criterion;
  if (how !== "away") return how ?? "unknown";
  if (then === "silent") return then;
  return then === "leads" || then === "elected" ? "led" : how;
}

function findBetterField(own: Vote, winner: Vote): LossReason["better"] {
  const field = firstDifference(own, winner);
  // The leader's vote is as old as its election. Anything that its follower has written since came from the leader.
  const isSince = field === "zxid" && epochOf(winner.zxid) < epochOf(own.zxid);
  return field === "equal" || isSince || !isBetterVote(own, winner) ? undefined : field;
}

function findFieldAhead(criterion: Criterion, { zxid, sid }: NonNullable<Loss["comparison"]>): LossReason["ahead"] {
  if (criterion === "peerEpoch" && zxid[0] > zxid[1]) return "zxid";
  return (criterion === "peerEpoch" || criterion === "zxid") && sid[0] > sid[1] ? "sid" : undefined;
}
