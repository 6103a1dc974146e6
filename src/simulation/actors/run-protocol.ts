import { InputError } from "../../errors/input-error.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import type { ProtocolResult } from "../../trace/format/protocol-events.ts";
import { ActorSimulation, maxInputs } from "./actor-simulation.ts";
import { countFirstElectors } from "./first-election.ts";
import { createInitialState, type InitialState } from "./initial-state.ts";
import type { Message, Protocol, UntimedEvent } from "./protocol.ts";
import type { Emit } from "./reporter.ts";
import type { RunListener } from "./run-listener.ts";

/**
 * Runs a cluster's steps under a protocol other than ZooKeeper's own, and tells what happened. As with `simulate`, the
 * same cluster and options give the same events and the same result.
 *
 * @param options the protocol's part of the description, every default filled in
 * @param emit given each event as it happens
 * @param observer told what is no part of the trace
 * @param opening that of another run of the same cluster with another seed, where there was one
 * @returns the last line of a trace
 * @throws InputError when the protocol does not come to rest within the limit on events
 */
export function runProtocol<S, M extends Message, E extends UntimedEvent, O>(
  protocol: Protocol<S, M, E, O>,
  cluster: Cluster,
  options: O,
  emit?: Emit,
  observer?: RunListener,
  opening: InitialState<S, M, E, O> = createInitialState(protocol, cluster, options),
): ProtocolResult {
  const electors = countFirstElectors(cluster, opening.up);
  if ((protocol.minElectionInputs?.(electors) ?? 0) > maxInputs) {
    throw new InputError([{ fault: ["electionTooLarge", electors, maxInputs] }]);
  }
  const actors = new ActorSimulation(protocol, cluster, opening, emit, observer);
  cluster.steps.forEach((step, index) => {
    actors.run(step, index);
  });
  return actors.result(cluster.expect);
}
