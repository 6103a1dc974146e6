import type { Cluster } from "../../scenario/model/cluster.ts";
import type { Change } from "../../scenario/model/what-if-change.ts";
import { startOrder } from "./describe-change.ts";
import { moveInStartOrder } from "./propose-changes-to-make-server-win.ts";
import type { Trials } from "./rerun-with-changes.ts";
import type { ExplainedRun, StartOrder } from "./result-types.ts";

/**
 * A list of scenario changes in which one `change` has been reduced to `instead`, or removed if `instead` is null. It
 * is used to test whether a smaller change also makes a server win.
 */
interface ReducedChanges {
  readonly change: Change;
  readonly instead: Change | null;
  readonly changes: readonly Change[];
}

/**
 * A reduced set of scenario changes with which the `--why-not` server no longer wins. `run` is the simulation that
 * shows this.
 */
interface FailedReduction extends ReducedChanges {
  readonly run: ExplainedRun;
}

/**
 * The result of minimizing a `--why-not` suggestion: the smallest scenario `changes` that make the server win, and the
 * smaller `attempts` that failed.
 */
interface Minimal {
  readonly changes: readonly Change[];
  readonly attempts: readonly FailedReduction[];
}

/**
 * Reduces scenario changes to the minimum that still makes the `--why-not` server win. Returns undefined if a required
 * simulation cannot run, for example because the limit `maxRuns` is reached.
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

/**
 * Returns a list of scenario changes without `removed`. If `removed` changes a server's role, that server's change of
 * quorum group is removed too.
 */
function without(changes: readonly Change[], removed: Change): Change[] {
  return changes.filter(
    (change) =>
      change !== removed && !(removed.field === "role" && change.field === "group" && change.sid === removed.sid),
  );
}

/**
 * Reduces one scenario change in a list by the smallest amount, for example a zxid by 1. Returns undefined for a change
 * of quorum group, which cannot be reduced.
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
 * Finds by binary search the lowest zxid or epoch with which the `--why-not` server still wins, and returns `changes`
 * with that value.
 *
 * @param smaller the scenario change to lower, with a value that is known to win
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
