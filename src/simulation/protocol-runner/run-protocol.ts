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
 * The same cluster and options always give the same trace. Returns its last line.
 *
 * @throws InputError if the protocol does not settle within the limit of inputs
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
