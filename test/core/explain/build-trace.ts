/** Builds traces for the tests of explanations. */

import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import { simulate } from "../../../src/core/simulation/simulate.ts";
import { traceHeader } from "../../../src/core/simulation/trace-header.ts";
import type { TraceLine } from "../../../src/core/trace/format/events.ts";

/** Simulates a cluster and returns the lines of its trace, including the header and the result. */
export function linesOf(cluster: Cluster): TraceLine[] {
  const lines: TraceLine[] = [traceHeader(cluster)];
  const result = simulate(cluster, (event) => lines.push(event));
  return [...lines, result];
}
