import type { Cluster } from "../../scenario/model/cluster.ts";
import type { Change } from "../../scenario/model/what-if-change.ts";
import { startOrder } from "./describe-change.ts";
import { moveInStartOrder } from "./propose-changes-to-make-server-win.ts";
import type { Trials } from "./rerun-with-changes.ts";
import type { ExplainedRun, StartOrder } from "./result-types.ts";

/**
 * An attempt to make the server win with less: in `changes`, one `change` is replaced by the smaller `instead`. If
 * `instead` is null, the change is left out.
 */
interface ReducedChanges {
  readonly change: Change;
  readonly instead: Change | null;
  readonly changes: readonly Change[];
}

/** Scenario changes that turned out too small to make the server win. `run` is the simulation that shows this. */
interface FailedReduction extends ReducedChanges {
  readonly run: ExplainedRun;
}

/** The smallest scenario changes that make a server win. `attempts` lists the smaller changes with which it lost. */
interface Minimal {
  readonly changes: readonly Change[];
  readonly attempts: readonly FailedReduction[];
}

/**
 * Makes scenario changes as small as possible while the server still wins. Returns undefined if a required simulation
 * cannot run, for example because `maxRuns` is reached.
 */
export function minimizeChanges(trials: Trials, changes: readonly Change[]): Minimal | undefined {
  let kept = dropUnneededChanges(trials, changes);
  for (;;) {
    const smaller = kept.flatMap((change) => nextSmaller(trials, kept, change) ?? []);
    const enough = smaller.find((tried) => trials.wins(tried.changes));
    if (!enough) return proveMinimal(trials, kept, smaller);
    kept = findLowestValue(trials, kept, enough);
  }
}

function dropUnneededChanges(trials: Trials, changes: readonly Change[]): readonly Change[] {
  const needless = [...changes].reverse().find((change) => trials.wins(without(changes, change)));
  return needless ? dropUnneededChanges(trials, without(changes, needless)) : changes;
}

function proveMinimal(
  trials: Trials,
  changes: readonly Change[],
  smaller: readonly ReducedChanges[],
): Minimal | undefined {
  const attempts = smaller.flatMap((tried) => {
    const run = trials.runWith(tried.changes)?.run;
    return run ? [{ ...tried, run }] : [];
  });
  return attempts.length === smaller.length ? { changes, attempts } : undefined;
}

/** Returns `changes` without `removed`. Removing a server's new role also removes its new quorum group. */
function without(changes: readonly Change[], removed: Change): Change[] {
  return changes.filter(
    (change) =>
      change !== removed && !(removed.field === "role" && change.field === "group" && change.sid === removed.sid),
  );
}

/**
 * Returns `changes` with `change` made slightly smaller, such as a zxid lowered by 1. Returns undefined for a change of
 * quorum group, which cannot be made smaller.
 */
function nextSmaller(trials: Trials, changes: readonly Change[], change: Change): ReducedChanges | undefined {
  if (change.field === "group") return undefined;
  const instead = reduceChange(trials, change);
  if (!instead) return { change, instead, changes: without(changes, change) };
  return { change, instead, changes: replaceChange(changes, change, instead) };
}

function replaceChange(changes: readonly Change[], change: Change, instead: Change): Change[] {
  return changes.map((other) => (other === change ? instead : other));
}

/** Makes a scenario change slightly smaller, such as a zxid lowered by 1. Returns null if that undoes the change. */
function reduceChange({ cluster, sid }: Trials, change: Change): Change | null {
  if (change.field === "start") return laterStart(change.order, startOrder(cluster), sid);
  const range = rangeOf(cluster, change);
  return range && range.value - range.was > 1n ? withValue(change, range.value - 1n) : null;
}

/** Moves server `sid` one step later in the start order. Returns null if that is its original position. */
function laterStart(order: StartOrder, originalOrder: StartOrder, sid: number): Change | null {
  const place = (sids: StartOrder) => sids.findIndex((step) => step.includes(sid));
  const next = place(order) + 1;
  return next < place(originalOrder) ? { field: "start", order: moveInStartOrder(order, sid, next) } : null;
}

/**
 * Finds the lowest zxid or epoch with which the server still wins, by binary search.
 *
 * @param smaller the change to lower, with a value that is known to win
 */
function findLowestValue(trials: Trials, changes: readonly Change[], smaller: ReducedChanges): readonly Change[] {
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
