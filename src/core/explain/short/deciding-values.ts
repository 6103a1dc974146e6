/** A winner's epoch or zxid can rise without any write. This finds when it did, if that decided an election. */

import { sidsOf } from "../../lists.ts";
import type { DecidingValue } from "../../messages/election-table.en.ts";
import type { Timeline } from "../../timeline/timeline.ts";
import { firstDifference, hasHigherSid, isBetterVote } from "../../trace/cluster/compare-votes.ts";
import type { DecideEvent, EpochEvent, PhaseEvent, Vote } from "../../trace/format/events.ts";
import type { Occurrence } from "../../trace/leaderships.ts";
import { parseStep } from "../../trace/parse-step.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";
import { NetworkSplit } from "../../trace/trackers/network-split.ts";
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

  let zxid = decides("zxid") && isEpochStart(vote.zxid) ? findOrigin("zxid", decision, view) : undefined;
  const beatsHigherSid = beaten.some((own) => hasHigherSid(own, vote));
  if (zxid && beatsHigherSid && wouldWriteEqualizeVoters(decision, timeline))
    zxid = { ...zxid, isRemovedByWrite: true };
  // "The start of epoch 2" tells the epoch too.
  if (zxid?.epoch === vote.peerEpoch) return [zxid];
  const epoch = decides("peerEpoch") ? findOrigin("peerEpoch", decision, view) : undefined;
  return [epoch, zxid].filter((value) => value !== undefined);
}

/**
 * True if one write before the step of this election would have reached all who voted for the winner. That is certain
 * if the step is a failure, and they all followed a serving leader until then.
 */
function wouldWriteEqualizeVoters(decision: Occurrence<DecideEvent>, timeline: Timeline): boolean {
  const { view, terms } = timeline;
  const step = view.steps.findLast(({ from }) => from <= decision.index);
  if (!step) return false;
  const { fail, at, pause, partition, cut } = parseStep(step.step.action);
  // A crash point interrupts the previous step, so no write fits in between.
  if (!(fail ?? pause ?? partition ?? cut) || at !== undefined) return false;

  // An earlier winner in this step would begin another epoch after the write.
  const firstOfStep = terms.find((term) => term.decision && term.decision.index >= step.from);
  if (firstOfStep?.decision?.index !== decision.index) return false;

  // After a step with a time limit, or behind a broken link, a server can be FOLLOWING and get no writes.
  const earlier = view.steps.slice(0, step.number - 1).map((one) => one.step.action);
  if (earlier.at(-1)?.["for"] !== undefined) return false;
  if (!NetworkSplit.afterSteps(view.trace.header.cluster, earlier).isWhole) return false;

  const leader = sidsOf(view.trace.header.cluster.servers).find(
    (sid) => timeline.serverAt(sid, step.from).kind === "leads",
  );
  if (leader === undefined) return false;
  const reached = [leader, ...timeline.followersAt(leader, step.from)];
  return timeline.votersFor(decision).every((sid) => reached.includes(sid));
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
