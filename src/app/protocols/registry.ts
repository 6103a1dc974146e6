/**
 * The protocols there are. To add one, add its folder and a line here: `part` is what a cluster description may say to
 * it (a field of the protocol's name), `load` fetches everything else when it is asked for.
 */

import type { Loaded } from "../../protocols/api/protocol-module.ts";
import { curatorPart } from "../../protocols/curator/formats/scenario-extension.ts";
import { elasticsearchPart } from "../../protocols/elasticsearch/formats/scenario-extension.ts";
import { kafkaControllerPart } from "../../protocols/kafka-controller/formats/scenario-extension.ts";
import { raftPart } from "../../protocols/raft/formats/scenario-extension.ts";
import { znodeRacePart } from "../../protocols/znode-race/formats/scenario-extension.ts";
import type { DescriptionPart, DescriptionParts } from "../../scenario/model/protocol-extension.ts";

interface Registered {
  readonly part: DescriptionPart<unknown>;
  readonly load: () => Promise<Loaded>;
}

/** All but ZooKeeper's own, which is always there. */
export const protocols: Readonly<Record<string, Registered>> = {
  raft: { part: raftPart, load: async () => (await import("../../protocols/raft/index.ts")).raft },
  elasticsearch: {
    part: elasticsearchPart,
    load: async () => (await import("../../protocols/elasticsearch/index.ts")).elasticsearch,
  },
  curator: { part: curatorPart, load: async () => (await import("../../protocols/curator/index.ts")).curator },
  "znode-race": {
    part: znodeRacePart,
    load: async () => (await import("../../protocols/znode-race/index.ts")).znodeRace,
  },
  "kafka-controller": {
    part: kafkaControllerPart,
    load: async () => (await import("../../protocols/kafka-controller/index.ts")).kafkaController,
  },
};

/** What a cluster description may say to each of them. */
export const descriptionParts: DescriptionParts = Object.fromEntries(
  Object.entries(protocols).map(([name, { part }]) => [name, part]),
);
