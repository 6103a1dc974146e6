import type { Cluster } from "../../scenario/model/cluster.ts";
import { type Change, formatChanges } from "../../scenario/model/what-if-change.ts";
import { findFirstDivergence } from "../explain/first-difference.ts";
import { toChangeFact } from "./describe-change.ts";
import type { Runner } from "./rerun-with-changes.ts";
import type { WhatIf } from "./result-types.ts";

/** @throws InputError if the changes make the cluster invalid */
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
