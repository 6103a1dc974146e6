import { sidFromName } from "../../../logs/sid-from-name.ts";
import type { Evidence } from "../../model/finding.ts";
import { areDeploymentsZeroBased } from "../pasted-text/container-names.ts";
import type { Document } from "../pasted-text/document.ts";
import { type PodRow, parsePodRow } from "../pods.ts";
import { emptyStatusDetails, type StatusResponse } from "../status-responses.ts";

export interface HostProcesses {
  /** The host or container, if it is named. */
  readonly host: string | undefined;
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

function parseRunningContainer(line: string): string | undefined {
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
  const found = new Map<string | undefined, HostProcesses>();
  let host: string | undefined;
  // `jps` cannot show the name of every process.
  let rows: { readonly name: string | undefined; readonly evidence: Evidence }[] = [];
  const endListing = () => {
    const own = rows.find(({ name }) => name !== undefined && serverClass.test(name));
    const last = rows.at(-1);
    const isWhole = rows.some(({ name }) => name === "Jps") && rows.every(({ name }) => name !== undefined);
    if (own) found.set(host, { host, isRunning: true, evidence: own.evidence });
    else if (last && isWhole) found.set(host, { host, isRunning: false, evidence: last.evidence });
    rows = [];
  };
  for (const [at, line] of document.lines.entries()) {
    const name = parsePsProgram(line) ?? jpsRow.exec(line)?.[1];
    if (name !== undefined || jpsRow.test(line)) {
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

/** A pod that is less than two minutes old is not expected to be ready yet. */
const startupAge = /^(?:\d+s|1m(?:\d+s)?)$/;
const crashLoopRestarts = 5;
const unitHeading = /^\W*([\w@.-]+)\.service - /;
const activeLine = /^\s*Active: active \(running\)/;

interface Process {
  readonly host: string | undefined;
  readonly sid: number | undefined;
  readonly isReady: boolean;
}

/** Reads `kubectl get pods`, `docker ps` and `systemctl status`. The last line of each server wins. */
export function readWorkloadStatus(document: Document): StatusResponse[] {
  const found = new Map<string | undefined, StatusResponse>();
  const isFromZero = areDeploymentsZeroBased(document.text);
  let service: string | undefined;
  for (const [at, raw] of document.lines.entries()) {
    service = unitHeading.exec(raw)?.[1] ?? service;
    const row = parsePodRow(raw, isFromZero);
    // With `kubectl get pods -w`, a later row can show that the pod has stopped.
    if (row && row.state !== "Running") found.delete(row.name);
    const listed = row ? podOf(row) : containerOf(raw);
    const process = activeLine.test(raw) ? serviceOf(service) : listed;
    if (!process) continue;
    const { host, sid, isReady } = process;
    const evidence = document.evidenceAt(at);
    found.set(host, { ...emptyStatusDetails, sid, host, mode: isReady ? "running" : "unready", evidence });
  }
  return [...found.values()];
}

function serviceOf(name: string | undefined): Process | undefined {
  return name !== undefined && /zoo|zk/i.test(name) ? { host: undefined, sid: undefined, isReady: true } : undefined;
}

function podOf({ name, sid, isServer, state, restarts, age, ...row }: PodRow): Process | undefined {
  const isReady = row.isReady || (age !== undefined && startupAge.test(age));
  const isSteady = isReady || restarts < crashLoopRestarts;
  return isServer && state === "Running" && isSteady ? { host: name, sid, isReady } : undefined;
}

function containerOf(line: string): Process | undefined {
  const name = parseRunningContainer(line);
  return name === undefined
    ? undefined
    : { host: name, sid: sidFromName(name, false), isReady: !line.includes("(unhealthy)") };
}

export interface ManualKill {
  readonly sid: number | undefined;
  readonly pid: string | null;
  readonly port: number | null;
  readonly evidence: Evidence;
}

/** Skips signals that do not end a JVM: 0, QUIT, STOP and CONT. */
const killCommand =
  /(?:^|[\s;&|(])(?:kill|pkill|killall|taskkill)(?:\.exe)? +(?!-(?:s +)?(?:SIG)?(?:[03l]|1[89]|QUIT|STOP|CONT)\b)\S|(?:^|[\s;&|])fuser +-\w*k/i;
const namesZooKeeper = /zookeeper|QuorumPeer/i;
const killsAllJava = /\b(?:pkill|killall)\b.*\bjava\b|taskkill.*\bjava(?:\.exe)?\b/i;
const portLookup = /\b(?:lsof|netstat|ss|findstr|fuser)\b.*?(?::|\s|=|")(\d{2,5})(?:\/tcp)?(?![\w.])/;
const mainClass = /^(?:QuorumPeerMain|ZooKeeperServerMain)$/;
/** The defaults for the AdminServer (since 3.5) and for clients. */
const serverPorts: ReadonlySet<number> = new Set([8080, 2181]);

const noResponse = /Error contacting service|ConnectionLoss|Connection refused|\(CONNECTING\)|not currently serving/i;
const serverStarted =
  /\.\.\. ?STARTED\s*$|^\s*\d+ QuorumPeerMain|^Mode: |\bstart-foreground\b|\b(?:re)?start \S*(?:zoo|zk)|(?:zoo|zk)\S* (?:re)?start\b/;
/** Older commands are skipped to save time. */
const maxKills = 20;
const maxCommandLength = 400;

/** A kill counts only if later lines show that the server stopped responding and was not restarted. */
export function readManualKills(document: Document): ManualKill[] {
  if (!/kill|fuser/i.test(document.text)) return [];
  const servers = new Set(readProcessList(document).flatMap(({ pid, name }) => (mainClass.test(name) ? [pid] : [])));
  const { lines } = document;
  const commands = lines.flatMap((line, at) =>
    line.length <= maxCommandLength && killCommand.test(line) ? [{ line, at }] : [],
  );
  return commands.slice(-maxKills).flatMap(({ line, at }): ManualKill[] => {
    const host = document.hostAt(at);
    const below = lines.filter((_, other) => other > at && document.hostAt(other) === host);
    if (below.some((one) => serverStarted.test(one)) || !below.some((one) => noResponse.test(one))) return [];
    const above = lines.slice(0, at);
    const { port, holders } = findPortLookup(line, above);
    const named = numbersIn(line).find((one) => servers.has(one));
    const isByPort = portLookup.test(line);
    const pid = named ?? (isByPort ? holders.find((one) => servers.has(one)) : undefined);
    const mayHitServer = killsAllJava.test(line) || (isByPort && holders.length === 0 && serverPorts.has(port ?? 0));
    if (
      pid === undefined &&
      !namesZooKeeper.test(line) &&
      !(mayHitServer && above.some((one) => serverStarted.test(one)))
    )
      return [];
    const isPortRelevant = isByPort || (pid !== undefined && holders.includes(pid));
    const evidence = document.evidenceAt(at);
    const sid = host === undefined ? undefined : sidFromName(host, false);
    return [{ sid, pid: pid ?? null, port: isPortRelevant ? port : null, evidence }];
  });
}

function numbersIn(line: string): readonly string[] {
  return line.match(/(?<![\w.:])\d{2,7}(?![\w.:])/g) ?? [];
}

/**
 * Users often run `lsof -i:2181` before `kill`. `holders` are the numbers printed after it, which may be process ids.
 */
function findPortLookup(line: string, above: readonly string[]): { port: number | null; holders: readonly string[] } {
  const portInCommand = portLookup.exec(line)?.[1];
  const from = above.findLastIndex((one) => {
    const port = portLookup.exec(one)?.[1];
    return port !== undefined && (portInCommand ?? port) === port;
  });
  const port = portInCommand ?? portLookup.exec(above[from] ?? "")?.[1];
  return {
    port: port === undefined ? null : Number(port),
    holders: from < 0 ? [] : above.slice(from + 1).flatMap(numbersIn),
  };
}
