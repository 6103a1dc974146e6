/** Kafka without ZooKeeper, by its settings: its controllers elect by Raft, which is simulated, too. */
import type { ErrorCode } from "../../../errors/error-codes.ts";

/** In server.properties, in variables of containers, and in the manifests and charts that set them. */
const signs = [
  /\b(?:process[._]roles|controller[._]quorum[._](?:voters|bootstrap[._]servers))["']?\s*[:=]/i,
  /\bKAFKA_(?:CFG_)?(?:PROCESS_ROLES|CONTROLLER_QUORUM_\w+)\b/,
  /strimzi\.io\/kraft["']?\s*:\s*["']?enabled|^[^\S\n]*kind\s*:\s*KafkaNodePool\b/m,
  /^[^\S\n]*kraft\s*:\s*(?:#[^\n]*)?\n\s+enabled\s*:\s*true/m,
];
/** `1@kafka-1:9093`, one for each controller. */
const voter = /\b(\d{1,9})@[\w.${}-]+:\d+/g;

/** ClickHouse Keeper, in XML or YAML. */
const keeper = /<keeper_server\b|^[^\S\n]*keeper_server\s*:/m;
const member = /<server>|^[^\S\n]*(?:-[^\S\n]*)?hostname\s*:/gm;

/** What is said of its settings; undefined for any other text. */
export function detectKeeperConfig(text: string): ErrorCode | undefined {
  if (!keeper.test(text)) return undefined;
  const count = text.match(member)?.length ?? 3;
  return ["isKeeper", `zk-elect simulate --servers ${count} --protocol raft`];
}

/** What is said of a text that has such settings; undefined for any other. */
export function detectKraftConfig(text: string): ErrorCode | undefined {
  // A description may speak of it.
  const said = text.replace(/^[^\S\n]*#.*/gm, "");
  if (!signs.some((sign) => sign.test(said)) || /^(?:[^\S\r\n]|\{)*["']?servers["']?\s*:/m.test(said)) return undefined;
  const sids = new Set([...text.matchAll(voter)].map(([, sid]) => sid));
  return [
    "isKraft",
    `zk-elect simulate --servers ${sids.size > 1 ? [...sids].join(",") : sids.size || 3} --protocol raft`,
  ];
}
