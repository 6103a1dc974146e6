import { InputError } from "../../errors/input-error.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import type { ProtocolResult } from "../../trace/format/protocol-events.ts";
import { countFirstElectors } from "./count-first-election-voters.ts";
import { createInitialState, type InitialState } from "./initial-state.ts";
import type { Message, Protocol, UntimedEvent } from "./protocol-interface.ts";
import type { RunListener } from "./run-listener.ts";
import { ActorSimulation, maxInputs } from "./simulation-loop.ts";
import type { Emit } from "./trace-reporter.ts";

/**
 * Simulates a scenario with a protocol such as Raft. The same cluster and options always give the same trace.
 *
 * @param options the protocol's options from the scenario, with defaults filled in
 * @param emit called with each event as it happens
 * @param observer receives information that is not in the trace
 * @param opening the initial state; runs that differ only in their seed can share it
 * @returns the last line of the trace
 * @throws InputError if the protocol does not settle within the event limit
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
