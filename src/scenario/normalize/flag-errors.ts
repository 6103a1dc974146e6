/** What is wrong with flags that make steps, in terms of flags. */
import type { LocatedError } from "../../errors/input-error.ts";

/** What must have happened before, by the flag for it. */
const before = { isUp: ["failFirst", "--fail"], isNotPaused: ["pauseFirst", "--pause"] } as const;

/** What would do instead. */
const instead = {
  startInstead: "--start",
  resumeInstead: "--resume",
  restartCrashed: "--restart",
  restartDown: "--restart",
} as const;

function isKey<T extends object>(key: PropertyKey, of: T): key is keyof T {
  return Object.hasOwn(of, key);
}

/** The same faults; of flags with the flags that would do, and a line for all servers that lack the same. */
export function rewriteFlagErrors(faults: readonly LocatedError[]): readonly LocatedError[] {
  return faults.flatMap((one): readonly LocatedError[] => {
    const { fault, path = "" } = one;
    const [kind, sid] = fault;
    if (!path.startsWith("--") || typeof sid !== "number") return [one];
    if (kind === "sidTaken") return [{ ...one, fault: ["listedTwice", sid] }];
    if (isKey(kind, instead)) return [{ ...one, fault: [kind, sid, instead[kind]] }];
    if (!isKey(kind, before)) return [one];
    const alike = faults.filter((other) => other.path === path && other.fault[0] === kind);
    if (alike[0] !== one) return [];
    const sids = alike.map((other) => Number(other.fault[1]));
    const [first, flag] = before[kind];
    return [{ ...one, fault: [first, sids, [flag, sids, path, sids].join(" ")] }];
  });
}
