/** To add a protocol, add its folder and an entry here. */

import { resolveProtocolAlias } from "../../core/errors/did-you-mean.ts";
import type { Cluster } from "../../core/scenario/model/cluster.ts";
import {
  type ProtocolExtension,
  type ProtocolExtensions,
  protocolNames,
} from "../../core/scenario/model/protocol-specific-fields.ts";
import { curatorExtension } from "../../other-systems/curator/options.ts";
import { elasticsearchExtension } from "../../other-systems/elasticsearch/options.ts";
import { kafkaControllerExtension } from "../../other-systems/kafka-controller/options.ts";
import type { ProtocolModule } from "../../other-systems/presenter.ts";
import { raftExtension } from "../../other-systems/raft/options.ts";
import { znodeRaceExtension } from "../../other-systems/znode-race/options.ts";

interface Registered {
  readonly extension: ProtocolExtension<unknown>;
  readonly load: () => Promise<ProtocolModule>;
}

/** Every protocol except ZooKeeper's own election, which is built in. */
export const protocols: Readonly<Record<string, Registered>> = {
  raft: { extension: raftExtension, load: async () => (await import("../../other-systems/raft/index.ts")).raft },
  elasticsearch: {
    extension: elasticsearchExtension,
    load: async () => (await import("../../other-systems/elasticsearch/index.ts")).elasticsearch,
  },
  curator: {
    extension: curatorExtension,
    load: async () => (await import("../../other-systems/curator/index.ts")).curator,
  },
  "znode-race": {
    extension: znodeRaceExtension,
    load: async () => (await import("../../other-systems/znode-race/index.ts")).znodeRace,
  },
  "kafka-controller": {
    extension: kafkaControllerExtension,
    load: async () => (await import("../../other-systems/kafka-controller/index.ts")).kafkaController,
  },
};

export const protocolExtensions: ProtocolExtensions = Object.fromEntries(
  Object.entries(protocols).map(([name, { extension }]) => [name, extension]),
);

export const comparableProtocolNames: readonly string[] = protocolNames(protocolExtensions);

/** The protocols that `compare` runs by default. The scenario's preset takes its protocol's place. */
export function defaultProtocolNames({ protocol, preset }: Pick<Cluster, "protocol" | "preset">): string[] {
  return ["zookeeper", ...Object.keys(protocols)].map((name) => (name === protocol ? (preset ?? name) : name));
}

/** Does not check that the protocol exists. */
export function resolveProtocolName(word: string): string {
  const name = word.toLowerCase().replace(/^\s+|[\s,]+$/g, "");
  return isComparable(name) ? name : resolveProtocolAlias(word);
}

/** Parses words such as `zookeeper vs raft`. Returns undefined if one of them is not a protocol. */
export function parseProtocolNames(words: readonly string[]): string[] | undefined {
  const names = words.filter((word) => !/^(?:vs\.?|and|with|和)$/i.test(word)).map(resolveProtocolName);
  if (names.length === 0 || !names.every(isComparable)) return undefined;
  // Keep the order of `comparableProtocolNames`. If the user named only one protocol, compare it with ZooKeeper.
  return comparableProtocolNames.filter((name) => names.includes(name) || (names.length === 1 && name === "zookeeper"));
}

function isComparable(name: string): boolean {
  return comparableProtocolNames.includes(name);
}
