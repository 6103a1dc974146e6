import type { LocatedError } from "../../errors/input-error.ts";

/** `[error code, flag to add first]`. For example, `--restart 3` needs `--fail 3` before it. */
const fixedByEarlierStep = { isUp: ["failFirst", "--fail"], isNotPaused: ["pauseFirst", "--pause"] } as const;

/** The right flag. For example, `--restart` on a paused server should have been `--resume`. */
const fixedByOtherFlag = {
  startInstead: "--start",
  resumeInstead: "--resume",
  restartCrashed: "--restart",
  restartDown: "--restart",
} as const;

function isKey<T extends object>(key: PropertyKey, of: T): key is keyof T {
  return Object.hasOwn(of, key);
}

/** Makes the advice say `--restart` and not `restart:`. */
export function rewriteFlagErrors(faults: readonly LocatedError[]): readonly LocatedError[] {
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
