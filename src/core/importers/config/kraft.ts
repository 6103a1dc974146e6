/** Kafka KRaft and ClickHouse Keeper elect with Raft, so their files get an error that suggests `--protocol raft`. */
import type { ErrorCode } from "../../errors/error-codes.ts";

/** In server.properties, container variables, manifests and Helm charts. */
const kraftPatterns = [
  /\b(?:process[._]roles|controller[._]quorum[._](?:voters|bootstrap[._]servers))["']?\s*[:=]/i,
  /\bKAFKA_(?:CFG_)?(?:PROCESS_ROLES|CONTROLLER_QUORUM_\w+)\b/,
  /strimzi\.io\/kraft["']?\s*:\s*["']?enabled|^[^\S\n]*kind\s*:\s*KafkaNodePool\b/m,
  /^[^\S\n]*kraft\s*:\s*(?:#[^\n]*)?\n\s+enabled\s*:\s*true/m,
];
const voter = /\b(\d{1,9})@[\w.${}-]+:\d+/g;

const keeper = /<keeper_server\b|^[^\S\n]*keeper_server\s*:/m;
const member = /<server>|^[^\S\n]*(?:-[^\S\n]*)?hostname\s*:/gm;

export function detectKeeperConfig(text: string): ErrorCode | undefined {
  if (!keeper.test(text)) return undefined;
  const count = text.match(member)?.length ?? 3;
  return ["isKeeper", `zk-elect simulate --servers ${count} --protocol raft`];
}

export function detectKraftConfig(text: string): ErrorCode | undefined {
  // A comment in an ordinary scenario may mention KRaft.
  const withoutComments = text.replace(/^[^\S\n]*#.*/gm, "");
  if (
    !kraftPatterns.some((pattern) => pattern.test(withoutComments)) ||
    /^(?:[^\S\r\n]|\{)*["']?servers["']?\s*:/m.test(withoutComments)
  )
    return undefined;
  const sids = new Set([...text.matchAll(voter)].map(([, sid]) => sid));
  return [
    "isKraft",
    `zk-elect simulate --servers ${sids.size > 1 ? [...sids].join(",") : sids.size || 3} --protocol raft`,
  ];
}
