/**
 * Turns a description into exact steps: the servers' states become steps, roles become sids, and a `start` of a crashed
 * server becomes a `restart`. Impossible steps are kept, and `normalize` reports them.
 */

import { conditionsAtFirst } from "../beginning.ts";
import type { Description, PlannedDescription } from "../model/description.ts";
import type { ProtocolExtensions } from "../model/protocol-specific-fields.ts";
import type { Target } from "../model/roles.ts";
import { changeStep, listStartedAnew, namesRole, targetsOf, type WrittenStep } from "../model/written-step.ts";
import { applyStep, type Conditions, normalizeStep } from "../normalize/steps.ts";
import type { StepData } from "../schema/step-schema.ts";
import { checkShape } from "../schema/validate-against-schema.ts";
import { findFirstStarts } from "./first-starts.ts";
import { planHistory } from "./history.ts";
import { describePlan, type Plan } from "./plan.ts";
import { startAfterPartition } from "./released.ts";
import { type FindLeader, resolveRoles } from "./resolve-roles.ts";
import { refuseTooManyRoles } from "./role-errors.ts";
import { type Scenario, toScenario } from "./scenario.ts";
import { planSetup } from "./setup.ts";

/** @param findLeader runs the steps before one that names a role. Without it, the roles stay. */
export function planSteps(
  description: Description,
  extensions: ProtocolExtensions,
  findLeader?: FindLeader,
): PlannedDescription {
  const scenario = toScenario(description);
  const unplanned: Plan = { description, scenario, setup: [], steps: description.flagSteps ?? [] };
  if (!isWellFormed(description, extensions)) return describePlan(unplanned);
  const draft = listSteps(unplanned);
  refuseTooManyRoles(draft);
  return describePlan(walkSteps(draft, extensions, findLeader));
}

/** Other fields do not matter yet. `normalize` reports all errors together. */
function isWellFormed({ data }: Description, extensions: ProtocolExtensions): boolean {
  const { broken } = checkShape(data, extensions);
  return !["servers", "leader", "down", "steps"].some((field) => broken.has(field));
}

/** First the setup for the servers' states, then the events in sentences, the user's steps, and those after `--then`. */
function listSteps({ description, scenario }: Plan): Plan {
  const setup = planSetup(scenario);
  const history = planHistory(scenario);
  const own = assumeRestarts([...setup, ...history], scenario);
  const later = (description.laterSteps ?? []).map(startToRestart);
  const steps = startAfterPartition(setup, history, own, scenario) ?? [...setup, ...history, ...own];

  // Notes and errors need to know which steps only tell the states. Without a setup, that is the first sentence.
  const opening = setup.length > 0 ? setup : history.slice(0, 1);
  const isOpeningFirst = steps[0] === opening[0];
  return { description, scenario, setup: isOpeningFirst ? opening : [], steps: [...steps, ...later] };
}

/**
 * A `start` step keeps its servers off from the beginning, which is right only for a first start. So the user's other
 * starts count as restarts, until the walk reaches them and knows each server's condition.
 */
function assumeRestarts(earlier: readonly WrittenStep[], scenario: Scenario): WrittenStep[] {
  const firstStarts = new Set(findFirstStarts(scenario));
  const crashed = targetsOf(earlier.filter(({ kind }) => kind === "fail"));
  return scenario.steps.map((step) => {
    const namesCrashed = step.targets.some((target) => crashed.includes(target));
    return firstStarts.has(step) && !namesCrashed ? step : startToRestart(step);
  });
}

function startToRestart(step: WrittenStep): WrittenStep {
  return step.kind === "start" ? changeStep(step, "restart") : step;
}

/** Goes through the steps once, and knows at each whether a server is up, paused, crashed or has never run. */
function walkSteps(draft: Plan, extensions: ProtocolExtensions, findLeader: FindLeader | undefined): Plan {
  const conditions = conditionsAtFirst(draft.scenario, listStartedAnew(draft.steps));
  const steps: WrittenStep[] = [];
  for (const [index, written] of draft.steps.entries()) {
    let step = written;
    if (namesRole(written)) {
      const soFar = { ...draft, steps: [...steps, ...draft.steps.slice(index)] };
      if (!findLeader) return soFar;
      step = resolveRoles(written, { plan: soFar, index: steps.length, conditions }, findLeader, extensions);
    }
    for (const exact of step.writtenKind === "start" ? startOrRestart(step, conditions) : [step]) {
      applyStep(normalizeStep(exact.fields as StepData).action, conditions, extensions);
      steps.push(exact);
    }
  }
  return { ...draft, steps };
}

/** A server that has crashed restarts, and one that has never run starts. With both kinds, that makes two steps. */
function startOrRestart(step: WrittenStep, conditions: Conditions): WrittenStep[] {
  const restarts = (target: Target) => {
    const condition = conditions.get(Number(target));
    if (condition === "crashed" || condition === "off") return condition === "crashed";
    // The step is impossible for this server. The error then fits what the user probably meant.
    return step.kind === "restart";
  };
  const returning = step.targets.filter(restarts);
  const starting = step.targets.filter((target) => !restarts(target));
  if (returning.length === 0) return [changeStep(step, "start")];
  if (starting.length === 0) return [changeStep(step, "restart")];
  const split = { ...step, splitFrom: step.targets };
  // `for` counts once, and so only after the second step.
  const fields = "for" in step.fields ? { ...step.fields, for: 0 } : step.fields;
  return [changeStep({ ...split, fields }, "restart", returning), changeStep(split, "start", starting)];
}
