import type { Cluster } from "../../scenario/model/cluster.ts";
import type { Change } from "../../scenario/model/what-if-change.ts";
import { startOrder } from "./describe-change.ts";
import { moveInStartOrder } from "./propose-changes.ts";
import type { Trials } from "./rerun-with-changes.ts";
import type { ExplainedRun, StartOrder } from "./result-types.ts";

/**
 * A set of scenario changes in which one change was reduced. `change` is the original, and `instead` is its
 * replacement, or null if it was removed.
 */
interface Smaller {
  readonly change: Change;
  readonly instead: Change | null;
  readonly changes: readonly Change[];
}

/** A reduced set of scenario changes that is no longer enough to make the server win, with the run that shows this. */
interface Failed extends Smaller {
  readonly run: ExplainedRun;
}

/**
 * A minimal set of scenario changes that make a server win. `attempts` holds the runs in which smaller changes failed.
 */
interface Minimal {
  readonly changes: readonly Change[];
  readonly attempts: readonly Failed[];
}

/**
 * Shrinks a set of scenario changes that make a server win, until no change can be reduced or removed. Returns
 * undefined if a run needed to confirm the result is invalid or exceeds the run limit.
 */
export function minimizeChanges(trials: Trials, changes: readonly Change[]): Minimal | undefined {
  let kept = withoutNeedless(trials, changes);
  for (;;) {
    const smaller = kept.flatMap((change) => nextSmaller(trials, kept, change) ?? []);
    const enough = smaller.find((tried) => trials.wins(tried.changes));
    if (!enough) return proveMinimal(trials, kept, smaller);
    kept = findLowestValue(trials, kept, enough);
  }
}

function withoutNeedless(trials: Trials, changes: readonly Change[]): readonly Change[] {
  const needless = [...changes].reverse().find((change) => trials.wins(without(changes, change)));
  return needless ? withoutNeedless(trials, without(changes, needless)) : changes;
}

function proveMinimal(trials: Trials, changes: readonly Change[], smaller: readonly Smaller[]): Minimal | undefined {
  const attempts = smaller.flatMap((tried) => {
    const run = trials.of(tried.changes)?.run;
    return run ? [{ ...tried, run }] : [];
  });
  return attempts.length === smaller.length ? { changes, attempts } : undefined;
}

/** Removes one change. Removing a role change also removes the group change that depends on it. */
function without(changes: readonly Change[], left: Change): Change[] {
  return changes.filter(
    (change) => change !== left && !(left.field === "role" && change.field === "group" && change.sid === left.sid),
  );
}

/**
 * Returns the set of scenario changes with `change` reduced by one step, such as a zxid lowered by 1. Returns undefined
 * for a group change, which cannot be reduced.
 */
function nextSmaller(trials: Trials, changes: readonly Change[], change: Change): Smaller | undefined {
  if (change.field === "group") return undefined;
  const instead = smallerThan(trials, change);
  if (!instead) return { change, instead, changes: without(changes, change) };
  return { change, instead, changes: replaceChange(changes, change, instead) };
}

function replaceChange(changes: readonly Change[], change: Change, instead: Change): Change[] {
  return changes.map((other) => (other === change ? instead : other));
}

/**
 * Reduces a scenario change by one step, such as a zxid lowered by 1. Returns null if nothing of the change would
 * remain.
 */
function smallerThan({ cluster, sid }: Trials, change: Change): Change | null {
  if (change.field === "start") return laterStart(change.order, startOrder(cluster), sid);
  const range = rangeOf(cluster, change);
  return range && range.value - range.was > 1n ? withValue(change, range.value - 1n) : null;
}

/** Returns the start order with the server one step later, or null if that would be its original position. */
function laterStart(order: StartOrder, was: StartOrder, sid: number): Change | null {
  const place = (sids: StartOrder) => sids.findIndex((step) => step.includes(sid));
  const next = place(order) + 1;
  return next < place(was) ? { field: "start", order: moveInStartOrder(order, sid, next) } : null;
}

/**
 * Uses binary search to lower one changed zxid or epoch as far as the server still wins. Returns the updated changes.
 *
 * @param smaller a reduced set of changes with which the server is known to win
 */
function findLowestValue(trials: Trials, changes: readonly Change[], smaller: Smaller): readonly Change[] {
  const { change } = smaller;
  const range = smaller.instead && rangeOf(trials.cluster, smaller.instead);
  if (!range) return smaller.changes;
  let { was: low, value: high } = range;
  while (high - low > 1n) {
    const middle = (low + high) / 2n;
    if (trials.wins(replaceChange(changes, change, withValue(change, middle)))) high = middle;
    else low = middle;
  }
  return replaceChange(changes, change, withValue(change, high));
}

/** Returns the original and the new value of a zxid or epoch change. Undefined for other changes. */
function rangeOf(cluster: Cluster, change: Change): { was: bigint; value: bigint } | undefined {
  const server = "sid" in change ? cluster.servers.find(({ sid }) => sid === change.sid) : undefined;
  if (!server || (change.field !== "zxid" && change.field !== "epoch")) return undefined;
  return { was: BigInt(server[change.field]), value: BigInt(change.value) };
}

function withValue(change: Change, value: bigint): Change {
  if (change.field === "zxid") return { ...change, value };
  return change.field === "epoch" ? { ...change, value: Number(value) } : change;
}
