/** Steps as people write them, who know the flags. */

import { isMapping } from "../../../parsers/plain-data.ts";
import { parseStepFlag, type StepFlag, stepFlags } from "../../flags/parse-flags.ts";

/** One step may stand alone, and each may be a flag with what it is given: `fail 3,5`, or `fail: S3`. */
export function canonicalizeSteps(steps: unknown): unknown {
  const list = isMapping(steps) ? [steps] : steps;
  return Array.isArray(list) ? list.map(usualStep) : list;
}

/** The only step where a description has no others: it stands beside the servers. */
export function findTopLevelStep(data: Readonly<Record<string, unknown>>): StepFlag["flag"] | undefined {
  const [name, ...more] = "steps" in data ? [] : stepFlags.filter((flag) => Object.hasOwn(data, flag));
  return more.length === 0 ? name : undefined;
}

/**
 * What puts the servers into the state that is said of them, before the steps of the description: without those that its own
 * steps start.
 *
 * @param standing steps that would do it where there are no others
 */
export function buildSetupSteps(steps: unknown, standing: readonly object[] = []): readonly object[] {
  if (!Array.isArray(steps)) return [];
  const started: readonly unknown[] = steps.flatMap((step) => (isMapping(step) ? [step["start"] ?? []].flat() : []));
  return standing.flatMap((step) =>
    Object.entries(step).flatMap(([name, sids]) => {
      // Who is named in no start stays down, where there is one.
      const others = (sids as readonly unknown[]).filter((sid) => !started.includes(sid));
      return others.length === 0 || (name === "start" && started.length > 0) ? [] : [{ [name]: others }];
    }),
  );
}

function usualStep(step: unknown): unknown {
  if (typeof step === "string") {
    const [, flag = "", text = ""] = /^(\w+)(?:\s+(\S.*))?$/.exec(step.trim()) ?? [];
    const given = givenTo(flag, text);
    return given === undefined ? step : { [flag]: given };
  }
  if (!isMapping(step)) return step;
  return Object.fromEntries(Object.entries(step).map(([name, value]) => [name, usualValue(name, value)]));
}

function usualValue(name: string, value: unknown): unknown {
  // Nothing else can be said of it.
  if (name === "heal" && value === null) return true;
  const isText = typeof value === "string" || (typeof value === "number" && name !== "write");
  return (isText ? givenTo(name, String(value)) : undefined) ?? value;
}

/** What the flag of that name makes of a text, where it makes one step of it. */
function givenTo(name: string, text: string): unknown {
  const flag = stepFlags.find((one): one is StepFlag["flag"] => one === name);
  const given = flag && parseStepFlag(flag, text);
  return given?.length === 1 ? given[0] : undefined;
}
