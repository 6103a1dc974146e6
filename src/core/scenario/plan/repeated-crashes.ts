/** If a table marks S3 as down and the user adds `--fail 3`, that is one crash, and the step says when it happens. */

import { failsFirst } from "../model/written-step.ts";
import { type Scenario, withoutListedDown } from "./scenario.ts";

export function isCrashedBySteps(sid: number, { leader, states, steps }: Scenario): boolean {
  if (!failsFirst(sid, steps, leader)) return false;
  if (!states.containers) return true;
  // A missing container must never vote. So it can crash only under a leader, at once, and together with the others.
  const failingAtOnce = steps[0]?.kind === "fail" ? steps[0].targets : [];
  return leader !== null && states.down.every((one) => failingAtOnce.includes(one));
}

/** If so, starting only the other servers first would add an election that evens out the zxids. */
export function areAllCrashedBySteps(down: readonly number[], scenario: Scenario): boolean {
  const marked = withoutListedDown(down, scenario);
  return marked.length > 0 && marked.every((sid) => isCrashedBySteps(sid, scenario));
}
