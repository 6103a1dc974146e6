import type { Path } from "../../errors/field-path.ts";
import type { InputLocation } from "../../errors/input-error.ts";
import { type Description, fieldsOf, type PlannedDescription } from "../model/description.ts";
import type { WrittenStep } from "../model/written-step.ts";
import type { Scenario } from "./scenario.ts";

type Steps = readonly WrittenStep[];

export interface Plan {
  readonly description: Description;
  readonly scenario: Scenario;
  /** All steps, in the order in which they run. */
  readonly steps: Steps;
  /** The first steps, if they only give the servers the states that the input describes. */
  readonly setup: Steps;
}

/** See `Plan.setup`. If the table's states need no step, the first event in the sentences counts as the setup. */
export function findSetupSteps(steps: Steps, setup: Steps, history: Steps): Steps {
  const opening = setup.length > 0 ? setup : history.slice(0, 1);
  // `startAfterPartition` may have put another step before them.
  return steps[0] === opening[0] ? opening : [];
}

/** Writes the steps into `data.steps`. An error in one of them still points at the flag or line that it came from. */
export function describePlan(plan: Plan): PlannedDescription {
  const { states, flagSteps, laterSteps, ...description } = plan.description;
  const { steps, setup, scenario } = plan;
  const data = fieldsOf(description);
  return {
    ...description,
    data: steps.length > 0 ? { ...data, steps: steps.map(({ fields }) => fields) } : description.data,
    plan: { steps, setup, states: scenario.states },
    describesFailure: description.describesFailure === true && setup.length === 0,
    ...((states || setup.length > 0) && !("steps" in data) && { implied: [...(description.implied ?? []), "steps"] }),
    place: (path, key) => (path[0] === "steps" ? locateStep(plan, path, key) : description.place(path, key)),
  };
}

function locateStep({ description, steps }: Plan, path: Path, key: string | undefined): InputLocation {
  const [, index, field] = path;
  const step = steps[Number(index ?? 0)];
  if (step?.flag) return { path: field === "members" ? "--members" : `--${step.flag}` };
  if (!step || index === undefined || !("steps" in fieldsOf(description))) return description.place(path, key);
  if (step.indexInFile === undefined) return description.place(["servers"], key);
  const inFile = path.with(1, step.indexInFile);
  return description.place(field === step.kind ? toWrittenTargets(inFile, step) : inFile, key);
}

/** Planning may have renamed the list of targets, or split it. */
function toWrittenTargets(path: Path, { writtenKind, targets, splitFrom }: WrittenStep): Path {
  const renamed = path.with(2, writtenKind);
  const target = targets[Number(path[3])];
  return splitFrom && target !== undefined ? renamed.with(3, splitFrom.indexOf(target)) : renamed;
}
