/** Helpers that simulate Kafka on a scenario directly, without the command line. */

import type { Cluster, Server, Step } from "../../../src/core/scenario/model/cluster.ts";
import { defaultTiming } from "../../../src/core/scenario/model/defaults.ts";
import type { KafkaTrace } from "../../../src/other-systems/kafka-controller/facts.ts";
import { kafkaController } from "../../../src/other-systems/kafka-controller/index.ts";
import { kafkaControllerExtension } from "../../../src/other-systems/kafka-controller/options.ts";
import { kafkaController as protocol } from "../../../src/other-systems/kafka-controller/protocol.ts";
import { runProtocol } from "../../../src/other-systems/protocol-runner/run.ts";

export const { presenter } = kafkaController;

export function clusterOf(
  counts: readonly number[],
  steps: readonly Step[],
  leader: number | null = 1,
  seed = 1,
  latency = { min: 1, max: 1 },
): Cluster {
  const servers = counts.map(
    (count, at): Server => ({
      ...{ sid: at + 1, zxid: (1n << 32n) + BigInt(count), epoch: 1, acceptedEpoch: 1, electionEpoch: 1 },
      role: "participant",
    }),
  );
  return {
    ...{ servers, leader, commitLogCount: 500, until: "established", steps: [...steps], timing: defaultTiming },
    network: { latency, loss: 0, seed },
  };
}

/** Simulates Kafka and returns the whole trace. Its header has only the fields that the presenter needs. */
export function traceOf(cluster: Cluster, kafkaOptions?: unknown): KafkaTrace {
  const events: unknown[] = [];
  const options = kafkaControllerExtension.options(kafkaOptions, cluster);
  const result = runProtocol(protocol, cluster, options, (event) => events.push(event));
  return { header: { cluster }, events, result } as unknown as KafkaTrace;
}

export const scenarioStep = (action: Step["action"], forMs?: number): Step => ({
  action,
  ...(forMs !== undefined && { forMs }),
});

/**
 * Returns the brokers that could be elected, for each time that a scenario step leaves the cluster without a
 * controller.
 */
export function findEligibleBrokers(cluster: Cluster): (readonly number[])[] {
  const found: (readonly number[])[] = [];
  const options = kafkaControllerExtension.options(undefined, cluster);
  const vacant = (sids: readonly number[]) => found.push(sids);
  runProtocol(protocol, cluster, options, undefined, { messages: false, onRandomNumber: () => {}, onNoLeader: vacant });
  return found;
}
