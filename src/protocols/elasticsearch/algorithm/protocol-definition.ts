import type { Protocol } from "../../../simulation/protocol-runner/protocol.ts";
import type { ZenEvent } from "./events.ts";
import { outcome, quietMs, status } from "./final-election-result.ts";
import { step } from "./handle-node-event.ts";
import type { ZenMessage } from "./network-messages.ts";
import { crash, createInitialNodes, type Node } from "./node-state.ts";
import type { ZenOptions } from "./options.ts";

/**
 * Zen discovery, the master election of Elasticsearch 5.0 to 6.8 (org.elasticsearch.discovery.zen). Comments use the
 * class and method names of 6.8. The cluster state is modelled only as a list of nodes, without shards.
 */
export const zen: Protocol<Node, ZenMessage, ZenEvent, ZenOptions> = {
  name: "elasticsearch",
  begin: createInitialNodes,
  step,
  crash,
  status,
  quietMs,
  // Every node pings every other node and gets an answer.
  minElectionInputs: (nodes) => 2 * nodes * (nodes - 1),
  outcome,
};
