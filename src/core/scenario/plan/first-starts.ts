/**
 * A `start` is either a first start or a restart. A server is off until its first start. So the first starts change how
 * a scenario begins, and must be found before anything runs.
 */

import { listStillDown } from "../model/initial-states.ts";
import type { Target } from "../model/roles.ts";
import { namesRole, targetsOf, type WrittenStep } from "../model/written-step.ts";
import { markAmongCrashes } from "./crashes.ts";
import type { Scenario } from "./scenario.ts";

export interface FirstStarts {
  /** All of the user's steps, with `isFirstStart` set on the first starts. */
  readonly markedSteps: readonly WrittenStep[];
  /** The servers that are off until one of these steps starts them. */
  readonly servers: readonly Target[];
  /**
   * False if they name only servers that are down: `--start 2` then adds S2, and the others stay as described.
   * True if they name a running server too. Without a leader, only the named servers then run. Under a leader that they
   * do not name, their servers join late, and the state LOOKING no longer counts.
   */
  readonly listsWhoRuns: boolean;
}

export function findFirstStarts(scenario: Scenario): FirstStarts {
  const markedSteps = mayHaveRestarts(scenario) ? markAmongCrashes(scenario) : markEveryStart(scenario.steps);
  const servers = listFirstStarted(markedSteps);
  const down: Target[] = [...scenario.listedDown, ...listStillDown(scenario.states)];
  return { markedSteps, servers, listsWhoRuns: servers.some((target) => !down.includes(target)) };
}

/** A table's mark "down" does not count as a crash here. `setup.ts` decides afterwards whether that server must crash. */
function mayHaveRestarts({ leader, listedDown, steps }: Scenario): boolean {
  if (leader !== null && listedDown.length > 0) return true;
  return steps.some((step) => step.kind === "fail" || step.failed.length > 0 || namesRole(step));
}

export function markEveryStart(steps: readonly WrittenStep[]): WrittenStep[] {
  return steps.map((step) => ({ ...step, isFirstStart: step.kind === "start" }));
}

/** A `start` is not a first start after all if one of the `earlier` steps has crashed a server that it names. */
export function unmarkRestarts(steps: readonly WrittenStep[], earlier: readonly WrittenStep[]): WrittenStep[] {
  const crashed = targetsOf(earlier.filter(({ kind }) => kind === "fail"));
  const namesCrashed = ({ targets }: WrittenStep) => targets.some((target) => crashed.includes(target));
  return steps.map((step) => (namesCrashed(step) ? { ...step, isFirstStart: false } : step));
}

/** The servers that the marked steps name. One that has crashed before is left out, because it was not off. */
export function listFirstStarted(steps: readonly WrittenStep[]): Target[] {
  const crashed = new Set<Target>();
  const started: Target[] = [];
  for (const { kind, targets, isFirstStart } of steps) {
    if (kind === "fail") for (const target of targets) crashed.add(target);
    if (isFirstStart) started.push(...targets.filter((target) => !crashed.has(target)));
  }
  return started;
}
