import type { Cluster } from "../../core/scenario/model/cluster.ts";
import type { Address, Effect, Ensemble, Message, Protocol, UntimedEvent } from "./protocol.ts";

/** Involves no randomness, so runs with different seeds can share it. */
export interface InitialState<S, M, E, O> {
  readonly ensemble: Ensemble<O>;
  readonly states: ReadonlyMap<Address, S>;
  readonly up: readonly number[];
  /** The running timers of the initial leader and its followers. */
  readonly timers: readonly { readonly address: Address; readonly timer: TimerEffect<M, E> }[];
}

export type TimerEffect<M, E> = Extract<Effect<M, E>, { kind: "timer" }>;

/** All servers are down unless the scenario starts with a leader. */
export function createInitialState<S, M extends Message, E extends UntimedEvent, O>(
  protocol: Protocol<S, M, E, O>,
  cluster: Cluster,
  options: O,
): InitialState<S, M, E, O> {
  const { servers, leader, steps } = cluster;
  const ensemble: Ensemble<O> = { servers, leader, options };
  const states = new Map(protocol.begin(ensemble));
  if (leader === null) return { ensemble, states, up: [], timers: [] };
  const startedLater = new Set(steps.flatMap(({ action }) => (action.kind === "start" ? action.sids : [])));
  const up = servers.map(({ sid }) => sid).filter((sid) => !startedLater.has(sid));
  const timers: { address: Address; timer: TimerEffect<M, E> }[] = [];
  for (const [address, state] of states) {
    if (address !== "zookeeper" && !up.includes(address)) continue;
    const step = protocol.step(state, { kind: "initial-leader", leader, up });
    states.set(address, step.state);
    for (const effect of step.effects) if (effect.kind === "timer") timers.push({ address, timer: effect });
  }
  return { ensemble, states, up, timers };
}
