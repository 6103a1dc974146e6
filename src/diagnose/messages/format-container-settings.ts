import type { FindingOf } from "../model/read-finding-fields.ts";

/** `idVariable`, such as ZOO_SERVER_ID, identifies the Docker image. */
export function formatImageServerList(idVariable: string, servers: readonly string[]): string {
  const places = servers.map((server) => (server.includes(":") ? server : `${server}:2888:3888`));
  if (idVariable === "ZOOKEEPER_SERVER_ID") return places.join(";");
  if (idVariable === "ZOO_SERVER_ID") return places.map((place, at) => `${place}::${at + 1}`).join(",");
  return places.map((place, at) => `server.${at + 1}=${place};2181`).join(" ");
}

/** Returns [] if a host occurs twice, because a suggested server list gives every server the same ports. */
export function hostsIn(listed: readonly string[] = []): string[] {
  const hosts = [...new Set(listed.map((one) => one.replace(/:\d+$/, "")))];
  return hosts.length === listed.length ? hosts : [];
}

/** A setting of Bitnami's Helm chart. */
export const helmWhitelistKey = "fourlwCommandsWhitelist";

export function formatWhitelistSetting(variable: string, commands: readonly string[]): string {
  const all = [...new Set(["srvr", ...commands])];
  return variable === "KAFKA_OPTS"
    ? `KAFKA_OPTS: "-Dzookeeper.4lw.commands.whitelist=${all.join(",")}"`
    : `${variable}: "${all.join(", ")}"`;
}

export function formatCorrectedServerList({ name, id, addresses }: FindingOf<"bad-variable">): string {
  return `${name}="${formatImageServerList(id, addresses.length > 0 ? addresses : ["HOST1", "HOST2", "HOST3"])}"`;
}
