import type {
  Address,
  ClusterView,
  Ensemble,
  Input,
  Outcome,
  Protocol,
} from "../../../simulation/protocol-runner/protocol-interface.ts";
import { areSessionsStable } from "../../zookeeper-clients/algorithm/check-all-sessions-connected.ts";
import { newClient } from "../../zookeeper-clients/algorithm/client-session.ts";
import { pingIntervalMs } from "../../zookeeper-clients/algorithm/sessions.ts";
import {
  emptyStore,
  storeStep,
  storeWithLeader,
} from "../../zookeeper-clients/algorithm/simulated-zookeeper-service.ts";
import type { Store } from "../../zookeeper-clients/algorithm/znodes-and-sessions-state.ts";
import { contenderStep, initialPath, initialQueue } from "./leader-latch-participant.ts";
import {
  type Contender,
  type CuratorEvent,
  type CuratorMessage,
  type CuratorOptions,
  type CuratorState,
  type CuratorStep,
  parentOf,
  prefixOf,
  type QueueEvent,
  type Service,
} from "./state-and-option-types.ts";

/**
 * Curator's two elections, LeaderLatch and LeaderSelector. Each server joins a queue by creating an ephemeral
 * sequential znode. The first server in the queue leads.
 */
export const curator: Protocol<CuratorState, CuratorMessage, CuratorEvent, CuratorOptions> = {
  name: "curator",
  begin({ servers, options }) {
    const states = new Map<Address, CuratorState>(servers.map(({ sid }) => [sid, contender(sid, options)]));
    return states.set("zookeeper", { kind: "service", store: emptyStore([parentOf(options)]), options });
  },
  step(state, input) {
    if (state.kind === "service") return serviceStep(state, input);
    const { contender, effects } = contenderStep(state, input);
    return { state: contender, effects };
  },
  crash(state) {
    return state.kind === "service" ? state : contender(state.sid, state.options);
  },
  status(state) {
    if (state.kind === "service") return { state: "OBSERVING", leader: null };
    const { role, sid, predecessor } = state;
    return { state: role, leader: role === "LEADING" ? sid : null, behind: predecessor?.owner ?? null };
  },
  quietMs({ options: { sessionTimeout, turnMs } }: Ensemble<CuratorOptions>) {
    // Two things can still happen after a long silence: a session expires, or a LeaderSelector's time as leader
    // (`turnMs`) runs out. Wait for the longer one. Add two ping intervals, so that a client has time to notice an
    // expired session.
    return Math.max(sessionTimeout, turnMs) + 2 * pingIntervalMs(sessionTimeout);
  },
  outcome,
  // Tells the simulator whether it can stop early. With LeaderLatch, it can once all ZooKeeper sessions are stable.
  // With LeaderSelector, it never can, because the servers keep taking turns as leader.
  atRest(view, { options }, latencyMs) {
    const { states } = view;
    const service = states.get("zookeeper");
    if (service?.kind !== "service" || options.recipe !== "LeaderLatch") return false;
    const contenders = [...states.values()].filter((state) => state.kind === "contender");
    return areSessionsStable(service.store, contenders, view, latencyMs);
  },
};

function contender(sid: number, options: CuratorOptions): Contender {
  const client = newClient(options.sessionTimeout);
  return {
    kind: "contender",
    sid,
    options,
    client,
    role: "DOWN",
    znodePath: null,
    creating: false,
    predecessor: null,
    turns: 0,
  };
}

function serviceStep(state: Service, input: Input<CuratorMessage>): CuratorStep {
  const { store, options } = state;
  if (input.kind === "release") return { state, effects: [{ kind: "event", event: queueEvent(store, options) }] };
  if (input.kind === "initial-leader") {
    const step = withLeader(state, input);
    return { state: { ...state, store: step.state }, effects: step.effects };
  }
  const step = storeStep(store, input);
  if (step.state === store) return { state, effects: step.effects };
  const changed = step.state.znodes !== store.znodes;
  const queue = changed ? [{ kind: "event" as const, event: queueEvent(step.state, options) }] : [];
  return { state: { ...state, store: step.state }, effects: [...step.effects, ...queue] };
}

function withLeader(
  { store, options }: Service,
  { leader, up }: Extract<Input<CuratorMessage>, { kind: "initial-leader" }>,
) {
  const queue = initialQueue(leader, up);
  return storeWithLeader(store, {
    up,
    timeoutMs: options.sessionTimeout,
    znodes: queue.map((owner, place) => ({ path: initialPath(options, place), data: String(owner), owner })),
    watches: queue.slice(1).map((sid, place) => ({ sid, path: initialPath(options, place), on: "data" })),
  });
}

function queueEvent(store: Store, options: CuratorOptions): QueueEvent {
  const queued = queueIn(store, options);
  return { type: "queue", places: queued.map(({ sid, path }) => ({ sid, znode: nameOf(path) })), held: store.held };
}

function queueIn({ znodes }: Store, options: CuratorOptions): { sid: number; path: string }[] {
  const found = [...znodes.values()].filter(({ path }) => path.startsWith(prefixOf(options)));
  return found
    .sort((a, b) => (a.path < b.path ? -1 : 1))
    .flatMap(({ owner, path }) => (owner === null ? [] : [{ sid: owner, path }]));
}

function nameOf(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}

/**
 * Returns the result of a Curator election, in which servers queue up by creating numbered znodes.
 *
 * `leader` is the first server in the queue, provided that it is running and knows that it leads.
 *
 * `eligible` lists the servers that would be correct leaders. Normally, this is just the first queued server that can
 * reach ZooKeeper. If there is no such server, it lists all servers that could still join the queue.
 */
function outcome(
  { states, running, reachable }: ClusterView<CuratorState>,
  { options }: Ensemble<CuratorOptions>,
): Outcome {
  const service = states.get("zookeeper");
  if (service?.kind !== "service") return { leader: null, eligible: [] };
  const available = [...states.values()].filter(
    (state): state is Contender =>
      state.kind === "contender" &&
      state.role !== "OBSERVING" &&
      running(state.sid) &&
      reachable(state.sid, "zookeeper"),
  );
  const queue = queueIn(service.store, options);
  const next = queue.find(({ path }) => available.some(({ znodePath }) => znodePath === path));
  const eligible = next ? [next.sid] : available.map(({ sid }) => sid);
  const [first] = queue;
  const state = first && states.get(first.sid);
  const leads =
    state?.kind === "contender" && running(state.sid) && state.role === "LEADING" && state.znodePath === first?.path;
  return { leader: leads ? state.sid : null, eligible, watches: service.store.held };
}
