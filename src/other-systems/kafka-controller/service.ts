import type { Address, Ensemble, Input, Step } from "../protocol-runner/protocol.ts";
import { emptyStore, storeStep, storeWithLeader } from "../zookeeper-clients/service.ts";
import type { Store } from "../zookeeper-clients/store.ts";
import type { KafkaEvent, PartitionEntry, StateEvent } from "./events.ts";
import { initialEpoch, initialRecordCounts, initialStoredPartition, persistentPaths } from "./initial-state.ts";
import type { KafkaMessage, Options } from "./model.ts";
import {
  brokerPath,
  brokersPath,
  controllerEpochPath,
  controllerPath,
  decodePartitionState,
  encodePartitionState,
  partitionOf,
  statePath,
} from "./znodes.ts";

export interface Service {
  readonly kind: "service";
  readonly options: Options;
  readonly counts: ReadonlyMap<number, number>;
  readonly store: Store;
  readonly hasEmittedPartitions: boolean;
}

export function createInitialService({ servers, options }: Ensemble<Options>): Service {
  const store = withInitialData(emptyStore(persistentPaths(options)), options, null);
  return { kind: "service", options, counts: initialRecordCounts(servers), store, hasEmittedPartitions: false };
}

function withInitialData(store: Store, options: Options, up: readonly number[] | null): Store {
  const data = new Map(
    options.partitions.map((each) => [statePath(each.name), encodePartitionState(initialStoredPartition(each, up))]),
  );
  data.set(controllerEpochPath, String(up === null ? 0 : initialEpoch));
  let { znodes } = store;
  for (const [path, written] of data) {
    const znode = znodes.get(path);
    if (znode) znodes = znodes.with(path, { ...znode, data: written });
  }
  return { ...store, znodes };
}

type ServiceStep = Step<Service, KafkaMessage, KafkaEvent | StateEvent>;

export function serviceStep(service: Service, input: Input<KafkaMessage>): ServiceStep {
  const { options } = service;
  if (input.kind === "initial-leader") {
    const { leader, up } = input;
    const store = withInitialData(service.store, options, up);
    const step = storeWithLeader(store, {
      up,
      timeoutMs: options.sessionTimeout,
      ...initialZnodesAndWatches(leader, up),
    });
    return { state: { ...service, store: step.state }, effects: step.effects };
  }
  if (input.kind === "release" && !service.hasEmittedPartitions) {
    return {
      state: { ...service, hasEmittedPartitions: true },
      effects: [{ kind: "event", event: partitionsEvent(service) }],
    };
  }
  const { state, effects } = storeStep(service.store, input);
  const change = input.kind === "message" ? changeOf(service.store, state, input.from, input.message) : null;
  const allEffects = change === null ? effects : [...effects, { kind: "event" as const, event: change }];
  return { state: state === service.store ? service : { ...service, store: state }, effects: allEffects };
}

function changeOf(before: Store, after: Store, from: Address, message: KafkaMessage): KafkaEvent | null {
  if (message.kind !== "set" || typeof from !== "number") return null;
  const partition = partitionOf(message.path);
  const oldZnode = before.znodes.get(message.path);
  const newZnode = after.znodes.get(message.path);
  if (partition === null || !oldZnode || !newZnode || oldZnode === newZnode) return null;
  const { isr: isrWas, leader: leaderWas } = decodePartitionState(oldZnode.data);
  const { replicas, isr, leader, leaderEpoch: epoch, controllerEpoch } = decodePartitionState(newZnode.data);
  const { because } = message;
  if (!because) return { type: "isr", sid: from, partition, isr, isrWas, epoch };
  return {
    type: "partition",
    sid: from,
    controllerEpoch,
    partition,
    replicas,
    leader,
    was: leaderWas,
    isr,
    isrWas,
    epoch,
    selector: because.selector,
    reason: because.reason,
  };
}

function initialZnodesAndWatches(leader: number, up: readonly number[]) {
  const znodes = up.map((sid) => ({ path: brokerPath(sid), data: `${sid}`, owner: sid }));
  const watches = up.map((sid) => ({ sid, path: controllerPath, on: "data" as const }));
  return {
    znodes: [...znodes, { path: controllerPath, data: `${leader}`, owner: leader }],
    watches: [...watches, { sid: leader, path: brokersPath, on: "children" as const }],
  };
}

function partitionsEvent(service: Service): KafkaEvent {
  const ends = [...service.counts].map(([sid, end]) => ({ sid, end }));
  return { type: "partitions", partitions: storedPartitions(service), ends };
}

export function storedPartitions({ options, store }: Service): PartitionEntry[] {
  return options.partitions.map(({ name }) => {
    const { replicas, isr, leader, leaderEpoch } = decodePartitionState(store.znodes.get(statePath(name))?.data ?? "");
    return { partition: name, replicas, isr, leader, epoch: leaderEpoch };
  });
}
