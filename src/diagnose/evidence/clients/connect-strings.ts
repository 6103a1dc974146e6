/** Lists of servers that clients are given, in settings, commands and logs: who has several of them is to have an ensemble. */

import type { Evidence } from "../../model/finding.ts";
import { evidenceAt } from "../../model/occurrence.ts";
import type { Document } from "../document/document.ts";

export interface ConnectString {
  /** `zk1:2181`, or a name alone. */
  readonly servers: readonly string[];
  readonly evidence: Evidence;
}

/** `zookeeper.connect=zk1:2181,zk2:2181/kafka`, `connectString=…`, `zkCli.sh -server …` */
const withPorts =
  /(?:zoo_?keeper|\bzk|connect_?string)[^\s=:,]*(?:<\/name>\s*<value>| -server |\s*[=:] ?)\s*["']?((?:[\w.-]+:\d{2,5}, ?)+[\w.-]+:\d{2,5})/gi;
/** `<name>hbase.zookeeper.quorum</name><value>zk1,zk2`: the port is a setting of its own. */
const ofQuorum = /zookeeper[._]quorum(?:<\/name>\s*<value>|\s*[=:])\s*["']?((?:[\w.-]+, ?)+[\w.-]+)/gi;

/** More are not looked at: a client repeats its own with each session. */
const most = 20;

export function readConnectStrings({ file, text }: Document): ConnectString[] {
  const found: ConnectString[] = [];
  for (const { 1: listed = "", index } of [withPorts, ofQuorum].flatMap((one) => [...text.matchAll(one)])) {
    const servers = [...new Set(listed.split(/, ?/))];
    if (servers.length < 2) continue;
    const above = text.slice(0, index).split("\n");
    found.push({ servers, evidence: evidenceAt(file, above.length - 1, text.split("\n", above.length).at(-1)) });
    if (found.length === most) break;
  }
  return found;
}
