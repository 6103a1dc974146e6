/** Whether a leader accepts and commits the writes of a step. `writes.ts` tells what later leaders do with them. */

import type { Timeline } from "../../timeline/timeline.ts";
import type { CommitEvent } from "../../trace/format/events.ts";
import { parseStep } from "../../trace/parse-step.ts";
import type { ZooKeeperSegment } from "../../trace/trace-view.ts";
import { isRefusedWrite } from "../../writes/refusals.ts";
import type { Refusal, StepClaim } from "./statements.ts";

/** `leader` gets the writes, unless the step names another server. */
export function findRefusal(
  step: ZooKeeperSegment,
  leader: number | undefined,
  timeline: Timeline,
): Refusal | undefined {
  const { view } = timeline;
  const { write } = parseStep(step.step?.action);
  if (!write) return undefined;
  const proposed = view.ofType("propose", step)[0]?.event.count ?? 0;
  const isOutOfZxids = view.ofType("state", step).some(({ event }) => event.reason === "zxid-rollover");
  if (isOutOfZxids) return { count: write.count - proposed, why: "no-zxids" };
  if (!isRefusedWrite(step, view)) return undefined;
  return { count: write.count, why: findWhyRefused(write.via ?? leader, step.from, timeline) };
}

function findWhyRefused(receiver: number | undefined, moment: number, timeline: Timeline): Refusal["why"] {
  if (receiver === undefined) return "no-working-leader";
  const { kind } = timeline.serverAt(receiver, moment);
  if (kind === "paused") return "paused";
  if (kind === "elected") return "not-serving";
  const state = timeline.stateAt(receiver, moment);
  if (state === "DOWN") return "down";
  return state === "LOOKING" ? "looking" : "no-working-leader";
}

export function describeCommit(
  { sid, count, zxid }: CommitEvent,
  step: ZooKeeperSegment,
  { view }: Timeline,
): StepClaim {
  const proposal = view.ofType("propose", step)[0]?.event;
  const sent = parseStep(step.step?.action).write?.count;
  const isWholeStep = proposal?.sid === sid && proposal.zxid === zxid && proposal.count === count && count === sent;
  return { kind: "commits", leader: sid, ranges: [[zxid - BigInt(count) + 1n, zxid]], isWholeStep };
}
