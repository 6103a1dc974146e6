/** What all are before the first step, when one of them is the controller. */

import type { Ensemble } from "../../../simulation/actors/protocol.ts";
import { counterOf } from "../../../zxid.ts";
import { clientWithLeader } from "../../znodes/rules/client.ts";
import { ShardedMap } from "../../znodes/rules/sharded-map.ts";
import { initialSession } from "../../znodes/rules/store.ts";
import { fetchIntervalMs } from "./follower.ts";
import type { Options, Partition } from "./model/options.ts";
import { logOf } from "./model/replica-log.ts";
import { selectOffline, withoutReplicas } from "./model/selectors.ts";
import type { Broker, Controller, KafkaEffect, Replica } from "./model/state.ts";
import { controllerEpochPath, type StoredPartition, statePath } from "./model/znodes.ts";

/** The epoch of the controller before the first step; 0 is that of none. */
export const initialEpoch = 1;

/** Persistent znodes, in order of creation. */
export function persistentPaths({ partitions }: Options): string[] {
  return [
    "/brokers",
    "/brokers/ids",
    "/brokers/topics",
    controllerEpochPath,
    ...partitions.map(({ name }) => statePath(name)),
  ];
}

/** How ZooKeeper has a partition when those brokers are up; null: as it was when they were last up. */
export function initialStoredPartition(
  { replicas, isr, leader }: Partition,
  up: readonly number[] | null,
): StoredPartition {
  const whole = { replicas, isr, leader, leaderEpoch: 0, controllerEpoch: up === null ? 0 : initialEpoch };
  if (up === null) return whole;
  const live = new Set(up);
  const choice = live.has(leader) ? null : selectOffline(whole, live, false);
  if (choice !== null && !("none" in choice)) return { ...whole, leader: choice.leader, isr: choice.isr };
  const gone = replicas.filter((sid) => !live.has(sid));
  return { ...whole, ...withoutReplicas(whole, gone) };
}

/** Records that each server has before the first step: as many as its last zxid has transactions in its epoch. */
export function initialRecordCounts(servers: Ensemble<Options>["servers"]): Map<number, number> {
  return new Map(servers.map(({ sid, zxid }) => [sid, counterOf(zxid)]));
}

/** No replica has more than its leader. */
function endAtFirst({ leader }: Partition, counts: ReadonlyMap<number, number>, sid: number): number {
  return Math.min(counts.get(sid) ?? 0, counts.get(leader) ?? 0);
}

/** What a broker's disk has. */
export function initialReplicas(
  { partitions }: Options,
  counts: ReadonlyMap<number, number>,
  sid: number,
): Map<string, Replica> {
  const nobody = { leader: null, epoch: -1, waiting: false, led: null };
  return new Map(
    partitions
      .filter(({ replicas }) => replicas.includes(sid))
      .map((partition) => {
        const end = endAtFirst(partition, counts, sid);
        const committed = Math.min(...partition.isr.map((other) => endAtFirst(partition, counts, other)));
        return [partition.name, { log: logOf(end), highWatermark: Math.min(end, committed), ...nobody }];
      }),
  );
}

interface Placed {
  readonly broker: Broker;
  readonly effects: readonly KafkaEffect[];
}

/** A broker that is up while `leader` is the controller. */
export function brokerWithLeader(broker: Broker, leader: number, up: readonly number[]): Placed {
  const { sid, options } = broker;
  const { client, effects: session } = clientWithLeader(options.sessionTimeout, initialSession(up, sid));
  const replicas = new Map(broker.replicas);
  const heard = new Set<number>();
  for (const partition of options.partitions) {
    const replica = replicas.get(partition.name);
    if (!replica) continue;
    const stored = initialStoredPartition(partition, up);
    if (stored.leader === sid) for (const other of stored.replicas) heard.add(other);
    replicas.set(partition.name, replicaWithLeader(replica, partition, broker, up));
  }
  heard.delete(sid);
  const follows = [...replicas.values()].some((replica) => replica.leader !== null && replica.led === null);
  const effects: KafkaEffect[] = [
    ...session,
    ...[...heard].map((other): KafkaEffect => ({ kind: "timer", name: `lag-${other}`, ms: options.replicaLagMs })),
    ...(follows ? [{ kind: "timer", name: "fetch", ms: [1, fetchIntervalMs] } as const] : []),
  ];
  const controller = sid === leader ? controllerWithLeader(options, up) : null;
  const role = sid === leader ? "LEADING" : "FOLLOWING";
  return {
    broker: { ...broker, client, registered: true, role, active: leader, epoch: initialEpoch, replicas, controller },
    effects,
  };
}

/** The leader knows what the in-sync followers have; who lacks something is about to fetch it. */
function replicaWithLeader(replica: Replica, partition: Partition, broker: Broker, up: readonly number[]): Replica {
  const { leader, leaderEpoch: epoch, isr, replicas, controllerEpoch } = initialStoredPartition(partition, up);
  const { log } = replica;
  const endOf = (sid: number) => endAtFirst(partition, broker.counts, sid);
  if (leader === null) return { ...replica, leader, epoch };
  if (leader !== broker.sid) {
    return { ...replica, leader, epoch, waiting: !isr.includes(broker.sid) || log.end < endOf(leader) };
  }
  const followers = new Map(
    isr.filter((sid) => sid !== leader).map((sid) => [sid, { end: endOf(sid), sent: endOf(sid) }]),
  );
  const state = { replicas, isr, asked: null, version: 0, controllerEpoch, target: null };
  return { ...replica, leader, epoch, led: { ...state, began: log.end, followers } };
}

function controllerWithLeader(options: Options, up: readonly number[]): Controller {
  const paths = persistentPaths(options).length;
  const live = new Map(up.map((sid, at) => [sid, paths + at + 1]));
  const partitions = options.partitions.reduce(
    (all, partition) => all.with(partition.name, { ...initialStoredPartition(partition, up), version: 0 }),
    ShardedMap.empty as Controller["partitions"],
  );
  return { epoch: initialEpoch, live, leaving: new Set(), partitions, tasks: [], work: null };
}
