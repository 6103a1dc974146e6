import { firstDifference, isBetterVote } from "../../../trace/cluster/compare-votes.ts";
import { isQuorum, type Support, supportOf } from "../../../trace/cluster/quorum.ts";
import type { Vote } from "../../../trace/format/events.ts";
import { groupBy, sidsOf, sortUnique } from "../../../trace/lists.ts";
import { epochOf } from "../../../zxid.ts";
import type { Timeline } from "../../timeline/timeline.ts";
import type { Criterion, Explanation, Loss, Proven } from "../explanation.ts";
import { findWinningDecision } from "./who-leads.ts";

export interface LossReason {
  readonly criterion:
    | Exclude<Criterion, "cut-off">
    | NonNullable<Loss["how"]>
    /** Down during the election, but running again at the end. */
    | "back"
    /** On a side of a partition that has no quorum. */
    | "side"
    /** According to the logs, the other servers heard nothing from it. */
    | "silent"
    /** Took no part, because it still considered itself the leader. */
    | "led"
    /** One of several that are LEADING at the end. */
    | "leading"
    /** FOLLOWING at the end, but the trace does not show how it voted. */
    | "follower"
    /** Still LOOKING at the end. */
    | "looking";
  /** A field in which the loser was higher, but that was not compared. */
  readonly ahead: "zxid" | "sid" | undefined;
  /** What made a late vote better than the winner's. */
  readonly better: "peerEpoch" | "zxid" | "sid" | undefined;
  /** Of the link to the leader. Set only for a late vote, if the scenario gives that link its own latency. */
  readonly latency: Loss["latency"] | undefined;
  /** True if the winner missed the vote because it was not LOOKING yet. */
  readonly isEarly: boolean;
  /** The voters on the server's side of a partition. Set only if they are no quorum. */
  readonly side: Support | undefined;
}

export interface LossStatement extends LossReason, Proven {
  readonly sids: readonly number[];
  /** The initial votes, as far as the trace shows them. */
  readonly own: readonly Vote[];
  readonly winner: Vote | null;
}

/** These reasons are reported even if a partition also cut the server off. */
const cannotWinAnyway: ReadonlySet<LossReason["criterion"]> = new Set(["observer", "member", "weight", "down"]);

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
    // The other side of the partition never saw this server's vote.
    const isCutOff = side !== undefined && !isQuorum(side) && !cannotWinAnyway.has(reason.criterion);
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

/** `moment` is the index of the event that elected the leader, or else the end of the trace. */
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
  // Writes from a later epoch came from the winner after the election, so they did not make the loser a better
  // candidate.
  const isFromLaterEpoch = field === "zxid" && epochOf(winner.zxid) < epochOf(own.zxid);
  return field === "equal" || isFromLaterEpoch || !isBetterVote(own, winner) ? undefined : field;
}

function findFieldAhead(criterion: Criterion, { zxid, sid }: NonNullable<Loss["comparison"]>): LossReason["ahead"] {
  if (criterion === "peerEpoch" && zxid[0] > zxid[1]) return "zxid";
  return (criterion === "peerEpoch" || criterion === "zxid") && sid[0] > sid[1] ? "sid" : undefined;
}
