import type { FindingOf } from "../model/read-finding-fields.ts";

/**
 * Formats a server list in the syntax that a Docker image expects.
 *
 * @param idVariable the image's variable for the server id, such as ZOO_SERVER_ID. It identifies the image.
 * @param servers the hosts. A host without ports gets 2888:3888.
 */
export function formatImageServerList(idVariable: string, servers: readonly string[]): string {
  const places = servers.map((server) => (server.includes(":") ? server : `${server}:2888:3888`));
  if (idVariable === "ZOOKEEPER_SERVER_ID") return places.join(";");
  if (idVariable === "ZOO_SERVER_ID") return places.map((place, at) => `${place}::${at + 1}`).join(",");
  return places.map((place, at) => `server.${at + 1}=${place};2181`).join(" ");
}

/**
 * Turns `["zk1:2181", "zk2:2181"]` into `["zk1", "zk2"]`, for a suggested server list. Returns [] if a host occurs
 * twice, because the suggestion gives every server the same ports.
 */
export function hostsIn(listed: readonly string[] = []): string[] {
  const hosts = [...new Set(listed.map((one) => one.replace(/:\d+$/, "")))];
  return hosts.length === listed.length ? hosts : [];
}

/** The setting of Bitnami's Helm chart that lists the allowed four-letter commands, such as `mntr`. */
export const helmWhitelistKey = "fourlwCommandsWhitelist";

/** Formats a Compose line such as `ZOO_4LW_COMMANDS_WHITELIST: "srvr, mntr"`. The default, srvr, is always included. */
export function formatWhitelistSetting(variable: string, commands: readonly string[]): string {
  const all = [...new Set(["srvr", ...commands])];
  return variable === "KAFKA_OPTS"
    ? `KAFKA_OPTS: "-Dzookeeper.4lw.commands.whitelist=${all.join(",")}"`
    : `${variable}: "${all.join(", ")}"`;
}

/**
 * Returns a corrected server list for a Docker image, such as `ZOO_SERVERS="…"`. If no addresses are known, it lists
 * the placeholders HOST1, HOST2 and HOST3.
 */
export function formatCorrectedServerList({ name, id, addresses }: FindingOf<"bad-variable">): string {
  return `${name}="${formatImageServerList(id, addresses.length > 0 ? addresses : ["HOST1", "HOST2", "HOST3"])}"`;
}
