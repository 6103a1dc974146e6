import * as v from "valibot";
import { InputError } from "../../core/errors/input-error.ts";
import type { Cluster } from "../../core/scenario/model/cluster.ts";
import { maxMs, maxServers } from "../../core/scenario/model/limits.ts";
import { type ProtocolExtension, zookeeperOnlyFields } from "../../core/scenario/model/protocol-specific-fields.ts";
import { expectedMessage, integer, objectSchema, optional } from "../../core/scenario/schema/valibot-helpers.ts";

/** Scenario options, named after Elasticsearch's `discovery.zen.*` settings. Times are in ms. */
export interface ZenOptions {
  /** Includes the master itself. */
  readonly minimumMasterNodes: number;
  /** `version`: newest cluster state, then lowest id (5.0 to 6.8). `id`: lowest id only (up to 1.3). */
  readonly order: "id" | "version";
  /** How long a node collects ping replies before it chooses a master. */
  readonly pingTimeout: number;
  /** A node that wants to become master waits half as long for others to join. */
  readonly joinTimeout: number;
  readonly faultDetection: {
    /** How long the master waits after a node's reply before it pings that node again. */
    readonly interval: number;
    readonly timeout: number;
    /** Number of consecutive unanswered pings after which the peer is considered failed. */
    readonly retries: number;
  };
}

/** As in Elasticsearch 5.0 to 6.8. */
export const defaultOrder: ZenOptions["order"] = "version";

/** discovery.zen.commit_timeout */
export const commitTimeoutMs = 30_000;
/** discovery.zen.join_retry_attempts and join_retry_delay */
export const joinAttempts = 3;
export const joinRetryDelayMs = 100;
/** discovery.zen.max_pings_from_another_master */
export const maxPingsFromAnotherMaster = 3;

/** The recommended minimumMasterNodes. */
export function majority(eligible: number): number {
  return Math.floor(eligible / 2) + 1;
}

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
