import type { Address, ClusterView, Input, Outcome, Protocol } from "../protocol-runner/protocol.ts";
import { newClient, sessionQuietMs } from "../zookeeper-clients/client.ts";
import { areSessionsStable, emptyStore, storeStep, storeWithLeader } from "../zookeeper-clients/service.ts";
import {
  leaderPath,
  type RaceEvent,
  type RaceMessage,
  type RaceOptions,
  type RaceState,
  type RaceStep,
  type Service,
} from "./model.ts";
import { replicaStep, roleOf } from "./replica.ts";

/**
 * Naive leader election with ZooKeeper. Each partition has one ephemeral znode, which all replicas watch. The replica
 * that creates the znode leads.
 */
export const znodeRace: Protocol<RaceState, RaceMessage, RaceEvent, RaceOptions> = {
  name: "znode-race",
  begin({ servers, options }) {
    const nobody = Array.from({ length: options.partitions }, () => null);
    const states = new Map<Address, RaceState>();
    for (const { sid } of servers) {
      states.set(sid, { kind: "replica", sid, up: false, client: newClient(options.sessionTimeout), leaders: nobody });
    }
    const parents = nobody.map((_, index) => parentPath(index + 1));
    const store = emptyStore(parents);
    return states.set("zookeeper", { kind: "service", store, timeoutMs: options.sessionTimeout });
  },
  step: (state, input) => (state.kind === "service" ? serviceStep(state, input) : replicaStep(state, input)),
  crash(state) {
    if (state.kind === "service") return state;
    const { client, leaders } = state;
    return { ...state, up: false, client: newClient(client.timeoutMs), leaders: leaders.map(() => null) };
  },
  status(state) {
    if (state.kind === "service") return { state: "FOLLOWING", leader: null };
    const leads = state.leaders.filter((leader) => leader === state.sid).length;
    return { state: roleOf(state), leader: state.leaders[0] ?? null, leads };
  },
  quietMs: ({ options }) => sessionQuietMs(options.sessionTimeout),
  outcome,
  // The servers only react to ZooKeeper, so nothing more happens once no session is about to open or expire.
  atRest(view, _, latencyMs) {
    const { states } = view;
    const service = states.get("zookeeper");
    const replicas = [...states.values()].filter((state) => state.kind === "replica");
    return service?.kind === "service" && areSessionsStable(service.store, replicas, view, latencyMs);
  },
};

function parentPath(partition: number): string {
  return `/partition-${partition}`;
}

function serviceStep(state: Service, input: Input<RaceMessage>): RaceStep {
  if (input.kind === "release") {
    return { state, effects: [{ kind: "event", event: { type: "holds", watches: state.store.held } }] };
  }
  const step = input.kind === "initial-leader" ? withLeader(state, input) : storeStep(state.store, input);
  return { state: step.state === state.store ? state : { ...state, store: step.state }, effects: step.effects };
}

/** The initial leader owns the znodes of all partitions, and every running server watches them. */
function withLeader(
  { store, timeoutMs }: Service,
  { leader, up }: Extract<Input<RaceMessage>, { kind: "initial-leader" }>,
) {
  const paths = [...store.znodes.values()].map(({ path }) => `${path}/leader`);
  const data = String(leader);
  return storeWithLeader(store, {
    up,
    timeoutMs,
    znodes: paths.map((path) => ({ path, data, owner: leader })),
    watches: paths.flatMap((path) => up.map((sid) => ({ sid, path, on: "data" as const }))),
  });
}

/** Describes partition 1 only. An owner that is down or cut off from ZooKeeper does not count. */
function outcome({ states, running, reachable }: ClusterView<RaceState>): Outcome {
  const service = states.get("zookeeper");
  const isAvailable = (sid: number) => running(sid) && reachable(sid, "zookeeper");
  const eligible = [...states.values()].flatMap((state) =>
    state.kind === "replica" && isAvailable(state.sid) ? [state.sid] : [],
  );
  if (service?.kind !== "service") return { leader: null, eligible };
  const owner = service.store.znodes.get(leaderPath(1))?.owner ?? null;
  const state = owner === null ? undefined : states.get(owner);
  const leads = state?.kind === "replica" && owner !== null && isAvailable(owner) && roleOf(state) === "LEADING";
  return { leader: leads ? owner : null, eligible, watches: service.store.held };
}
