import type { Target } from "../model/roles.ts";
import { changeStep, failsFirst, type WrittenStep } from "../model/written-step.ts";
import { markEveryStart } from "./first-starts.ts";
import { isOffAtFirst, type Scenario } from "./scenario.ts";

/** The events in the sentences next to a table, without the crashes that the user's steps or `down` repeat. */
export function planHistory(scenario: Scenario): WrittenStep[] {
  const { leader, listedDown, states, steps } = scenario;
  const isRepeated = (target: Target) =>
    typeof target === "number" && (listedDown.includes(target) || failsFirst(target, steps, leader));
  const history = (states.history ?? []).flatMap((step): WrittenStep | [] => {
    // Without a leader, a server that is down has never run. So "S2 restarts" is its first start.
    const isFirstStart = step.kind === "restart" && step.targets.every((target) => isOffAtFirst(target, scenario));
    if (isFirstStart) return { ...changeStep(step, "start"), writtenKind: "start" };
    if (step.kind !== "fail") return step;
    const targets = step.targets.filter((target) => !isRepeated(target));
    return targets.length > 0 ? changeStep(step, "fail", targets) : [];
  });
  return markEveryStart(history);
}
