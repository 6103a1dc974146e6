/**
 * The protocol registry. To add a protocol, add its folder and an entry here. `part` defines the protocol's field in a
 * scenario. `load` imports the rest on demand.
 */

import type { ProtocolModule } from "../../protocols/api/define-protocol-module.ts";
import { curatorExtension } from "../../protocols/curator/formats/scenario-options.ts";
import { elasticsearchExtension } from "../../protocols/elasticsearch/formats/scenario-options.ts";
import { kafkaControllerExtension } from "../../protocols/kafka-controller/formats/scenario-options.ts";
import { raftExtension } from "../../protocols/raft/formats/scenario-options.ts";
import { znodeRaceExtension } from "../../protocols/znode-race/formats/scenario-options.ts";
import type { ProtocolExtension, ProtocolExtensions } from "../../scenario/model/protocol-specific-fields.ts";

interface Registered {
  readonly part: ProtocolExtension<unknown>;
  readonly load: () => Promise<ProtocolModule>;
}

/** Every protocol except ZooKeeper's own election, which is built in. */
export const protocols: Readonly<Record<string, Registered>> = {
  raft: { part: raftExtension, load: async () => (await import("../../protocols/raft/index.ts")).raft },
  elasticsearch: {
    part: elasticsearchExtension,
    load: async () => (await import("../../protocols/elasticsearch/index.ts")).elasticsearch,
  },
  curator: { part: curatorExtension, load: async () => (await import("../../protocols/curator/index.ts")).curator },
  "znode-race": {
    part: znodeRaceExtension,
    load: async () => (await import("../../protocols/znode-race/index.ts")).znodeRace,
  },
  "kafka-controller": {
    part: kafkaControllerExtension,
    load: async () => (await import("../../protocols/kafka-controller/index.ts")).kafkaController,
  },
};

/** The scenario extension of each registered protocol, keyed by protocol name. */
export const protocolExtensions: ProtocolExtensions = Object.fromEntries(
  Object.entries(protocols).map(([name, { part }]) => [name, part]),
);
