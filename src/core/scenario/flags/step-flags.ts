import type { LocatedError } from "../../errors/input-error.ts";
import type { StepFlag, StepValue } from "./parse-flags.ts";

export interface StepWithFlag {
  readonly flag: StepFlag["flag"];
  readonly step: Record<string, unknown>;
}

/**
 * Finds a single `--start` that is typed after a `--fail`. It gives the order in which the ensemble first starts, so it
 * runs before that `--fail`, as released scripts expect. With `--members`, all steps run as typed.
 */
export function findLateStart(values: readonly Pick<StepFlag, "flag">[]): { start: number; fail: number } | undefined {
  const flags = values.map(({ flag }) => flag);
  const start = flags.indexOf("start");
  const fail = flags.indexOf("fail");
  if (flags.includes("members") || start !== flags.lastIndexOf("start")) return undefined;
  return fail !== -1 && fail < start ? { start, fail } : undefined;
}

export function stepsOf(values: readonly StepValue[]): StepWithFlag[] {
  const ordered = [...values];
  const late = findLateStart(values);
  if (late) ordered.splice(late.fail, 0, ...ordered.splice(late.start, 1));
  let members: unknown;
  return ordered.flatMap(({ flag, stepArguments }) => {
    if (flag === "members") {
      [members] = stepArguments;
      return [];
    }
    const list = members !== undefined && takesList(flag) && { members };
    return stepArguments.map((argument) => ({ flag, step: { [flag]: argument, ...list } }));
  });
}

function takesList(flag: StepFlag["flag"] | undefined): boolean {
  return flag === "start" || flag === "restart";
}

export function findUnusedLists(values: readonly StepValue[]): LocatedError[] {
  const flags = values.slice(1).flatMap(({ flag }) => (flag === "members" || takesList(flag) ? [flag] : []));
  const isAnyUnused = flags.some((flag, at) => flag === "members" && !takesList(flags[at + 1]));
  return isAnyUnused ? [{ path: "--members", fault: ["membersUnused"] }] : [];
}
