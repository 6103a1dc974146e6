/** A server's response to `conf` looks like a zoo.cfg, but is none (QuorumZooKeeperServer.dumpConf). */

import type { Property } from "../../../core/formats/java-properties.ts";

export interface ConfResponse {
  /** Undefined for a standalone server, which always reports 0. */
  readonly sid: number | undefined;
  /** Only those that mean the same as in zoo.cfg. */
  readonly settings: readonly Property[];
}

/** The response has a number for `peerType`, and the subfolder version-2 for `dataDir`. */
const sharedKey =
  /^(?:(?:server|group|weight)\.\d+|clientPort|secureClientPort|tickTime|(?:init|sync)Limit|maxClientCnxns|(?:min|max)SessionTimeout)$/;

/** Returns undefined if the properties are not such a response. */
export function readConfResponse(properties: readonly Property[]): ConfResponse | undefined {
  const values = new Map(properties.map(({ key, value }) => [key, value]));
  const id = values.get("serverId") ?? "";
  const isMember = values.has("electionPort");
  if (!/^\d+$/.test(id) || !(isMember || values.get("dataDir")?.endsWith("version-2"))) return undefined;
  const settings = properties.filter(({ key, value }) => {
    // No line break follows the version, so the next prompt or response may be on the same line.
    if (key === "version") return /^[\da-f]+$/.test(value);
    return sharedKey.test(key) && value !== "-1";
  });
  return { sid: isMember ? Number(id) : undefined, settings };
}
