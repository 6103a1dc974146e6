export type ServerRole = "leader" | "follower" | "observer" | "standalone" | "read-only";

/** "refused": the command is not whitelisted. "alive": the server runs, but the response does not show its role. */
export type ServerMode = ServerRole | "not-serving" | "refused" | "alive";

const roles = "(leader|follower|observer|standalone|read-only)";
const refused = /^(\w{4}) is not executed because it is not in the whitelist/;

/** For "role", the mode is the captured text. */
const modePatterns: readonly (readonly [ServerMode | "role", RegExp])[] = [
  ["not-serving", /This ZooKeeper instance is not currently serving requests/],
  ["role", new RegExp(`^(?:Mode ?: ?|zk_server_state\\s+)${roles}\\b|"server_state" ?: ?"${roles}"`)],
  ["leader", /"is_leader" ?: ?true/],
  ["follower", /"is_leader" ?: ?false/],
  ["refused", refused],
  ["alive", /^\s*imok\s*$|"command" ?: ?"ruok"/],
];

export function parseServerMode(line: string): ServerMode | undefined {
  for (const [mode, pattern] of modePatterns) {
    const match = pattern.exec(line);
    if (match) return mode === "role" ? ((match[1] ?? match[2]) as ServerRole) : mode;
  }
  return undefined;
}

export interface StatusFields {
  /** The last processed zxid. The transaction log may already contain newer ones. */
  zxid?: bigint;
  nodes?: number;
  /** Such as "3.8.4". */
  release?: string;
  /** The number of synchronized followers, from a leader's mntr. */
  synced?: number;
  /** From mntr. */
  voters?: number;
  leader?: number;
  outstanding?: number;
  refusedCommand?: string;
}

const numberPatterns = [
  ["nodes", /^Node count: (\d+)|^zk_znode_count\s+(\d+)|"(?:node|znode)_count" ?: ?(\d+)/],
  ["synced", /^zk_synced_followers\s+(\d+)|"synced_followers" ?: ?(\d+)/],
  ["voters", /^zk_quorum_size\s+(\d+)|"quorum_size" ?: ?(\d+)/],
  ["leader", /"leader_id" ?: ?(\d{1,15})/],
  ["outstanding", /^Outstanding: (\d+)|"outstanding_requests" ?: ?(\d+)/],
] as const;

export function parseStatusFields(line: string): StatusFields {
  const fields: StatusFields = {};
  const zxid = /^Zxid: (0x[0-9a-f]+)|"last_processed_zxid" ?: ?(\d{1,20})/.exec(line);
  if (zxid) fields.zxid = BigInt((zxid[1] ?? zxid[2]) as string);
  for (const [name, pattern] of numberPatterns) {
    const match = pattern.exec(line);
    if (match) fields[name] = Number(match[1] ?? match[2] ?? match[3]);
  }
  const release = /(?:^Zookeeper version: |^zk_version\s+|"version" ?: ?")(3\.\d+\.\d+)/.exec(line)?.[1];
  if (release) fields.release = release;
  const command = refused.exec(line)?.[1];
  if (command) fields.refusedCommand = command;
  return fields;
}
