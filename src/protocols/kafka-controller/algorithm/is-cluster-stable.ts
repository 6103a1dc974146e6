import type { ClusterView, Ensemble } from "../../../simulation/protocol-runner/protocol.ts";
import { areSessionsStable } from "../../zookeeper-clients/algorithm/check-all-sessions-connected.ts";
import type { Broker, Replica } from "./model/broker-state.ts";
import type { Options } from "./model/options.ts";
import { fetchIntervalMs } from "./partition-follower.ts";
import type { Service } from "./simulated-zookeeper.ts";

/**
 * Whether all running brokers are registered, the controller is idle, and all followers are caught up and fetch in
 * time.
 */
export function isAtRest(
  view: ClusterView<Broker | Service>,
  { options }: Ensemble<Options>,
  latencyMs: number,
): boolean {
  const { states, running } = view;
  const service = states.get("zookeeper") as Service;
  const brokers = [...states.values()].filter((state): state is Broker => state.kind === "broker");
  if (fetchIntervalMs + latencyMs >= options.replicaLagMs) return false;
  if (!areSessionsStable(service.store, brokers, view, latencyMs)) return false;
  const up = new Map(brokers.filter(({ sid }) => running(sid)).map((broker) => [broker.sid, broker]));
  return [...up.values()].every((broker) => isIdle(broker) && areReplicasStable(broker, up));
}

function isIdle({ registered, shutdown, controller }: Broker): boolean {
  const busy = controller !== null && (controller.work !== null || controller.tasks.length > 0);
  return registered && shutdown === null && !busy;
}

function areReplicasStable({ sid, replicas }: Broker, up: ReadonlyMap<number, Broker>): boolean {
  for (const [partition, replica] of replicas) {
    const { leader, led, waiting } = replica;
    if (led !== null && !isLedPartitionStable(sid, partition, led, up)) return false;
    if (waiting && leader !== null && !isCaughtUp(sid, replica, up.get(leader)?.replicas.get(partition))) return false;
  }
  return true;
}

function isLedPartitionStable(
  sid: number,
  partition: string,
  led: NonNullable<Replica["led"]>,
  up: ReadonlyMap<number, Broker>,
) {
  const fetches = (other: number) => up.get(other)?.replicas.get(partition)?.leader === sid;
  return led.asked === null && led.isr.every((other) => other === sid || fetches(other));
}

function isCaughtUp(sid: number, { epoch, log }: Replica, leader: Replica | undefined): boolean {
  if (!leader?.led || leader.epoch !== epoch) return false;
  const { end } = leader.log;
  return log.end === end && leader.led.followers.get(sid)?.end === end && leader.led.isr.includes(sid);
}
