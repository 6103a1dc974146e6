import type { Target } from "../model/roles.ts";
import { changeStep, type WrittenStep } from "../model/written-step.ts";
import type { Conditions } from "../normalize/steps.ts";

/** Decides what the user's `start` does: a server that is off starts, and one that has crashed restarts. */
export function startOrRestart(step: WrittenStep, conditions: Conditions): WrittenStep[] {
  const restarts = (target: Target) => {
    const condition = conditions.get(Number(target));
    if (condition === "off") return false;
    if (condition === "crashed") return true;
    // The step is impossible for this server. The error then fits what the user probably meant.
    return !step.isFirstStart;
  };
  const restarting = step.targets.filter(restarts);
  const starting = step.targets.filter((target) => !restarts(target));
  if (restarting.length === 0) return [changeStep(step, "start")];
  if (starting.length === 0) return [changeStep(step, "restart")];

  // The step names servers of both kinds, so it becomes two. Its `for` counts once, after the second.
  const split = { ...step, splitFrom: step.targets };
  const fields = "for" in step.fields ? { ...step.fields, for: 0 } : step.fields;
  return [changeStep({ ...split, fields }, "restart", restarting), changeStep(split, "start", starting)];
}
