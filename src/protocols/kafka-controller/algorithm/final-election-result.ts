import type { ClusterView, Ensemble, Outcome } from "../../../simulation/protocol-runner/protocol.ts";
import type { Broker } from "./model/broker-state.ts";
import type { Options } from "./model/options.ts";
import { controllerPath, decodePartitionState, statePath } from "./model/znodes.ts";
import type { Service } from "./simulated-zookeeper.ts";

export function outcome(
  { states, running, reachable }: ClusterView<Broker | Service>,
  ensemble: Ensemble<Options>,
): Outcome {
  const service = states.get("zookeeper") as Service;
  const { znodes } = service.store;
  const brokers = [...states.values()].filter((state): state is Broker => state.kind === "broker");
  const eligibleBrokers = brokers.filter(
    ({ sid, role }) => role !== "DOWN" && running(sid) && reachable(sid, "zookeeper"),
  );
  const owner = znodes.get(controllerPath)?.session ?? -1;
  const leader = eligibleBrokers.find(
    ({ controller, registered, client }) => controller !== null && registered && client.session === owner,
  );
  const partitions = ensemble.options.partitions.map(({ name }) => {
    const { replicas, isr, leader: led, leaderEpoch } = decodePartitionState(znodes.get(statePath(name))?.data ?? "");
    return { partition: name, replicas, isr, leader: led, epoch: leaderEpoch };
  });
  return { leader: leader?.sid ?? null, eligible: eligibleBrokers.map(({ sid }) => sid), partitions };
}
