import { InputError } from "../../errors/input-error.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import type { ProtocolResult } from "../../trace/format/protocol-events.ts";
import type { Emit } from "./emit-trace-events.ts";
import { countFirstElectionVoters } from "./first-election.ts";
import { createInitialState, type InitialState } from "./initial-state.ts";
import type { RunListener } from "./listener.ts";
import type { Message, Protocol, UntimedEvent } from "./protocol.ts";
import { ActorSimulation, maxInputs } from "./simulation-loop.ts";

/**
 * Simulates a scenario with a protocol such as Raft. The same cluster and options always give the same trace.
 *
 * @param options the protocol's options from the scenario, with defaults filled in
 * @param emit called with each event as it happens
 * @param listener receives information that is not in the trace
 * @param initialState the initial state; runs that differ only in their seed can share it
 * @returns the last line of the trace
 * @throws InputError if the protocol does not settle within the event limit
 */
export function runProtocol<S, M extends Message, E extends UntimedEvent, O>(
  protocol: Protocol<S, M, E, O>,
  cluster: Cluster,
  options: O,
  emit?: Emit,
  listener?: RunListener,
  initialState: InitialState<S, M, E, O> = createInitialState(protocol, cluster, options),
): ProtocolResult {
  const voters = countFirstElectionVoters(cluster, initialState.up);
  if ((protocol.minElectionInputs?.(voters) ?? 0) > maxInputs) {
    throw new InputError([{ fault: ["electionTooLarge", voters, maxInputs] }]);
  }
  const simulation = new ActorSimulation(protocol, cluster, initialState, emit, listener);
  cluster.steps.forEach((step, index) => {
    simulation.run(step, index);
  });
  return simulation.result(cluster.expect);
}
