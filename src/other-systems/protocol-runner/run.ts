import { InputError } from "../../core/errors/input-error.ts";
import type { Cluster } from "../../core/scenario/model/cluster.ts";
import { Links } from "../../core/simulation/network-links.ts";
import type { ProtocolResult } from "../../core/trace/format/protocol-events.ts";
import { createInitialState, type InitialState } from "./initial-state.ts";
import type { Message, Protocol, UntimedEvent } from "./protocol.ts";
import type { Emit, RunListener } from "./reporter.ts";
import { ActorSimulation, maxInputs } from "./simulation-loop.ts";

/**
 * Simulates a protocol, and returns the last line of its trace. The same cluster and options give the same trace.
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
  cluster.steps.slice(0, listener?.stepCount).forEach((step, index) => {
    simulation.run(step, index);
  });
  return simulation.result(cluster.expect);
}

/**
 * The servers that will vote after the first step, for rejecting a huge simulation before it runs. Returns 0 unless the
 * step starts a leaderless cluster or crashes the leader, and also if the election might not finish.
 */
function countFirstElectionVoters(cluster: Cluster, up: readonly number[]): number {
  const { leader, network, steps } = cluster;
  const [step] = steps;
  if (!step || step.forMs !== undefined || network.loss === 1 || Links.of(cluster) !== null) return 0;
  const { action } = step;
  if (leader === null) return action.kind === "start" ? action.sids.length : 0;
  return action.kind === "fail" && action.sids.includes(leader) ? up.length - action.sids.length : 0;
}
