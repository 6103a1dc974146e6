/** Converts steps that are written in the syntax of the command-line flags. */

import { isMapping } from "../../../parsers/object-guards.ts";
import { parseStepFlag, type StepFlag, stepFlags } from "../../flags/parse-flags.ts";

/**
 * Expands the shorthand in a scenario's `steps` field. A single step is wrapped in a list, and a step such as `fail
 * 3,5` becomes `{ fail: [3, 5] }`.
 */
export function canonicalizeSteps(steps: unknown): unknown {
  const list = isMapping(steps) ? [steps] : steps;
  return Array.isArray(list) ? list.map(canonicalizeStep) : list;
}

/**
 * Detects a scenario that has its only step as a top-level field, such as `fail: 3`, and no `steps` field. Returns the
 * step's name, or undefined.
 */
export function findTopLevelStep(data: Readonly<Record<string, unknown>>): StepFlag["flag"] | undefined {
  const [name, ...more] = "steps" in data ? [] : stepFlags.filter((flag) => Object.hasOwn(data, flag));
  return more.length === 0 ? name : undefined;
}

/**
 * Returns the steps to insert before the user's own `steps`. They crash or start the servers that the input marks as
 * down or LOOKING. A server that the user's steps start is not included.
 *
 * @param setupSteps the steps that would be generated if the user had written none
 */
export function buildSetupSteps(steps: unknown, setupSteps: readonly object[] = []): readonly object[] {
  if (!Array.isArray(steps)) return [];
  const started: readonly unknown[] = steps.flatMap((step) => (isMapping(step) ? [step["start"] ?? []].flat() : []));
  return setupSteps.flatMap((step) =>
    Object.entries(step).flatMap(([name, sids]) => {
      // Leave out the servers that the user's own steps start. If the user wrote any start step, the generated start
      // step is dropped entirely.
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
 * Parses `text` as the value of the flag `--name`, such as `3,5` for `fail`. Returns undefined unless it yields exactly
 * one scenario step.
 */
function parseArgument(name: string, text: string): unknown {
  const flag = stepFlags.find((one): one is StepFlag["flag"] => one === name);
  const given = flag && parseStepFlag(flag, text);
  return given?.length === 1 ? given[0] : undefined;
}
