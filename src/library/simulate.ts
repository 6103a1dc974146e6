import { loadProtocol } from "../app/protocols/load-protocol.ts";
import type { RunEvent } from "../app/protocols/run-event.ts";
import type { Cluster } from "../scenario/model/cluster.ts";
import { switchProtocol } from "../scenario/normalize/protocol-options.ts";
import { traceHeader } from "../simulation/header.ts";
import type { Header, ResultEvent, TraceEvent } from "../trace/format/events.ts";
import type { AnyEvent, AnyResult, OwnEvent, ProtocolEvent, ProtocolResult } from "../trace/format/protocol-events.ts";
import { simulate as simulateZooKeeper } from "../zookeeper/simulation/simulate.ts";
import { resolveCluster, type Scenario, type ScenarioOptions } from "./scenario.ts";

/**
 * Runs a scenario's steps under ZooKeeper's election.
 *
 * The same scenario gives the same events and the same result, on any machine: time is virtual, and chance comes from
 * the scenario's seed.
 *
 * @param emit given each event as it happens; without it the run is faster by what telling costs
 * @returns the last line of a trace: who leads, and what every server came to
 * @throws InputError for what is wrong with the scenario, and when it does not settle within the limit on events
 * @throws RangeError for a scenario of another protocol, which must be loaded first: `run` does
 */
export function simulate(scenario: Scenario, emit?: (event: TraceEvent) => void): ResultEvent {
  const cluster = resolveCluster(scenario);
  if (cluster.protocol !== undefined) {
    throw new RangeError(`simulate() runs ZooKeeper's election; await run() runs a scenario of ${cluster.protocol}`);
  }
  return simulateZooKeeper(cluster, emit);
}

/** A whole trace: what happened, and what it came to. */
export interface Run<Event = AnyEvent, Result = AnyResult> {
  readonly header: Header;
  readonly events: readonly Event[];
  readonly result: Result;
}

/**
 * Runs a scenario under its protocol, whichever that is.
 *
 * @throws InputError for what is wrong with the scenario or the options
 */
export async function run(scenario: Scenario, options: ScenarioOptions = {}): Promise<Run<RunEvent>> {
  const cluster = resolveCluster(scenario, options);
  const system = await loadProtocol(cluster.protocol);
  const events: RunEvent[] = [];
  const result = system.simulate(cluster, (event) => events.push(event as RunEvent), { keepsEvents: true });
  return { header: traceHeader(cluster), events, result };
}

/**
 * Runs a cluster's steps under another protocol than it may be meant for.
 *
 * @param name of the protocol, such as `raft`
 * @param emit given each event as it happens
 * @returns the last line of a trace
 * @throws InputError when the protocol has no use for this cluster
 * @throws RangeError when there is no such protocol
 */
export async function simulateProtocol(
  name: string,
  cluster: Cluster,
  emit?: (event: ProtocolEvent | OwnEvent) => void,
): Promise<ProtocolResult> {
  const system = await loadProtocol(name);
  return system.simulate(switchProtocol(resolveCluster(cluster), name), emit) as ProtocolResult;
}
