/**
 * Equal zxids need not be the same write: wiped servers, and a server that runs standalone, use zxids again. The time
 * that the leader puts into each transaction tells such writes apart.
 */

import { counterOf } from "../../../core/zxid.ts";
import { hasWrite, type Startup, type TimedRun, type Voting } from "./startup.ts";

/**
 * - `comparable`: the zxids show which writes of the other server are missing. This assumes that two servers that
 *   logged the same transaction agree on the older writes in their snapshots.
 * - `unverified`: a snapshot hides that, because it is newer than any transaction that both servers logged
 * - `conflicting`: the servers logged different writes with the same zxid
 */
export type Comparison = "comparable" | "unverified" | "conflicting";

/** Finds out whether the files can show that `own` has the writes of `other`. */
export function compareData(own: Voting, other: Voting): Comparison {
  if (own === other) return "comparable";
  const shared = findLastSharedWrite(own.timedRuns, other.timedRuns);
  if (shared === "conflicting") return shared;
  const unlisted = [other.snapshot?.zxid ?? 0n, ...other.holes.map(({ upTo }) => upTo)];
  if (unlisted.some((zxid) => zxid > shared)) return "unverified";
  const ownSnapshot = own.snapshot?.zxid ?? 0n;
  const mayBeInOwnSnapshot = other.logged.some(({ first, last }) => last > shared && first <= ownSnapshot);
  return ownSnapshot > shared && mayBeInOwnSnapshot ? "unverified" : "comparable";
}

export function mayLackWritesOf(own: Voting, other: Voting): boolean {
  return lacksWritesOf(own, other) || compareData(own, other) !== "comparable";
}

/** A higher zxid does not prove more data: a new epoch may begin without the last writes of the one before. */
export function lacksWritesOf(own: Voting, other: Voting): boolean {
  const lastWrites = [other.snapshot?.zxid ?? 0n, ...other.logged.map(({ last }) => last)];
  return lastWrites.some((zxid) => counterOf(zxid) > 0 && !hasWrite(own, zxid));
}

export function hasReusedZxids(own: Startup, all: readonly { readonly startup: Startup }[]): boolean {
  if (own.kind !== "votes") return false;
  return all.some(({ startup }) => startup.kind === "votes" && compareData(own, startup) === "conflicting");
}

/** Returns 0 if the servers logged no write in common. */
export function findLastSharedWrite(one: readonly TimedRun[], other: readonly TimedRun[]): bigint | "conflicting" {
  let shared = 0n;
  for (const left of one) {
    for (const right of other) {
      const first = left.first > right.first ? left.first : right.first;
      const last = left.last < right.last ? left.last : right.last;
      if (first > last) continue;
      const leftTimes = left.timesMs.slice(Number(first - left.first), Number(last - left.first) + 1);
      const offset = Number(first - right.first);
      if (leftTimes.some((timeMs, at) => timeMs !== right.timesMs[offset + at])) return "conflicting";
      if (last > shared) shared = last;
    }
  }
  return shared;
}
