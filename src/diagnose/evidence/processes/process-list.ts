/** Reads process listings: the output of `jps`, `ps` and `docker ps`. */

import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../document/document.ts";

export interface HostProcesses {
  /** "" where nothing says. */
  readonly host: string;
  readonly isRunning: boolean;
  /** Of a container: ports that it has, and other hosts cannot reach. */
  readonly closed?: readonly number[];
  /** The row of the server, else the last one, else the command. */
  readonly evidence: Evidence;
}

/** `2311 QuorumPeerMain`, with `-l` org.apache.zookeeper.server.quorum.QuorumPeerMain, and what follows with `-m` and `-v`. */
const row = /^\s*(?:[\w.-]+: +)?\d{1,7} (?:-- |(?:[a-z][\w$]*\.)*([A-Z][\w$]*|jar)?(?: |$))/;
/** HBase starts one of its own, and who starts ZooKeeper in another program sees that. */
const server = /QuorumPeer(?:Main)?$|ZooKeeperServerMain|ZooKeeperServerEmbedded/;
const asks = /(?:^|[#$>/;&] *|\b)jps(?: +-[lmvV]+)*\s*"?'?\s*$/;

/** Rows of `docker ps`, and of `docker compose ps`, new and old; how containers end is told where they are killed. */
const containers: readonly RegExp[] = [
  /^[\da-f]{4,64}\s.*zookeeper.*\bUp (?:\d|About|Less).*?(\S+)\s*$/i,
  /^([\w.-]+)\s+\S*zookeeper\S*\s.*\bUp (?:\d|About|Less)/i,
  /^([\w.-]+)\s+\S*docker-entrypoint\S* zk.*\s{2,}Up\b/,
];

/** The name of a server's container that runs, where a row shows one. */
export function parseRunningContainer(line: string): string | undefined {
  return containers.flatMap((one) => one.exec(line)?.[1] ?? [])[0];
}

function containersIn(document: Document): HostProcesses[] {
  return document.lines.flatMap((line, at) => {
    const host = parseRunningContainer(line);
    if (host === undefined) return [];
    const closed = Array.from(line.matchAll(/(?<=\s)(\d+)\/tcp/g), ([, port]) => Number(port));
    return [{ host, isRunning: true, closed, evidence: document.evidenceAt(at) }];
  });
}

/** What runs in a row of `ps`: a command that looks for servers finds itself, as jps does. */
function nameIn(line: string): string | undefined {
  const running = /^\s*\S+\s+\d+\s.*?\s[\d-]{0,4}\d{1,4}:\d\d(?::\d\d)?\s+(?!\?|pts|tty)(\S.*)$/.exec(line)?.[1];
  if (running === undefined) return undefined;
  if (/^grep\b.*(?:zoo|zk|quorum)/i.test(running)) return "Jps";
  return /\bjava\b.*\b(?:QuorumPeerMain|ZooKeeperServerMain)\b/.test(running) ? "QuorumPeerMain" : undefined;
}

/** The last state of each host, and containers that run. */
export function readHostProcesses(document: Document): HostProcesses[] {
  const running = /\bUp(?: (?:\d|About|Less)| {2})/.test(document.text) ? containersIn(document) : [];
  if (!/\bjps\b|\bJps\b|\bps\b.*\bgrep\b/.test(document.text)) return running;
  const found = new Map<string, HostProcesses>();
  let host = "";
  let rows: { readonly name: string; readonly evidence: Evidence }[] = [];
  const end = () => {
    const own = rows.find(({ name }) => server.test(name));
    const last = rows.at(-1);
    // What jps may not look into it lists without a name; it always lists itself.
    const isWhole = rows.some(({ name }) => name === "Jps") && rows.every(({ name }) => name !== "");
    if (own) found.set(host, { host, isRunning: true, evidence: own.evidence });
    else if (last && isWhole) found.set(host, { host, isRunning: false, evidence: last.evidence });
    rows = [];
  };
  for (const [at, line] of document.lines.entries()) {
    const name = nameIn(line) ?? (row.test(line) ? (row.exec(line)?.[1] ?? "") : undefined);
    if (name !== undefined) {
      rows.push({ name, evidence: document.evidenceAt(at) });
      continue;
    }
    const asked = document.targetAt(at);
    if (asked || asks.test(line)) end();
    if (asked) host = asked.host;
  }
  end();
  return [...found.values(), ...running];
}

export interface ListedProcess {
  readonly pid: string;
  /** "tuned", "QuorumPeerMain" */
  readonly name: string;
}

/** `root 812 1 0 Jun23 ? 00:01:10 /usr/sbin/tuned -l`, `812 Tue Jun 23 08:02:17 2026 /usr/sbin/tuned`: the command stands behind a time. */
const psRow = /^\s*(?:[a-z_][\w+-]*\s+)?(\d{1,7})\s(?:.*\s)?\d+:\d\d(?::\d\d)?(?:\s\d{4})?\s+([^\s\d[]\S*.*)$/;
const ofJava = /^\s*(\d{1,7}) ([A-Z]\w+)\s*$/;
const interpreters = /^(?:python[\d.]*|perl|ruby|node|bash|sh|java)$/;

export function readProcessList(document: Document): ListedProcess[] {
  if (!/\bj?ps\b/.test(document.text)) return [];
  return document.lines.flatMap((line): ListedProcess[] => {
    const [, pid, command] = ofJava.exec(line) ?? psRow.exec(line) ?? [];
    return pid === undefined || command === undefined ? [] : [{ pid, name: nameOf(command) }];
  });
}

/** What runs, and not what runs it. */
function nameOf(command: string): string {
  const server = /\b(?:QuorumPeerMain|ZooKeeperServerMain)\b/.exec(command)?.[0];
  const words = command.split(/\s+/).filter((word) => !word.startsWith("-"));
  const [first = "", second = first] = words.map((word) => word.replace(/^.*\//, ""));
  return server ?? (interpreters.test(first) ? second : first);
}
