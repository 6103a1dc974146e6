/** Why a server did not win the election, as shown in the short explanation's "Why not the others" list. */

import { firstDifference, isBetterVote } from "../../../trace/cluster/compare-votes.ts";
import { isQuorum, type Support, supportOf } from "../../../trace/cluster/quorum.ts";
import { sidsOf, sortUnique } from "../../../trace/cluster/sort-server-ids.ts";
import type { Vote } from "../../../trace/format/events.ts";
import { groupBy } from "../../../trace/query/group-by.ts";
import { epochOf } from "../../../zxid.ts";
import type { Timeline } from "../../timeline/timeline.ts";
import type { Criterion, Explanation, Loss, Proven } from "../explanation.ts";
import { findWinningDecision } from "./who-leads.ts";

export interface LossReason {
  readonly criterion:
    | Exclude<Criterion, "cut-off">
    | NonNullable<Loss["how"]>
    /** The server lost because it was down during the election. It is running again at the end. */
    | "back"
    /** The server lost because the network is partitioned and its side has no quorum. */
    | "side"
    /** The server lost because, according to the logs, the other servers heard nothing from it. */
    | "silent"
    /** The server took no part in the election because it still considered itself the leader. */
    | "led"
    /** The server is one of several that are LEADING when the trace ends. */
    | "leading"
    /** The server is FOLLOWING at the end, but the trace does not show how it voted. */
    | "follower"
    /** The server is still LOOKING at the end of the trace. */
    | "looking";
  /**
   * A losing server can have a higher zxid or sid than the winner. This says which: for example, "sid" if the server
   * had a higher sid but lost on zxid.
   */
  readonly ahead: "zxid" | "sid" | undefined;
  /**
   * A server with the better vote can lose because its vote arrives too late. In that case, this names what made its
   * vote better, such as "zxid".
   */
  readonly better: "peerEpoch" | "zxid" | "sid" | undefined;
  /**
   * The latency between the losing server and the leader, in ms. Set only if the server's vote arrived too late, and
   * the scenario gives this link its own latency.
   */
  readonly latency: Loss["latency"] | undefined;
  /** True if the winner missed this server's vote, because the winner was not LOOKING yet when the vote was sent. */
  readonly isEarly: boolean;
  /**
   * The number of voters on the server's side of a partition, and the number needed. Set only if that side has no
   * quorum.
   */
  readonly side: Support | undefined;
}

export interface LossStatement extends LossReason, Proven {
  readonly sids: readonly number[];
  /** The initial votes of the losing servers, as far as the trace shows them. */
  readonly own: readonly Vote[];
  readonly winner: Vote | null;
}

/** If a server lost for one of these reasons, report that reason even if the server was also cut off by a partition. */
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
    // A network partition may have left this server on a side without a quorum. Give that as the reason why it lost,
    // because the other side never saw its vote.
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

/**
 * Works out why a server lost the election.
 *
 * @param moment the index of the trace event in which the leader was elected, or the end of the trace if there is no
 *   such event
 */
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
  // If the loser's zxid is from a later epoch than the winner's, the loser got those writes from the winner after the
  // election. So they do not show that the loser was the better candidate.
  const isFromLaterEpoch = field === "zxid" && epochOf(winner.zxid) < epochOf(own.zxid);
  return field === "equal" || isFromLaterEpoch || !isBetterVote(own, winner) ? undefined : field;
}

function findFieldAhead(criterion: Criterion, { zxid, sid }: NonNullable<Loss["comparison"]>): LossReason["ahead"] {
  if (criterion === "peerEpoch" && zxid[0] > zxid[1]) return "zxid";
  return (criterion === "peerEpoch" || criterion === "zxid") && sid[0] > sid[1] ? "sid" : undefined;
}
