import type { Cluster } from "../../scenario/model/cluster.ts";
import type { Change } from "../../scenario/model/what-if-change.ts";
import { startOrder } from "./describe-change.ts";
import { moveInStartOrder } from "./propose-changes.ts";
import type { Trials } from "./rerun-with-changes.ts";
import type { ExplainedRun, StartOrder } from "./result-types.ts";

/**
 * A list of scenario changes after one entry was made smaller or removed. For example, "set the zxid to 10" (`change`)
 * became "set the zxid to 9" (`instead`). `instead` is null if the entry was removed.
 */
interface ReducedChanges {
  readonly change: Change;
  readonly instead: Change | null;
  readonly changes: readonly Change[];
}

/**
 * A simulation which shows that a smaller change to the scenario is not enough to make a server win. For example, the
 * server wins with zxid 10, but lost in this run with zxid 9.
 */
interface FailedReduction extends ReducedChanges {
  readonly run: ExplainedRun;
}

/**
 * The smallest scenario changes that make a server win the election. Each run in `attempts` partly or fully undoes one
 * of these changes, and shows that the server then loses.
 */
interface Minimal {
  readonly changes: readonly Change[];
  readonly attempts: readonly FailedReduction[];
}

/**
 * Minimizes a list of scenario changes, such as a raised zxid, that make server `trials.sid` win the election. Each
 * change is removed or reduced as far as the server still wins. Returns undefined if a required simulation cannot run.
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
 * Returns the list of scenario changes without `removed`.
 *
 * Turning an observer into a voter can take two changes: a new role and a quorum group. If the role change is removed,
 * the group change is removed with it.
 */
function without(changes: readonly Change[], removed: Change): Change[] {
  return changes.filter(
    (change) =>
      change !== removed && !(removed.field === "role" && change.field === "group" && change.sid === removed.sid),
  );
}

/**
 * Returns a copy of `changes` in which `change` is reduced by one step. For example, "set the zxid to 10" becomes "set
 * the zxid to 9". A change that has no smaller form is removed.
 *
 * Returns undefined for a change of quorum group, which cannot be removed by itself.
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

/**
 * Moves a scenario change one step back towards the original scenario. For example, "set the zxid to 10" becomes "set
 * the zxid to 9". Returns null if nothing would be left of the change.
 */
function reduceChange({ cluster, sid }: Trials, change: Change): Change | null {
  if (change.field === "start") return laterStart(change.order, startOrder(cluster), sid);
  const range = rangeOf(cluster, change);
  return range && range.value - range.was > 1n ? withValue(change, range.value - 1n) : null;
}

/**
 * Moves server `sid` one step later in the start order, back towards its place in `originalOrder`. Returns the new
 * order as a scenario change, or null if the server would reach its original place.
 */
function laterStart(order: StartOrder, originalOrder: StartOrder, sid: number): Change | null {
  const place = (sids: StartOrder) => sids.findIndex((step) => step.includes(sid));
  const next = place(order) + 1;
  return next < place(originalOrder) ? { field: "start", order: moveInStartOrder(order, sid, next) } : null;
}

/**
 * Finds the lowest zxid or epoch with which server `trials.sid` still wins the election, by binary search. Returns the
 * list of scenario changes, updated with that value.
 *
 * @param smaller a reduced version of the list that is already known to win. The search continues downwards from its
 *   value. If it did not lower a zxid or epoch, its list is returned as it is.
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
