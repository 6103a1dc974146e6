/** Simulates a scenario with the user's changes. */
import { InputError } from "../../errors/input-error.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import { traceHeader } from "../../simulation/trace-header.ts";
import type { Header, ResultEvent, TraceEvent } from "../../trace/format/events.ts";
import { simulate } from "../../zookeeper/simulation/simulate.ts";
import { applyChange, toCluster } from "./apply-change.ts";
import type { Change } from "./change.ts";

export interface SimulatedRun {
  readonly cluster: Cluster;
  /** The requested changes that were possible. */
  readonly changes: readonly Change[];
  readonly trace: { readonly header: Header; readonly events: readonly TraceEvent[]; readonly result: ResultEvent };
}

/** Skips each change that is impossible or exceeds a limit. Returns undefined if the scenario itself cannot run. */
export function runScenario(description: unknown, requested: readonly Change[]): SimulatedRun | undefined {
  const original = toCluster(description);
  if (!original) return undefined;
  let cluster = original;
  const changes = requested.filter((change) => {
    const changed = applyChange(cluster, change);
    cluster = changed ?? cluster;
    return changed !== undefined;
  });
  try {
    const events: TraceEvent[] = [];
    const result = simulate(cluster, (event) => events.push(event));
    return { cluster, changes, trace: { header: traceHeader(cluster), events, result } };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return changes.length > 0 ? runScenario(description, changes.slice(0, -1)) : undefined;
  }
}
