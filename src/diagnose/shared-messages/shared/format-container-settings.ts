import type { FindingOf } from "../../model/finding-helpers.ts";

/**
 * Formats a server list for the image whose id variable is `id`.
 *
 * @param servers the hosts, with ports if these are not the defaults
 */
export function listFor(id: string, servers: readonly string[]): string {
  const places = servers.map((server) => (server.includes(":") ? server : `${server}:2888:3888`));
  if (id === "ZOOKEEPER_SERVER_ID") return places.join(";");
  if (id === "ZOO_SERVER_ID") return places.map((place, at) => `${place}::${at + 1}`).join(",");
  return places.map((place, at) => `server.${at + 1}=${place};2181`).join(" ");
}

/** Returns the hosts of addresses such as `zk1:2181`, or an empty list if two addresses share a host. */
export function hostsIn(listed: readonly string[] = []): string[] {
  const hosts = [...new Set(listed.map((one) => one.replace(/:\d+$/, "")))];
  return hosts.length === listed.length ? hosts : [];
}

/** The value in Bitnami's Helm chart that lists the allowed four-letter words. */
export const chartValue = "fourlwCommandsWhitelist";

/**
 * Formats the whitelist for a compose file: `ZOO_4LW_COMMANDS_WHITELIST: "srvr, mntr"`. Always includes the default,
 * srvr.
 */
export function commandsFor(variable: string, commands: readonly string[]): string {
  const all = [...new Set(["srvr", ...commands])];
  return variable === "KAFKA_OPTS"
    ? `KAFKA_OPTS: "-Dzookeeper.4lw.commands.whitelist=${all.join(",")}"`
    : `${variable}: "${all.join(", ")}"`;
}

/** Returns `NAME="…"` with a server list in the format of the image. Uses example hosts if the real ones are not clear. */
export function correctedList({ name, id, addresses }: FindingOf<"bad-variable">): string {
  return `${name}="${listFor(id, addresses.length > 0 ? addresses : ["HOST1", "HOST2", "HOST3"])}"`;
}
