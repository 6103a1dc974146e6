/** Helpers that simulate Elasticsearch's Zen discovery and return its trace events. */

import { resolveProtocolOptions } from "../../../src/app/protocols/parse-scenario.ts";
import type { ZenTrace } from "../../../src/protocols/elasticsearch/facts.ts";
import type { elasticsearchExtension } from "../../../src/protocols/elasticsearch/options.ts";
import { zen } from "../../../src/protocols/elasticsearch/protocol.ts";
import type { Cluster } from "../../../src/scenario/model/cluster.ts";
import { runProtocol } from "../../../src/simulation/protocol-runner/run.ts";
import { traceHeader } from "../../../src/simulation/trace-header.ts";
import type { OwnEvent } from "../../../src/trace/format/protocol-events.ts";
import { read } from "../../scenario/helpers.ts";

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
