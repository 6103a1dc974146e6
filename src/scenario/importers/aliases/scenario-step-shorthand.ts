import { isMapping } from "../../../formats/object-type-guards.ts";
import { parseStepFlag, type StepFlag, stepFlags } from "../../flags/parse-flags.ts";

/** `fail 3,5` becomes `{ fail: [3, 5] }`. A single step is wrapped in a list. */
export function canonicalizeSteps(steps: unknown): unknown {
  const list = isMapping(steps) ? [steps] : steps;
  return Array.isArray(list) ? list.map(canonicalizeStep) : list;
}

/** Finds a top-level field such as `fail: 3` that stands in for `steps`. */
export function findTopLevelStep(data: Readonly<Record<string, unknown>>): StepFlag["flag"] | undefined {
  const [name, ...more] = "steps" in data ? [] : stepFlags.filter((flag) => Object.hasOwn(data, flag));
  return more.length === 0 ? name : undefined;
}

/**
 * `setupSteps` are generated for the servers marked as down or LOOKING. They run before the user's `steps`, without
 * what conflicts with the user's own starts.
 */
export function buildSetupSteps(steps: unknown, setupSteps: readonly object[] = []): readonly object[] {
  if (!Array.isArray(steps)) return [];
  const started: readonly unknown[] = steps.flatMap((step) => (isMapping(step) ? [step["start"] ?? []].flat() : []));
  return setupSteps.flatMap((step) =>
    Object.entries(step).flatMap(([name, sids]) => {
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
  if (name === "heal" && value === null) return true;
  const isText = typeof value === "string" || (typeof value === "number" && name !== "write");
  return (isText ? parseArgument(name, String(value)) : undefined) ?? value;
}

/** Returns undefined for a malformed argument, and for `start 1,2`, which would need two steps. */
function parseArgument(name: string, text: string): unknown {
  const flag = stepFlags.find((one): one is StepFlag["flag"] => one === name);
  const given = flag && parseStepFlag(flag, text);
  return given?.length === 1 ? given[0] : undefined;
}
