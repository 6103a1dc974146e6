import { InputError } from "../../errors/input-error.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import { traceHeader } from "../../simulation/trace-header.ts";
import type { Header, ResultEvent, TraceEvent } from "../../trace/format/events.ts";
import { simulate } from "../../zookeeper/simulation/simulate.ts";
import { applyChange, toCluster } from "./apply-edit.ts";
import type { Change } from "./edit-types.ts";

interface Trace {
  readonly header: Header;
  readonly events: readonly TraceEvent[];
  readonly result: ResultEvent;
}

export interface SimulatedRun {
  readonly cluster: Cluster;
  readonly changes: readonly Change[];
  trace(): Trace;
}

/**
 * Skips a change that is impossible or makes the simulation exceed a limit. Returns undefined if the scenario itself is
 * invalid.
 */
export function runScenario(description: unknown, requested: readonly Change[]): SimulatedRun | undefined {
  const original = toCluster(description);
  if (!original) return undefined;
  let cluster = original;
  const changes = requested.filter((change) => {
    const changed = applyChange(cluster, change);
    cluster = changed ?? cluster;
    return changed !== undefined;
  });
  // Without edits, the page may already contain the animation, so simulate only when the trace is needed.
  if (changes.length === 0) return { cluster, changes, trace: () => recordTrace(original) };
  try {
    const trace = recordTrace(cluster);
    return { cluster, changes, trace: () => trace };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return runScenario(description, changes.slice(0, -1));
  }
}

function recordTrace(cluster: Cluster): Trace {
  const events: TraceEvent[] = [];
  const result = simulate(cluster, (event) => events.push(event));
  return { header: traceHeader(cluster), events, result };
}
