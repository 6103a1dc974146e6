import type { ErrorCode } from "../../errors/error-codes.ts";
import type { LocatedError } from "../../errors/input-error.ts";
import type { Description } from "../model/description.ts";
import { findNotice } from "../model/import-notice.ts";

/** Words the errors in terms of the flags that the user typed. Errors in a file stay as they are. */
export function explainFlagErrors(faults: readonly LocatedError[], description: Description): readonly LocatedError[] {
  const errors = rewriteFlagErrors(faults);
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
  const withRestart = findNotice(notices, "late-start")?.withRestart;
  if (withRestart) return ["startRanFirst", withRestart];
  const replaced = findNotice(notices, "replaced-steps");
  if (replaced?.canContinue) return ["continueInstead"];
  if (fault[0] === "notStarted" && onlyStartedRun) return ["notInStart", fault[1]];
  const isNotStopped = fault[0] === "failFirst" || fault[0] === "pauseFirst" || fault[0] === "noneStopped";
  return isNotStopped && replaced ? ["stepsReplaced", fault] : fault;
}

/** `[error code, flag to add first]`. For example, `--restart 3` needs `--fail 3` before it. */
const fixedByEarlierStep = { isUp: ["failFirst", "--fail"], isNotPaused: ["pauseFirst", "--pause"] } as const;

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
function rewriteFlagErrors(faults: readonly LocatedError[]): readonly LocatedError[] {
  return faults.flatMap((one): readonly LocatedError[] => {
    const { fault, path } = one;
    const [kind, sid] = fault;
    if (!path?.startsWith("--") || typeof sid !== "number") return [one];
    if (kind === "sidTaken") return [{ ...one, fault: ["listedTwice", sid] }];
    if (isKey(kind, fixedByOtherFlag)) return [{ ...one, fault: [kind, sid, fixedByOtherFlag[kind]] }];
    if (!isKey(kind, fixedByEarlierStep)) return [one];
    const similarErrors = faults.filter((other) => other.path === path && other.fault[0] === kind);
    if (similarErrors[0] !== one) return [];
    const sids = similarErrors.map((other) => Number(other.fault[1]));
    const [newErrorCode, usualFlag] = fixedByEarlierStep[kind];
    // A single `--start` would run before a `--fail`.
    const flag = path === "--start" ? "--stop" : usualFlag;
    return [{ ...one, fault: [newErrorCode, sids, [flag, sids, path, sids].join(" ")] }];
  });
}
