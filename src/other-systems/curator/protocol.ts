import type { Address, Input, Protocol } from "../protocol-runner/protocol.ts";
import { sessionQuietMs } from "../zookeeper-clients/client.ts";
import { areSessionsStable, emptyStore, storeStep, storeWithLeader } from "../zookeeper-clients/service.ts";
import type { Store } from "../zookeeper-clients/store.ts";
import { type Contender, ContenderStep, type CuratorMessage, initialQueue, newContender } from "./contender.ts";
import { type CuratorEvent, type CuratorOptions, isSelector, nameOf, parentPath, pathPrefix } from "./model.ts";

type Service = { readonly kind: "service"; readonly store: Store; readonly options: CuratorOptions };
export type CuratorState = Contender | Service;

export const curator: Protocol<CuratorState, CuratorMessage, CuratorEvent, CuratorOptions> = {
  name: "curator",
  begin({ servers, options }) {
    const states = new Map<Address, CuratorState>(servers.map(({ sid }) => [sid, newContender(sid, options)]));
    return states.set("zookeeper", { kind: "service", store: emptyStore([parentPath(options)]), options });
  },
  step: (state, input) =>
    state.kind === "service" ? serviceStep(state, input) : new ContenderStep(state).handle(input),
  crash: (state) => (state.kind === "service" ? state : newContender(state.sid, state.options)),
  status(state) {
    if (state.kind === "service") return { state: "OBSERVING", leader: null };
    const { role, sid, predecessor } = state;
    return { state: role, leader: role === "LEADING" ? sid : null, behind: predecessor?.owner ?? null };
  },
  // A turn, too, can end after a long silence.
  quietMs: ({ options }) => sessionQuietMs(Math.max(options.sessionTimeout, options.turnMs)),
  outcome({ states, running, reachable }) {
    const service = states.get("zookeeper");
    if (service?.kind !== "service") return { leader: null, eligible: [] };
    const queue = queueOf(service);
    const up = contendersIn(states).filter(({ sid }) => running(sid));
    const leader = up.find(({ role, znodePath }) => role === "LEADING" && znodePath === queue[0]?.path);
    const available = up.filter(({ sid, role }) => role !== "OBSERVING" && reachable(sid, "zookeeper"));
    const next = queue.find(({ path }) => available.some(({ znodePath }) => znodePath === path));
    // If no queued server can reach ZooKeeper, any server that can still join the queue may lead.
    const eligible = next ? [next.sid] : available.map(({ sid }) => sid);
    return { leader: leader?.sid ?? null, eligible, watches: service.store.held };
  },
  atRest(view, { options }, latencyMs) {
    const service = view.states.get("zookeeper");
    // Selectors keep taking turns, so they are never at rest.
    if (service?.kind !== "service" || isSelector(options)) return false;
    return areSessionsStable(service.store, contendersIn(view.states), view, latencyMs);
  },
};

function contendersIn(states: ReadonlyMap<Address, CuratorState>): Contender[] {
  return [...states.values()].filter((state) => state.kind === "contender");
}

function serviceStep(service: Service, input: Input<CuratorMessage>) {
  if (input.kind === "release") return { state: service, effects: [reportQueue(service)] };
  const isSetUp = input.kind === "initial-leader";
  const step = isSetUp ? fillQueue(service, input.leader, input.up) : storeStep(service.store, input);
  const state = { ...service, store: step.state };
  const hasChanged = !isSetUp && step.state.znodes !== service.store.znodes;
  return { state, effects: hasChanged ? [...step.effects, reportQueue(state)] : step.effects };
}

function fillQueue({ store, options }: Service, leader: number, up: readonly number[]) {
  const queue = initialQueue(options, leader, up);
  const znodes = queue.map(({ path, owner }) => ({ path, data: String(owner), owner }));
  const watches = queue.flatMap(({ path }, place) => {
    const next = queue[place + 1];
    return next ? [{ sid: next.owner, path, on: "data" as const }] : [];
  });
  return storeWithLeader(store, { up, timeoutMs: options.sessionTimeout, znodes, watches });
}

function reportQueue(service: Service) {
  const places = queueOf(service).map(({ sid, path }) => ({ sid, znode: nameOf(path) }));
  return { kind: "event", event: { type: "queue", places, held: service.store.held } } as const;
}

function queueOf({ store, options }: Service) {
  return [...store.znodes.values()]
    .flatMap(({ owner, path }) =>
      owner !== null && path.startsWith(pathPrefix(options)) ? [{ sid: owner, path }] : [],
    )
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}
