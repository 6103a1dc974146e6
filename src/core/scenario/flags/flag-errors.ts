import type { ErrorCode } from "../../errors/error-codes.ts";
import type { LocatedError } from "../../errors/input-error.ts";
import { isMapping } from "../../formats/object-type-guards.ts";
import type { Description, PlannedDescription, ValidationIssue } from "../model/description.ts";
import { findNotice } from "../model/import-notice.ts";
import { spellOutSids } from "../model/server-names.ts";
import type { WrittenStep } from "../model/written-step.ts";

/**
 * Words the errors in terms of the flags, or the file, that the user typed.
 * @param issues the same errors, with the paths that tell their steps apart
 */
export function explainFlagErrors(
  faults: readonly LocatedError[],
  description: Description & Pick<PlannedDescription, "plan">,
  issues: readonly ValidationIssue[] = [],
): readonly LocatedError[] {
  const located = faults.map((one) => (description.toldFlags?.includes(one.path ?? "") ? { fault: one.fault } : one));
  const errors = rewriteFlagErrors(located, description, issues);
  const first = errors.find(({ path, fault }) => path?.startsWith("--") && causedByOtherSteps.includes(fault[0]));
  if (!first) return errors;
  return errors.map((one) => (one === first ? { ...one, fault: addCause(one.fault, description) } : one));
}

const causedByOtherSteps: readonly ErrorCode[0][] = [
  "failFirst",
  "pauseFirst",
  "noneStopped",
  "notStarted",
  "startInstead",
  "noLeaderAtStep",
  "leaderStarts",
];

/** Notes are printed only for a valid scenario, so the error must say that other steps ran than the user expects. */
function addCause(fault: ErrorCode, { notices, onlyStartedRun }: Description): ErrorCode {
  const replaced = findNotice(notices, "replaced-steps");
  if (replaced?.canContinue) return ["continueInstead"];
  if (fault[0] === "notStarted" && onlyStartedRun) return ["notInStart", fault[1]];
  const isNotStopped = fault[0] === "failFirst" || fault[0] === "pauseFirst" || fault[0] === "noneStopped";
  return isNotStopped && replaced ? ["stepsReplaced", fault] : fault;
}

/** For example, `--restart 3` needs `--fail 3` before it. */
const fixedByEarlierStep = { isUp: "failFirst", isNotPaused: "pauseFirst" } as const;

/** The right flag. For example, `--restart` on a paused server should have been `--resume`. */
const fixedByOtherFlag = {
  startInstead: "--start",
  resumeInstead: "--resume",
  restartDown: "--restart",
} as const;

function isKey<T extends object>(key: PropertyKey, of: T): key is keyof T {
  return Object.hasOwn(of, key);
}

/** Makes the advice say `--restart` and not `restart:`. */
function rewriteFlagErrors(
  faults: readonly LocatedError[],
  { plan, replacedSteps = [] }: Description & Pick<PlannedDescription, "plan">,
  issues: readonly ValidationIssue[],
): readonly LocatedError[] {
  const steps = plan?.steps ?? [];
  // After such a crash, `findImpliedCrash` may refuse the restart of one server too.
  const mayBelieveDown = [...replacedSteps, ...steps.filter(({ withRoles }) => withRoles)].some(
    ({ kind }) => kind === "fail",
  );
  return faults.flatMap((one): readonly LocatedError[] => {
    const { fault, path } = one;
    const [kind, sid] = fault;
    if (typeof sid !== "number") return [one];
    if (!path?.startsWith("--")) return kind === "isUp" ? [{ ...one, fault: [kind, sid, `fail: ${sid}`] }] : [one];
    if (kind === "sidTaken") return [{ ...one, fault: ["listedTwice", sid] }];
    if (isKey(kind, fixedByOtherFlag)) return [{ ...one, fault: [kind, sid, fixedByOtherFlag[kind]] }];
    if (!isKey(kind, fixedByEarlierStep)) return [one];
    const similarErrors = faults.filter((other) => other.path === path && other.fault[0] === kind);
    if (similarErrors[0] !== one) return [];
    const sids = [...new Set(similarErrors.map((other) => Number(other.fault[1])))];
    const together = suggestSteps(path, steps, issues, "together");
    if (path !== "--restart" || mayBelieveDown) return [{ ...one, fault: [fixedByEarlierStep[kind], sids, together] }];
    return [{ ...one, fault: ["failFirst", sids, together, suggestSteps(path, steps, issues, "in turn")] }];
  });
}

/**
 * The user's steps from the first impossible `option` to the last, each after the crash or pause that it needs.
 * "in turn" splits a restart into one for each server instead, which needs no crash.
 */
function suggestSteps(
  option: string,
  steps: readonly WrittenStep[],
  issues: readonly ValidationIssue[],
  restarts: "together" | "in turn",
): string {
  const stillRunning = issues.filter(({ fault }) => isKey(fault[0], fixedByEarlierStep));
  const sidsToStop = (index: number) =>
    stillRunning.filter(({ path }) => path[1] === index).map(({ fault }) => fault[1]);
  const isImpossible = (step: WrittenStep, index: number) =>
    `--${step.flag}` === option && sidsToStop(index).length > 0;
  const first = steps.findIndex(isImpossible);
  const flags: string[] = [];
  let members = steps[first]?.fields.members;
  for (const [offset, step] of steps.slice(first, steps.findLastIndex(isImpossible) + 1).entries()) {
    const running = sidsToStop(first + offset);
    const isSplit = running.length > 0 && step.flag === "restart" && restarts === "in turn";
    if (running.length > 0 && !isSplit) flags.push(`${step.flag === "resume" ? "--pause" : "--fail"} ${running}`);
    if (step.fields.members && step.fields.members !== members) {
      members = step.fields.members;
      flags.push(`--members ${members}`);
    }
    if (isSplit) flags.push(...step.targets.map((sid) => `--restart ${sid}`));
    else flags.push(formatStepFlag(step));
  }
  return flags.join(" ");
}

function formatStepFlag({ kind, flag, targets, sides, fields }: WrittenStep): string {
  if (kind === "heal") return "--heal";
  if (kind === "write") return `--${flag} ${isMapping(fields.write) ? fields.write.n : fields.write}`;
  if (kind === "partition") return `--partition ${spellOutSids(sides.join("/"))}`;
  return `--${flag} ${targets.join(flag === "start" ? "+" : ",")}`;
}
