/** Builds traces for the tests of explanations. */

import type { Cluster } from "../../../src/scenario/model/cluster.ts";
import { traceHeader } from "../../../src/simulation/trace-header.ts";
import type { TraceLine } from "../../../src/trace/format/events.ts";
import { simulate } from "../../../src/zookeeper/simulation/simulate.ts";

/** Simulates a cluster and returns the lines of its trace, including the header and the result. */
export function linesOf(cluster: Cluster): TraceLine[] {
  const lines: TraceLine[] = [traceHeader(cluster)];
  const result = simulate(cluster, (event) => lines.push(event));
  return [...lines, result];
}
