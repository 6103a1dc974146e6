/** Parses the lines that a ZooKeeper server sends in response to a four-letter word or an AdminServer command. */

export type ServerRole = "leader" | "follower" | "observer" | "standalone" | "read-only";

/**
 * A server's state, as shown by a status command such as `srvr`. It is a role such as "leader", or one of these:
 * - "not-serving": the server runs but does not serve requests
 * - "refused": the command is not whitelisted
 * - "alive": the server runs, but the response does not show its role
 */
export type ServerMode = ServerRole | "not-serving" | "refused" | "alive";

const roles = "(leader|follower|observer|standalone|read-only)";
const refused = /^(\w{4}) is not executed because it is not in the whitelist/;

/**
 * Regular expressions for reading a server's state from its reply to a command such as `srvr`. Each is paired with the
 * state that a match indicates. In the entry marked "role", the state is the captured text, such as "leader".
 */
const modePatterns: readonly (readonly [ServerMode | "role", RegExp])[] = [
  ["not-serving", /This ZooKeeper instance is not currently serving requests/],
  ["role", new RegExp(`^(?:Mode ?: ?|zk_server_state\\s+)${roles}\\b|"server_state" ?: ?"${roles}"`)],
  ["leader", /"is_leader" ?: ?true/],
  ["follower", /"is_leader" ?: ?false/],
  ["refused", refused],
  ["alive", /^\s*imok\s*$|"command" ?: ?"ruok"/],
];

/**
 * Reads the server's state, such as "leader", from one line of a status response. Returns undefined if the line shows
 * no state.
 */
export function parseServerMode(line: string): ServerMode | undefined {
  for (const [mode, pattern] of modePatterns) {
    const match = pattern.exec(line);
    if (match) return mode === "role" ? ((match[1] ?? match[2]) as ServerRole) : mode;
  }
  return undefined;
}

/** The values found in a server's response to a status command such as `srvr` or `mntr`. */
export interface StatusFields {
  /** The last zxid that the server has processed. Its transaction log may already contain newer ones. */
  zxid?: bigint;
  /** The number of znodes. */
  nodes?: number;
  /** The number of synchronized followers, from a leader's response to mntr. */
  synced?: number;
  /** The number of voting servers, from the response to mntr. */
  voters?: number;
  leader?: number;
  /** The number of requests that the server has received and not yet completed. */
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
  const command = refused.exec(line)?.[1];
  if (command) fields.refusedCommand = command;
  return fields;
}
