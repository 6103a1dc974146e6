import type { Evidence } from "../../model/finding.ts";
import { evidenceAt } from "../../model/occurrence.ts";
import type { Document } from "../pasted-text/split-into-lines.ts";

export interface ConnectString {
  /** Each as `zk1:2181`, or as a host name without a port. */
  readonly servers: readonly string[];
  readonly evidence: Evidence;
}

/** As in `zookeeper.connect=zk1:2181,zk2:2181/kafka` or `zkCli.sh -server …`. */
const withPorts =
  /(?:zoo_?keeper|\bzk|connect_?string)[^\s=:,]*(?:<\/name>\s*<value>| -server |\s*[=:] ?)\s*["']?((?:[\w.-]+:\d{2,5}, ?)+[\w.-]+:\d{2,5})/gi;
/** As in `<name>hbase.zookeeper.quorum</name><value>zk1,zk2`. HBase has a separate setting for the port. */
const quorumSetting = /zookeeper[._]quorum(?:<\/name>\s*<value>|\s*[=:])\s*["']?((?:[\w.-]+, ?)+[\w.-]+)/gi;

/** A client logs its string again for each session. */
const maxConnectStrings = 20;

export function readConnectStrings({ file, text }: Document): ConnectString[] {
  const found: ConnectString[] = [];
  for (const { 1: listed = "", index } of [withPorts, quorumSetting].flatMap((one) => [...text.matchAll(one)])) {
    const servers = [...new Set(listed.split(/, ?/))];
    if (servers.length < 2) continue;
    const above = text.slice(0, index).split("\n");
    found.push({ servers, evidence: evidenceAt(file, above.length - 1, text.split("\n", above.length).at(-1)) });
    if (found.length === maxConnectStrings) break;
  }
  return found;
}
