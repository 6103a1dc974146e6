/**
 * How the list of an ensemble is written for an image, by the variable that it has for ids.
 *
 * @param servers hosts, with ports where these are not the usual ones
 */
export function listFor(id: string, servers: readonly string[]): string {
  const places = servers.map((server) => (server.includes(":") ? server : `${server}:2888:3888`));
  if (id === "ZOOKEEPER_SERVER_ID") return places.join(";");
  if (id === "ZOO_SERVER_ID") return places.map((place, at) => `${place}::${at + 1}`).join(",");
  return places.map((place, at) => `server.${at + 1}=${place};2181`).join(" ");
}

/** The hosts of `zk1:2181`, where each server has one of its own. */
export function hostsIn(listed: readonly string[] = []): string[] {
  const hosts = [...new Set(listed.map((one) => one.replace(/:\d+$/, "")))];
  return hosts.length === listed.length ? hosts : [];
}

/** Which commands are allowed, as Bitnami's chart has it. */
export const chartValue = "fourlwCommandsWhitelist";

/** `ZOO_4LW_COMMANDS_WHITELIST: "mntr, ruok"`, as a compose file has it; srvr stays, which is allowed without it. */
export function commandsFor(variable: string, commands: readonly string[]): string {
  const all = [...new Set(["srvr", ...commands])];
  return variable === "KAFKA_OPTS"
    ? `KAFKA_OPTS: "-Dzookeeper.4lw.commands.whitelist=${all.join(",")}"`
    : `${variable}: "${all.join(", ")}"`;
}
