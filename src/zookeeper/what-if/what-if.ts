import type { Cluster } from "../../scenario/model/cluster.ts";
import { type Change, formatChanges } from "../../scenario/model/what-if-change.ts";
import { findFirstDivergence } from "../explain/first-divergence.ts";
import { toChangeFact } from "./change-fact.ts";
import type { WhatIf } from "./facts.ts";
import type { Runner } from "./trials.ts";

/**
 * A scenario, the same with changes, and where they part.
 * @throws {InputError} when the cluster cannot be changed so
 */
export function runWhatIf(cluster: Cluster, changes: readonly Change[], { change, run }: Runner): WhatIf {
  const [before, after] = [run(cluster), run(change(cluster, changes))];
  return {
    changes: changes.map((change) => toChangeFact(change, cluster)),
    text: formatChanges(changes),
    before,
    after,
    parting: findFirstDivergence(before.explanation, after.explanation),
  };
}
