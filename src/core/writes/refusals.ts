import type { StepEvent } from "../trace/format/events.ts";
import { parseStep } from "../trace/parse-step.ts";
import type { ZooKeeperSegment, ZooKeeperView } from "../trace/trace-view.ts";

interface StepEvidence {
  readonly hasProposal: boolean;
  /** A truncated trace may end just before the proposal. */
  readonly isComplete: boolean;
}

/** A refusal has no event of its own: no leader proposes the step's writes. */
export function showsRefusal(step: StepEvent | undefined, { hasProposal, isComplete }: StepEvidence): boolean {
  return parseStep(step?.action).write !== undefined && isComplete && !hasProposal;
}

export function isRefusedWrite(segment: ZooKeeperSegment, view: ZooKeeperView): boolean {
  const { events, result } = view.trace;
  return showsRefusal(segment.step, {
    hasProposal: view.ofType("propose", segment).length > 0,
    isComplete: segment.settled !== undefined || segment.to < events.length || result !== undefined,
  });
}
