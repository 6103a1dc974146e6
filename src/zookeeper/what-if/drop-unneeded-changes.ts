import type { Cluster } from "../../scenario/model/cluster.ts";
import type { Change } from "../../scenario/model/what-if-change.ts";
import { startOrder } from "./describe-change.ts";
import { moveInStartOrder } from "./propose-changes.ts";
import type { Trials } from "./rerun-with-changes.ts";
import type { ExplainedRun, StartOrder } from "./result-types.ts";

/** The changes after `change` was reduced to `instead`, or removed if that is null. */
interface ReducedChanges {
  readonly change: Change;
  readonly instead: Change | null;
  readonly changes: readonly Change[];
}

/** A run which shows that the reduced change is not enough. */
interface FailedReduction extends ReducedChanges {
  readonly run: ExplainedRun;
}

/** Each of `attempts` partly or fully undoes one of the changes, and shows that the server then loses. */
interface Minimal {
  readonly changes: readonly Change[];
  readonly attempts: readonly FailedReduction[];
}

/** Removes or reduces each change as far as the server still wins. Undefined if a required simulation cannot run. */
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

/** Turning an observer into a voter can take a role and a group. The group goes with the role. */
function without(changes: readonly Change[], removed: Change): Change[] {
  return changes.filter(
    (change) =>
      change !== removed && !(removed.field === "role" && change.field === "group" && change.sid === removed.sid),
  );
}

/** A change without a smaller form is removed. Undefined for a group, which cannot be removed by itself. */
function nextSmaller(trials: Trials, changes: readonly Change[], change: Change): ReducedChanges | undefined {
  if (change.field === "group") return undefined;
  const instead = reduceChange(trials, change);
  if (!instead) return { change, instead, changes: without(changes, change) };
  return { change, instead, changes: replaceChange(changes, change, instead) };
}

function replaceChange(changes: readonly Change[], change: Change, instead: Change): Change[] {
  return changes.map((other) => (other === change ? instead : other));
}

/** One step back towards the original scenario. Null if nothing would be left of the change. */
function reduceChange({ cluster, sid }: Trials, change: Change): Change | null {
  if (change.field === "start") return laterStart(change.order, startOrder(cluster), sid);
  const range = rangeOf(cluster, change);
  return range && range.value - range.was > 1n ? withValue(change, range.value - 1n) : null;
}

/** Moves `sid` one step later. Null if it would reach its original place. */
function laterStart(order: StartOrder, originalOrder: StartOrder, sid: number): Change | null {
  const place = (sids: StartOrder) => sids.findIndex((step) => step.includes(sid));
  const next = place(order) + 1;
  return next < place(originalOrder) ? { field: "start", order: moveInStartOrder(order, sid, next) } : null;
}

/** A binary search for the lowest zxid or epoch that still wins, below `smaller`, which is known to win. */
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

function rangeOf(cluster: Cluster, change: Change): { was: bigint; value: bigint } | undefined {
  const server = "sid" in change ? cluster.servers.find(({ sid }) => sid === change.sid) : undefined;
  if (!server || (change.field !== "zxid" && change.field !== "epoch")) return undefined;
  return { was: BigInt(server[change.field]), value: BigInt(change.value) };
}

function withValue(change: Change, value: bigint): Change {
  if (change.field === "zxid") return { ...change, value };
  return change.field === "epoch" ? { ...change, value: Number(value) } : change;
}
