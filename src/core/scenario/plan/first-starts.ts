/**
 * A `start` is either a first start or a restart. A server is off until its first start. So the first starts change how
 * a scenario begins, and must be found before anything runs.
 */

import { listStillDown } from "../model/initial-states.ts";
import type { Target } from "../model/roles.ts";
import { listStartedAnew, namesRole, type WrittenStep } from "../model/written-step.ts";
import { findFirstStartsAmongCrashes } from "./crashes.ts";
import type { Scenario } from "./scenario.ts";

/**
 * What the first starts mean for the servers that they do not name:
 * - `addsServers`: they name only servers that are down, so the others stay as described
 * - `listsWhoRuns`: they name another server too, so they replace the list of servers that run
 */
export function meaningOfStart(scenario: Scenario): "none" | "addsServers" | "listsWhoRuns" {
  const started = listFirstStarted(scenario);
  if (started.length === 0) return "none";
  const down: Target[] = [...scenario.listedDown, ...listStillDown(scenario.states)];
  return started.every((target) => down.includes(target)) ? "addsServers" : "listsWhoRuns";
}

/** The servers that are off until a step starts them. */
export function listFirstStarted(scenario: Scenario): Target[] {
  const firstStarts = new Set(findFirstStarts(scenario));
  return listStartedAnew(scenario.steps.filter((step) => step.kind === "fail" || firstStarts.has(step)));
}

/** A table's mark "down" does not count as a crash here. `setup.ts` decides afterwards whether that server must crash. */
export function findFirstStarts(scenario: Scenario): WrittenStep[] {
  if (mayHaveRestarts(scenario)) return findFirstStartsAmongCrashes(scenario);
  return scenario.steps.filter(({ kind }) => kind === "start");
}

function mayHaveRestarts({ leader, listedDown, steps }: Scenario): boolean {
  if (leader !== null && listedDown.length > 0) return true;
  return steps.some((step) => step.kind === "fail" || step.failed.length > 0 || namesRole(step));
}
