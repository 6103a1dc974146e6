/** Helpers that simulate Elasticsearch's Zen discovery and return its trace events. */

import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import { traceHeader } from "../../../src/core/simulation/trace-header.ts";
import type { OwnEvent } from "../../../src/core/trace/format/protocol-events.ts";
import type { ZenTrace } from "../../../src/other-systems/elasticsearch/facts.ts";
import type { elasticsearchExtension } from "../../../src/other-systems/elasticsearch/options.ts";
import { zen } from "../../../src/other-systems/elasticsearch/protocol.ts";
import { runProtocol } from "../../../src/other-systems/protocol-runner/run.ts";
import { resolveProtocolOptions } from "../../../src/wiring/protocols/parse-scenario.ts";
import { read } from "../../core/scenario/helpers.ts";

/** Simulates a scenario with the Elasticsearch protocol and returns its trace. */
export async function simulateScenario(description: object): Promise<ZenTrace> {
  return run(await read(JSON.stringify({ protocol: "elasticsearch", ...description }), "cluster.json"));
}

export function run(cluster: Cluster): ZenTrace {
  const events: OwnEvent[] = [];
  const options = resolveProtocolOptions({ ...cluster, protocol: "elasticsearch" }) as ReturnType<
    typeof elasticsearchExtension.options
  >;
  const result = runProtocol(zen, cluster, options, (event) => events.push(event));
  return { header: traceHeader(cluster), events, result } as unknown as ZenTrace;
}

/** Returns the nodes that could be elected, for each time that a scenario step leaves the cluster without a master. */
export function findEligibleNodes(cluster: Cluster): (readonly number[])[] {
  const options = resolveProtocolOptions({ ...cluster, protocol: "elasticsearch" }) as ReturnType<
    typeof elasticsearchExtension.options
  >;
  const found: (readonly number[])[] = [];
  const vacant = (sids: readonly number[]) => found.push(sids);
  runProtocol(zen, cluster, options, undefined, { messages: false, onRandomNumber: () => {}, onNoLeader: vacant });
  return found;
}

/** Returns the trace's events of one type, as untyped records. */
export function eventsOfType(trace: ZenTrace, type: string): Record<string, unknown>[] {
  return trace.events.filter((event) => event.type === type) as unknown as Record<string, unknown>[];
}
