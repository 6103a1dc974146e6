import { parseStep } from "../trace/parse-step.ts";
import type { ZooKeeperSegment, ZooKeeperView } from "../trace/trace-view.ts";

/** A refusal has no event of its own: no leader proposes the step's writes. */
export function isRefusedWrite(segment: ZooKeeperSegment, view: ZooKeeperView): boolean {
  const { events, result } = view.trace;
  if (!parseStep(segment.step?.action).write) return false;
  // A truncated trace may end just before the proposal.
  const isComplete = segment.settled !== undefined || segment.to < events.length || result !== undefined;
  return isComplete && view.ofType("propose", segment).length === 0;
}
