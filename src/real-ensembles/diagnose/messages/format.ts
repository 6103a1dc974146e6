// Helpers that the messages of all languages share.

import { isQuorum } from "../../../core/trace/cluster/quorum.ts";
import { epochOf } from "../../../core/zxid.ts";
import type { Finding, FindingOf } from "../model/finding.ts";
import type { FirewallTool } from "../model/finding-types/network.ts";
import type { QuorumState } from "../model/quorum-state.ts";
import { setting } from "./advice.ts";

/** The servers that a procedure is about. Every finding fits. */
export interface Servers {
  readonly sids: readonly number[];
  readonly hosts?: readonly string[];
}

/** Only `analysis/data-advice.ts` sets `dataAdvice`. */
export type Advised = Servers &
  Pick<Finding, "dataAdvice" | "dataFound" | "copies" | "readable" | "onlyCopies"> &
  Pick<Finding, "disksRead" | "disksUnchecked" | "missingDisks" | "damagedLogs" | "repairedInRebuild">;

export type Overwritten = Extract<Finding, { kind: "overwritten" }>;

/**
 * Says how to recognize the files that a server wrote after a leader overwrote its data.
 * - `above`: their zxid is higher than this (hexadecimal). Old data of epoch 0 allows this: a leader's epoch is at
 * least 1.
 * - `since`: they were modified at or after this time. Null if the log has no timestamps.
 */
export function findNewFiles({ had, last }: Overwritten): { above: string } | { since: string | null } {
  const zxid = BigInt(had);
  if (epochOf(zxid) === 0) return { above: zxid.toString(16) };
  return { since: last?.at?.replace(/(\d\d:\d\d:\d\d)[.,]\d+/, "$1") ?? null };
}

export const nameOfFile = (path: string) => path.replace(/^.*[/\\]/s, "");

/** For a `server.N` line that has `port` twice. */
export function suggestPortPair(port: number): string {
  const apart = port < 64_000 ? 1000 : -1000;
  return port === 3888 ? "2888:3888" : `${port}:${port + apart}`;
}

/** Shortens labels such as "paste.txt (zk1)" to "zk1" if all of them name the same file. */
export function shortenFileLabels(files: readonly string[]): readonly string[] {
  const parts = files.map((file) => /^(.+) \(([^()]+)\)$/.exec(file) ?? []);
  const [first, ...others] = parts.map(([, file]) => file);
  return first !== undefined && others.every((file) => file === first) ? parts.map(([, , place = ""]) => place) : files;
}

/** Examples that need no root privileges. */
export const portSettings = {
  client: "clientPort=2181",
  admin: "admin.serverPort=8080",
  metrics: "metricsProvider.httpPort=7000",
  quorum: "server.N=HOST:2888:3888",
  election: "server.N=HOST:2888:3888",
} as const;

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

export function orExampleHosts(hosts: readonly string[]): readonly string[] {
  return hosts.length > 0 ? hosts : ["HOST1", "HOST2", "HOST3"];
}

export function formatCorrectedServerList({ name, id, addresses }: FindingOf<"bad-variable">): string {
  return `${name}="${formatImageServerList(id, orExampleHosts(addresses))}"`;
}

export const isMutual = (sids: readonly number[], peers: readonly number[]) =>
  peers.length > 1 && peers.every((peer) => sids.includes(peer));

/** Only the server itself complains that its id, `stranger`, is missing from the list. */
export const isRemoved = (sids: readonly number[], stranger: number) => sids.length === 1 && sids[0] === stranger;

/** If one server (`by`) distrusts the certificates `of` several, that server must change and restart. */
export const hasFaultyTrustStore = (of: readonly number[], by: readonly number[]) => by.length === 1 && of.length > 1;

export const timeOf = (at: string) => /\d\d:\d\d:\d\d/.exec(at)?.[0] ?? at;

/** If the rest has no quorum, servers that may have formed their own (`elsewhere`) may still be voting. */
export const findUnableToVote = (sids: readonly number[], { elsewhere, support }: QuorumState) =>
  support.guessed || isQuorum(support) ? sids : sids.filter((sid) => !elsewhere.includes(sid));

export const openPortCommands: Readonly<Record<FirewallTool, (ports: readonly number[]) => string>> = {
  firewalld: (ports) => `firewall-cmd --permanent ${ports.map((port) => `--add-port=${port}/tcp`).join(" ")}`,
  ufw: (ports) => `ufw allow ${ports.join(",")}/tcp`,
  iptables: (ports) => `iptables -I INPUT -p tcp -m multiport --dports ${ports.join(",")} -j ACCEPT`,
};

export const usualPorts = [2888, 3888];

const usualValues: Readonly<Record<string, number>> = { tickTime: 2000, initLimit: 10, syncLimit: 5 };

export const usualSetting = (key: string) => setting(key, usualValues[key]);
