/**
 * Kafka with ZooKeeper (0.8 to 3.9). Brokers race to create /controller. The controller picks each partition's leader
 * from its in-sync replicas and notifies the brokers by RPC.
 *
 * Simplifications:
 * - There are no topics, quotas, transactions or producers. A partition just has a name.
 * - Commands go directly to the controller, not through the znode /admin.
 * - The controller is not notified when in-sync replicas change (/isr_change_notification). It reads them when needed.
 */
import type { Address, Ensemble, Input, Protocol } from "../../../simulation/protocol-runner/protocol.ts";
import { brokerStep, crashedBroker, wipedBroker } from "./broker.ts";
import { outcome } from "./final-election-result.ts";
import { initialRecordCounts, initialReplicas } from "./initial-state.ts";
import { isAtRest } from "./is-cluster-stable.ts";
import { type Broker, downBroker } from "./model/broker-state.ts";
import type { KafkaEvent, StateEvent } from "./model/events.ts";
import type { KafkaMessage } from "./model/network-messages.ts";
import type { Options } from "./model/options.ts";
import { createInitialService, type Service, serviceStep } from "./simulated-zookeeper.ts";

type Actor = Broker | Service;

function begin(ensemble: Ensemble<Options>): Map<Address, Actor> {
  const { servers, options } = ensemble;
  const counts = initialRecordCounts(servers);
  const actors = servers.map(({ sid }): [Address, Actor] => {
    return [sid, downBroker(sid, options, counts, initialReplicas(options, counts, sid))];
  });
  return new Map([...actors, ["zookeeper", createInitialService(ensemble)]]);
}

function step(state: Actor, input: Input<KafkaMessage>) {
  return state.kind === "service" ? serviceStep(state, input) : brokerStep(state, input);
}

function status(state: Actor) {
  if (state.kind === "service") return { state: "FOLLOWING" as const, leader: null };
  const { role, knownController, epoch, replicas } = state;
  const leads = [...replicas.values()].filter(({ led }) => led !== null).length;
  return {
    state: role,
    leader: role === "DOWN" ? null : knownController,
    controllerEpoch: epoch,
    leads: role === "DOWN" ? 0 : leads,
  };
}

export const kafkaController: Protocol<Actor, KafkaMessage, KafkaEvent | StateEvent, Options> = {
  name: "kafka-controller",
  begin,
  step,
  crash: (state) => (state.kind === "broker" ? crashedBroker(state) : state),
  wipe: (state) => (state.kind === "broker" ? wipedBroker(state) : state),
  status,
  takesWrites: (state) => state.kind === "broker" && state.role !== "DOWN",
  // Outlasts the session and replica lag timeouts.
  quietMs: ({ options }) => Math.max(options.sessionTimeout, options.replicaLagMs) + 1000,
  outcome,
  atRest: isAtRest,
};
