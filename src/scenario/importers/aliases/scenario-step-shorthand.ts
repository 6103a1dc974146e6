/** Parses scenario steps that are written like command-line flags, such as `fail 3,5`. */

import { isMapping } from "../../../formats/object-type-guards.ts";
import { parseStepFlag, type StepFlag, stepFlags } from "../../flags/parse-flags.ts";

/**
 * Expands the shorthand in a scenario's `steps` field: `fail 3,5` becomes `{ fail: [3, 5] }`. A single step is wrapped
 * in a list.
 */
export function canonicalizeSteps(steps: unknown): unknown {
  const list = isMapping(steps) ? [steps] : steps;
  return Array.isArray(list) ? list.map(canonicalizeStep) : list;
}

/**
 * Detects a scenario that has a top-level field such as `fail: 3` instead of `steps`. Returns that field's name, or
 * undefined.
 */
export function findTopLevelStep(data: Readonly<Record<string, unknown>>): StepFlag["flag"] | undefined {
  const [name, ...more] = "steps" in data ? [] : stepFlags.filter((flag) => Object.hasOwn(data, flag));
  return more.length === 0 ? name : undefined;
}

/**
 * Chooses which generated steps to run before the steps that the user wrote. Generated steps that conflict with the
 * user's own `start` steps are trimmed or dropped.
 *
 * @param steps the steps that the user wrote
 * @param setupSteps generated `fail` and `start` steps, for the servers that the input marks as down or LOOKING
 */
export function buildSetupSteps(steps: unknown, setupSteps: readonly object[] = []): readonly object[] {
  if (!Array.isArray(steps)) return [];
  const started: readonly unknown[] = steps.flatMap((step) => (isMapping(step) ? [step["start"] ?? []].flat() : []));
  return setupSteps.flatMap((step) =>
    Object.entries(step).flatMap(([name, sids]) => {
      // If the user's own steps start a server, the generated steps must leave that server alone.
      const others = (sids as readonly unknown[]).filter((sid) => !started.includes(sid));
      return others.length === 0 || (name === "start" && started.length > 0) ? [] : [{ [name]: others }];
    }),
  );
}

function canonicalizeStep(step: unknown): unknown {
  if (typeof step === "string") {
    const [, flag = "", text = ""] = /^(\w+)(?:\s+(\S.*))?$/.exec(step.trim()) ?? [];
    const given = parseArgument(flag, text);
    return given === undefined ? step : { [flag]: given };
  }
  if (!isMapping(step)) return step;
  return Object.fromEntries(Object.entries(step).map(([name, value]) => [name, canonicalizeArgument(name, value)]));
}

function canonicalizeArgument(name: string, value: unknown): unknown {
  // `heal` takes no argument, so an empty value means true.
  if (name === "heal" && value === null) return true;
  const isText = typeof value === "string" || (typeof value === "number" && name !== "write");
  return (isText ? parseArgument(name, String(value)) : undefined) ?? value;
}

/**
 * Parses the argument of one scenario step, such as `3,5` in `fail 3,5`. Returns undefined if the argument is
 * malformed.
 *
 * Also returns undefined for `start 1,2`. After `start`, a comma means "one after the other", which would need two
 * steps.
 */
function parseArgument(name: string, text: string): unknown {
  const flag = stepFlags.find((one): one is StepFlag["flag"] => one === name);
  const given = flag && parseStepFlag(flag, text);
  return given?.length === 1 ? given[0] : undefined;
}
