/** A `restart` of one running server means a crash, and then the restart. Several could mean together or in turn. */

import { namesRole, type WrittenStep } from "../model/written-step.ts";
import type { Conditions } from "../normalize/steps.ts";
import type { Plan } from "./plan.ts";

/** Whether the user wrote `restart` with one server or role. Planning also turns a `start` into a restart. */
export function restartsOne({ writtenKind, targets }: WrittenStep): boolean {
  return writtenKind === "restart" && targets.length === 1 && targets[0] !== "all";
}

/** Returns the crash that must come before `step`, if any. `before` has the steps so far. */
export function findImpliedCrash(step: WrittenStep, before: Plan, conditions: Conditions): WrittenStep[] {
  if (conditions.get(Number(step.targets[0])) !== "up") return [];
  // These restarts stay errors, because the user may believe that the server is down. After `--then`, the user knows.
  if (!step.continues && (undoesReplacedCrash(step, before) || mayGuessRole(step, before, conditions))) return [];
  return [{ ...step, kind: "fail", fields: { fail: step.targets } }];
}

/** As in `five-server-restart --restart 3`, which lacks `--then`. */
function undoesReplacedCrash({ targets }: WrittenStep, { description }: Plan): boolean {
  const crashes = description.replacedSteps?.filter(({ kind }) => kind === "fail") ?? [];
  return crashes.some((crash) => namesRole(crash) || crash.targets.some((sid) => targets.includes(sid)));
}

/** In `--fail leader --restart 1`, the 1 may be a wrong guess at who was elected. */
function mayGuessRole(step: WrittenStep, { steps, scenario }: Plan, conditions: Conditions): boolean {
  if (step.withRoles) return false;
  const lastCrashOf = (sid: number) => steps.findLast(({ kind, targets }) => kind === "fail" && targets.includes(sid));
  const down = [...conditions.keys()].filter((sid) => conditions.get(sid) === "crashed");
  return down.some((sid) => sid !== scenario.leader && lastCrashOf(sid)?.withRoles);
}
