import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../pasted-text/split-into-lines.ts";

export interface HostProcesses {
  /** The host or container, or "" if it is not named. */
  readonly host: string;
  readonly isRunning: boolean;
  /** The ports that a container exposes but does not publish. */
  readonly closed?: readonly number[];
  /** The server's line, or the listing's last line if no server runs. */
  readonly evidence: Evidence;
}

const jpsRow = /^\s*(?:[\w.-]+: +)?\d{1,7} (?:-- |(?:[a-z][\w$]*\.)*([A-Z][\w$]*|jar)?(?: |$))/;
/** Includes HBase's HQuorumPeer. */
const serverClass = /QuorumPeer(?:Main)?$|ZooKeeperServerMain|ZooKeeperServerEmbedded/;
const jpsCommand = /(?:^|[#$>/;&] *|\b)jps(?: +-[lmvV]+)*\s*"?'?\s*$/;

/** A running ZooKeeper container in `docker ps` and `docker compose ps`. */
const containerRows: readonly RegExp[] = [
  /^[\da-f]{4,64}\s.*zookeeper.*\bUp (?:\d|About|Less).*?(\S+)\s*$/i,
  /^([\w.-]+)\s+\S*zookeeper\S*\s.*\bUp (?:\d|About|Less)/i,
  /^([\w.-]+)\s+\S*docker-entrypoint\S* zk.*\s{2,}Up\b/,
];

export function parseRunningContainer(line: string): string | undefined {
  return containerRows.flatMap((one) => one.exec(line)?.[1] ?? [])[0];
}

function readRunningContainers(document: Document): HostProcesses[] {
  return document.lines.flatMap((line, at) => {
    const host = parseRunningContainer(line);
    if (host === undefined) return [];
    const closed = Array.from(line.matchAll(/(?<=\s)(\d+)\/tcp/g), ([, port]) => Number(port));
    return [{ host, isRunning: true, closed, evidence: document.evidenceAt(at) }];
  });
}

/**
 * Returns the name that `jps` would print for a line of `ps | grep`. The grep line becomes "Jps", the sign of a
 * complete list.
 */
function parsePsProgram(line: string): string | undefined {
  const running = /^\s*\S+\s+\d+\s.*?\s[\d-]{0,4}\d{1,4}:\d\d(?::\d\d)?\s+(?!\?|pts|tty)(\S.*)$/.exec(line)?.[1];
  if (running === undefined) return undefined;
  if (/^grep\b.*(?:zoo|zk|quorum)/i.test(running)) return "Jps";
  return /\bjava\b.*\b(?:QuorumPeerMain|ZooKeeperServerMain)\b/.test(running) ? "QuorumPeerMain" : undefined;
}

/** Reads the last `jps` or `ps` output of each host, and `docker ps`. */
export function readHostProcesses(document: Document): HostProcesses[] {
  const running = /\bUp(?: (?:\d|About|Less)| {2})/.test(document.text) ? readRunningContainers(document) : [];
  if (!/\bjps\b|\bJps\b|\bps\b.*\bgrep\b/.test(document.text)) return running;
  const found = new Map<string, HostProcesses>();
  let host = "";
  let rows: { readonly name: string; readonly evidence: Evidence }[] = [];
  const endListing = () => {
    const own = rows.find(({ name }) => serverClass.test(name));
    const last = rows.at(-1);
    const isWhole = rows.some(({ name }) => name === "Jps") && rows.every(({ name }) => name !== "");
    if (own) found.set(host, { host, isRunning: true, evidence: own.evidence });
    else if (last && isWhole) found.set(host, { host, isRunning: false, evidence: last.evidence });
    rows = [];
  };
  for (const [at, line] of document.lines.entries()) {
    const name = parsePsProgram(line) ?? (jpsRow.test(line) ? (jpsRow.exec(line)?.[1] ?? "") : undefined);
    if (name !== undefined) {
      rows.push({ name, evidence: document.evidenceAt(at) });
      continue;
    }
    const target = document.targetAt(at);
    if (target || jpsCommand.test(line)) endListing();
    if (target) host = target.host;
  }
  endListing();
  return [...found.values(), ...running];
}

export interface ListedProcess {
  readonly pid: string;
  readonly name: string;
}

/** As in `root 812 1 0 Jun23 ? 00:01:10 /usr/sbin/tuned -l` and `812 Tue Jun 23 08:02:17 2026 /usr/sbin/tuned`. */
const psRow = /^\s*(?:[a-z_][\w+-]*\s+)?(\d{1,7})\s(?:.*\s)?\d+:\d\d(?::\d\d)?(?:\s\d{4})?\s+([^\s\d[]\S*.*)$/;
const shortJpsRow = /^\s*(\d{1,7}) ([A-Z]\w+)\s*$/;
const interpreters = /^(?:python[\d.]*|perl|ruby|node|bash|sh|java)$/;

export function readProcessList(document: Document): ListedProcess[] {
  if (!/\bj?ps\b/.test(document.text)) return [];
  return document.lines.flatMap((line): ListedProcess[] => {
    const [, pid, command] = shortJpsRow.exec(line) ?? psRow.exec(line) ?? [];
    return pid === undefined || command === undefined ? [] : [{ pid, name: programName(command) }];
  });
}

function programName(command: string): string {
  const serverClass = /\b(?:QuorumPeerMain|ZooKeeperServerMain)\b/.exec(command)?.[0];
  const words = command.split(/\s+/).filter((word) => !word.startsWith("-"));
  const [first = "", second = first] = words.map((word) => word.replace(/^.*\//, ""));
  return serverClass ?? (interpreters.test(first) ? second : first);
}
