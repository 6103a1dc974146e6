import { Explainer } from "../../../../src/core/explain/explainer.ts";
import type { RerunnableScenario } from "../../../../src/core/explain/what-if/rerun.ts";
import type { ExplainedRun } from "../../../../src/core/explain/what-if/results.ts";
import { RunWritesTracker } from "../../../../src/core/explain/what-if/write-losses.ts";
import type { Cluster } from "../../../../src/core/scenario/model/cluster.ts";
import { hasPossiblePast } from "../../../../src/core/scenario/normalize/check-past.ts";
import { simulate } from "../../../../src/core/simulation/simulate.ts";
import { traceHeader } from "../../../../src/core/simulation/trace-header.ts";
import { applyChanges, builtin } from "../../../../src/wiring/protocols/parse-scenario.ts";

/** Returns the built-in scenario with this name. */
export function scenario(name: string): Cluster {
  const found = builtin(name);
  if (!found) throw new Error(`no scenario ${name}`);
  return found;
}

/** Simulates a cluster and explains what happened. */
export function run(cluster: Cluster): ExplainedRun {
  const explainer = new Explainer(traceHeader(cluster), { condenses: false });
  const writes = new RunWritesTracker(traceHeader(cluster));
  let line = 1;
  const result = simulate(cluster, (event) => {
    line += 1;
    explainer.add(event, line);
    writes.add(event, line);
  });
  return { explanation: explainer.finish(result, line + 1), result, writes: writes.finish(hasPossiblePast(cluster)) };
}

/** Runs a cluster once, and returns it in the form that the what-if search needs. */
export function makeRerunnable(cluster: Cluster): RerunnableScenario {
  return { cluster, before: run(cluster), change: applyChanges, run };
}
