/** A winner's epoch or zxid can rise without any write. This finds when it did, if that decided an election. */

import { sidsOf } from "../../lists.ts";
import type { DecidingValue } from "../../messages/election-table.en.ts";
import type { Timeline } from "../../timeline/timeline.ts";
import { firstDifference, isBetterVote } from "../../trace/cluster/compare-votes.ts";
import type { DecideEvent, EpochEvent, PhaseEvent, Vote } from "../../trace/format/events.ts";
import type { Occurrence } from "../../trace/leaderships.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";
import { ownVoteAt } from "../../writes/own-votes.ts";
import { epochOf, isEpochStart } from "../../zxid.ts";
import { canWin } from "../why-leader-won.ts";
import { stepAt } from "./statements.ts";

/**
 * The values by which the winner beat one of its voters, unless the scenario gives them or a write made them. Real logs
 * have none, because they need not show how a server got its values.
 */
export function findDecidingValues(decision: Occurrence<DecideEvent>, timeline: Timeline): DecidingValue[] {
  const { view } = timeline;
  const { vote, via } = decision.event;
  if (view.trace.header.source === "log" || via !== "quorum") return [];

  const electable = new Set(sidsOf(view.trace.header.cluster.servers.filter(canWin)));
  const rivals = timeline.votersFor(decision).filter((sid) => electable.has(sid));
  const beaten = rivals.map((sid) => ownVoteAt(view, sid, decision.index)).filter((own) => isBetterVote(vote, own));
  const decides = (field: DecidingValue["field"]) => beaten.some((own) => firstDifference(vote, own) === field);

  const zxid = decides("zxid") && isEpochStart(vote.zxid) ? findOrigin("zxid", decision, view) : undefined;
  // "The start of epoch 2" tells the epoch too.
  if (zxid?.epoch === vote.peerEpoch) return [zxid];
  const epoch = decides("peerEpoch") ? findOrigin("peerEpoch", decision, view) : undefined;
  return [epoch, zxid].filter((value) => value !== undefined);
}

/** By step. If a step elects several leaders, the last one counts. */
export function findDecidingValuesOfSteps(timeline: Timeline): Map<number, DecidingValue[]> {
  const { view, terms } = timeline;
  const decisions = terms.flatMap(({ decision }) => (decision?.event.via === "quorum" ? [decision] : []));
  const lastOfStep = new Map(decisions.map((decision) => [stepAt(view, decision.index), decision]));
  return new Map([...lastOfStep].map(([step, decision]) => [step, findDecidingValues(decision, timeline)]));
}

/** Undefined if the scenario gives the value. A crash can bring back an older zxid, but is not where it came from. */
export function findOrigin(
  field: DecidingValue["field"],
  { event: { leader: sid, vote }, index: end }: Occurrence<DecideEvent>,
  view: ZooKeeperView,
): DecidingValue | undefined {
  const hasValue = (own: Vote) => own[field] === vote[field];
  const givesValue = ({ event, index }: Occurrence<EpochEvent | PhaseEvent>) =>
    event.sid === sid && !hasValue(ownVoteAt(view, sid, index)) && hasValue(ownVoteAt(view, sid, index + 1));
  const before = { from: 0, to: end };
  const changes = [
    view.ofType("epoch", before).findLast(givesValue),
    view.ofType("phase", before).findLast(givesValue),
  ].filter((change) => change !== undefined);
  const [last] = changes.sort((a, b) => b.index - a.index);
  if (!last) return undefined;

  const { event, index } = last;
  return {
    field,
    sid,
    epoch: field === "zxid" ? epochOf(vote.zxid) : vote.peerEpoch,
    leader: event.type === "epoch" ? event.leader : event.detail.leader,
    step: view.steps.length > 1 ? stepAt(view, index) : undefined,
  };
}
