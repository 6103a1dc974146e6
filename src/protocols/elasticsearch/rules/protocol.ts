import type { Protocol } from "../../../simulation/actors/protocol.ts";
import type { ZenEvent } from "./events.ts";
import type { ZenMessage } from "./messages.ts";
import type { ZenOptions } from "./options.ts";
import { outcome, quietMs, status } from "./outcome.ts";
import { crash, createInitialNodes, type Node } from "./state.ts";
import { step } from "./step.ts";

/**
 * Zen discovery, as Elasticsearch 5.0 to 6.8 elects its master (org.elasticsearch.discovery.zen; classes and methods are
 * named as in 6.8). Shards, and whatever else a cluster state holds beside its nodes, are left out.
 */
export const zen: Protocol<Node, ZenMessage, ZenEvent, ZenOptions> = {
  name: "elasticsearch",
  begin: createInitialNodes,
  step,
  crash,
  status,
  quietMs,
  // Every node pings every other node, which answers.
  minElectionInputs: (nodes) => 2 * nodes * (nodes - 1),
  outcome,
};
