/** Rewrites errors about steps that came from flags, so that they suggest flags rather than scenario fields. */
import type { LocatedError } from "../../errors/input-error.ts";

/**
 * The step errors that the user can fix by adding an earlier flag. For example, `--restart` of a running server needs a
 * `--fail` before it. Maps each error code to the code to report instead and the flag to suggest.
 */
const fixedByEarlierStep = { isUp: ["failFirst", "--fail"], isNotPaused: ["pauseFirst", "--pause"] } as const;

/**
 * Errors caused by the wrong step flag, each with the flag to suggest: `--restart` of a paused server suggests
 * `--resume`.
 */
const fixedByOtherFlag = {
  startInstead: "--start",
  resumeInstead: "--resume",
  restartCrashed: "--restart",
  restartDown: "--restart",
} as const;

function isKey<T extends object>(key: PropertyKey, of: T): key is keyof T {
  return Object.hasOwn(of, key);
}

/** Adds a suggested flag to each error about a step flag, and merges errors that differ only in the sid. */
export function rewriteFlagErrors(faults: readonly LocatedError[]): readonly LocatedError[] {
  return faults.flatMap((one): readonly LocatedError[] => {
    const { fault, path = "" } = one;
    const [kind, sid] = fault;
    if (!path.startsWith("--") || typeof sid !== "number") return [one];
    if (kind === "sidTaken") return [{ ...one, fault: ["listedTwice", sid] }];
    if (isKey(kind, fixedByOtherFlag)) return [{ ...one, fault: [kind, sid, fixedByOtherFlag[kind]] }];
    if (!isKey(kind, fixedByEarlierStep)) return [one];
    const alike = faults.filter((other) => other.path === path && other.fault[0] === kind);
    if (alike[0] !== one) return [];
    const sids = alike.map((other) => Number(other.fault[1]));
    const [first, flag] = fixedByEarlierStep[kind];
    return [{ ...one, fault: [first, sids, [flag, sids, path, sids].join(" ")] }];
  });
}
