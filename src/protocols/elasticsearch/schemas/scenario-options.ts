import * as v from "valibot";
import { InputError } from "../../../errors/input-error.ts";
import type { Cluster } from "../../../scenario/model/cluster.ts";
import { maxMs, maxServers } from "../../../scenario/model/limits.ts";
import { type ProtocolExtension, zookeeperOnlyFields } from "../../../scenario/model/protocol-specific-fields.ts";
import { expectedMessage, integer, objectSchema, optional } from "../../../scenario/schema/valibot-helpers.ts";
import { defaultOrder, majority, type ZenOptions } from "../algorithm/options.ts";

/** With 0, timers would fire forever without time advancing. */
const ms = integer(1, maxMs, "milliseconds");

const faultDetection = objectSchema(["objectSuchAs", "{ interval: 1000, timeout: 30000, retries: 3 }"], {
  interval: optional(ms, "Delay between a ping's reply and the next ping, in ms; default 1000"),
  timeout: optional(ms, "How long a ping may stay unanswered, in ms; default 30000"),
  retries: optional(
    integer(1, 1_000),
    "Number of consecutive unanswered pings after which the peer is considered failed; default 3",
  ),
});

const schema = objectSchema(["objectSuchAs", "{ minimumMasterNodes: 2 }"], {
  minimumMasterNodes: optional(
    integer(1, maxServers),
    "discovery.zen.minimum_master_nodes, removed in 7.0: the number of master-eligible nodes that an election needs; default: more than half, as recommended (Elasticsearch's own default is one)",
  ),
  order: optional(
    v.picklist(["id", "version"], expectedMessage(["either", "id", "version"])),
    "How candidates are ranked. version (default): by newest cluster state and then lowest id, as in 5.0 to 6.8. id: only by lowest id, as up to 1.3",
  ),
  pingTimeout: optional(ms, "How long a node collects ping replies before it chooses a master, in ms; default 3000"),
  joinTimeout: optional(
    ms,
    "How long a node waits for its join to be accepted, in ms; a self-elected node waits half as long for joins; default 20 times pingTimeout",
  ),
  faultDetection: optional(faultDetection, "How a master and its nodes detect each other's failure"),
});

export const elasticsearchExtension: ProtocolExtension<ZenOptions> = {
  schema,
  options: (data, cluster) => optionsOf((data ?? {}) as v.InferOutput<typeof schema>, cluster),
  ignores: ["epoch", "log", ...zookeeperOnlyFields, "write", "wipe"],
};

function optionsOf(data: v.InferOutput<typeof schema>, { servers, leader }: Cluster): ZenOptions {
  const { order = defaultOrder, pingTimeout = 3_000, joinTimeout = Math.min(20 * pingTimeout, maxMs) } = data;
  const eligible = servers.filter(({ role }) => role === "participant").length;
  const { minimumMasterNodes = majority(eligible) } = data;
  if (leader !== null && eligible < minimumMasterNodes) {
    const fault = ["tooFewEligible", minimumMasterNodes, eligible] as const;
    throw new InputError([{ path: "elasticsearch.minimumMasterNodes", fault: [...fault] }]);
  }
  const faults = { interval: 1_000, timeout: 30_000, retries: 3, ...data.faultDetection };
  return { minimumMasterNodes, order, pingTimeout, joinTimeout, faultDetection: faults };
}
