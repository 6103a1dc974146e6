/**
 * The protocols there are. To add one, add its folder and a line here: `part` is what a cluster description may say to
 * it (a field of the protocol's name), `load` fetches everything else when it is asked for.
 */

import type { ProtocolModule } from "../../protocols/api/protocol-module.ts";
import { curatorExtension } from "../../protocols/curator/formats/scenario-extension.ts";
import { elasticsearchExtension } from "../../protocols/elasticsearch/formats/scenario-extension.ts";
import { kafkaControllerExtension } from "../../protocols/kafka-controller/formats/scenario-extension.ts";
import { raftExtension } from "../../protocols/raft/formats/scenario-extension.ts";
import { znodeRaceExtension } from "../../protocols/znode-race/formats/scenario-extension.ts";
import type { ProtocolExtension, ProtocolExtensions } from "../../scenario/model/protocol-extension.ts";

interface Registered {
  readonly part: ProtocolExtension<unknown>;
  readonly load: () => Promise<ProtocolModule>;
}

/** All but ZooKeeper's own, which is always there. */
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

/** What a cluster description may say to each of them. */
export const protocolExtensions: ProtocolExtensions = Object.fromEntries(
  Object.entries(protocols).map(([name, { part }]) => [name, part]),
);
