import type { Cluster } from "../../scenario/model/cluster.ts";
import type { Change } from "../../scenario/model/what-if-change.ts";
import { startOrder } from "./describe-change.ts";
import { moveInStartOrder } from "./propose-changes-to-make-server-win.ts";
import type { Trials } from "./rerun-with-changes.ts";
import type { ExplainedRun, StartOrder } from "./result-types.ts";

/** A list of scenario changes in which one `change` was made smaller (`instead`) or removed (null). */
interface ReducedChanges {
  readonly change: Change;
  readonly instead: Change | null;
  readonly changes: readonly Change[];
}

/** A smaller set of scenario changes that `--why-not` tried, but that did not make the server win. */
interface FailedReduction extends ReducedChanges {
  readonly run: ExplainedRun;
}

/** The smallest scenario changes that make a server win, and the even smaller attempts that failed. */
interface Minimal {
  readonly changes: readonly Change[];
  readonly attempts: readonly FailedReduction[];
}

/**
 * Reduces scenario changes to the minimum that makes the chosen server win. Returns undefined if a simulation cannot
 * run.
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

/** Removes one scenario change from a list. Removing a server's role change also removes its quorum group change. */
function without(changes: readonly Change[], removed: Change): Change[] {
  return changes.filter(
    (change) =>
      change !== removed && !(removed.field === "role" && change.field === "group" && change.sid === removed.sid),
  );
}

/**
 * Makes one scenario change in a list slightly smaller, such as a zxid by 1. Returns undefined if it cannot be reduced.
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

/** Starts server `sid` one scenario step later. Returns null if that puts it back where it originally started. */
function laterStart(order: StartOrder, originalOrder: StartOrder, sid: number): Change | null {
  const place = (sids: StartOrder) => sids.findIndex((step) => step.includes(sid));
  const next = place(order) + 1;
  return next < place(originalOrder) ? { field: "start", order: moveInStartOrder(order, sid, next) } : null;
}

/**
 * Lowers the zxid or epoch in one scenario change as far as possible while the chosen server still wins.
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
