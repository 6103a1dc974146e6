/**
 * The log of a ZooKeeper client, such as Kafka's or HBase's, Mesos' with the C library, ClickHouse, or one in Python or Go:
 * it shows who does not answer, and not why.
 */

import { translateOsMessages } from "../../../logs/os-messages/chinese.ts";
import { findTimestamps } from "../../../logs/time/timestamp.ts";
import { splitLines } from "../../../text/lines.ts";
import type { Evidence } from "../../model/finding.ts";
import type { ClientTrouble } from "../../model/findings/clients.ts";
import type { ForeignProtocol } from "../../model/findings/connections.ts";
import { detectProtocol } from "../../parse/foreign-protocol.ts";
import {
  clientErrorPatterns,
  connectFailedPattern,
  connectionSuspendedPattern,
  packetTooLongPattern,
  unresolvedHostPattern,
} from "./client-errors.ts";
import { findLongestPause } from "./client-pauses.ts";
import { findLostSessionIds } from "./expired-sessions.ts";

export interface ClientLog {
  readonly trouble: ClientTrouble;
  /** The servers that it calls, as it names them. */
  readonly servers: readonly string[];
  /** What the server speaks, where that is no ZooKeeper; else null. */
  readonly speaks: ForeignProtocol | null;
  /** Whether it had a session by then. */
  readonly hadSession: boolean;
  /** For how long it stood still, in ms; null where it did not. */
  readonly pausedMs: number | null;
  /** Those of which it lost the connection. */
  readonly sessions: ReadonlySet<string>;
  /** The last line that shows the trouble, or else that it is one. */
  readonly evidence: Evidence;
}

const isClient =
  /\[zk: \S+\(CONNECTING\) \d+\]|\bClient environment:|\bClientCnxn|\bStaticHostProvider\b|SendThread\(|Opening socket connection to server |ConnectionLossException|\bZOO_(?:ERROR|WARN|INFO)@|\bkazoo\.\w+|KeeperException\$\w+Exception|\bI0Itec\b|\b(?:org\.apache\.curator|o\.a\.c\.f)\.|\bzk: (?:could not connect|connection closed|session has been expired|authentication failed)|\blookup \S*(?:zoo|zk)\S*(?: on \S+)?: no such host|Could not connect to ZooKeeper\b|\bzk-ready \S.*FAILED|while connecting to ZooKeeper\. nodes: |\bdial tcp \S+:2181\b|\bZooKeeperClientTimeoutException\b|\b[Zz]oo[Kk]eeper not connected\b|Unable to connect to zookeeper server|\bZookeeper(?:LeaderFinder|SetOperator|Scaler)\b|\bZookeeperScalingException\b|\bCoordination::Exception\b|\bZooKeeper session has (?:been )?expired\b/;
const isOfClient = (text: string) => isClient.test(text) || connectFailedPattern.test(text);
const address = "[\\w.-]+(?:\\/[\\w.:-]+|\\([\\w.:]+\\))?:\\d+";
const server = new RegExp(
  `(?:connection to server |connection established to |for server|error occurred:|resolve address:|Socket \\[?|[Cc]onnect(?:ing)? to|refused \\() ?(${address}|[\\w.-]+\\/[\\w.:-]+)`,
);
/** Of a line by another program, which says it in its own way. */
const anyServer = /^.*(?<![\w.-])([\w.-]+:(?:2181|2182|2281))\b/;
/** ClientCnxn and ClientCnxnSocket: whether a connection is begun, or there. */
const opening = /Opening socket connection to server/;
const opened = /Socket connection established/;
/** That a client has a session: in Java and C, Curator, Python and Go. */
const established =
  /session establishment complete on server|State change: (?:RE)?CONNECTED|Zookeeper connection established|\bAuthenticated: id=\d/i;

/**
 * What only servers write: their classes, and their ids; clients of 3.5 have the server that they call in its place. Or what the script
 * of an image says that starts one.
 */
const ofServer =
  /\[myid[:=]\d+\]|Welcome to the Bitnami zookeeper container|\*\* Starting ZooKeeper(?: setup)? \*\*|zookeeper\.server\b|\b(?:QuorumPeer|NIOServerCnxn|ZooKeeperServer|SessionTrackerImpl)\b/;

/** Whether the end of a log is that of a ZooKeeper server, though nothing in it is about elections. */
export function isServerLog(text: string): boolean {
  // zkCli.sh has the layout of a server.
  const isOther = isClient.test(text) || /Client environment:|Initiating client connection/.test(text);
  return ofServer.test(text) || (/\[myid[:=]/.test(text) && !isOther);
}

/** Whether a text has lines that a server logged, whatever else it has. */
export function hasServerLines(text: string): boolean {
  return /\d:\d\d:\d\d.{0,200}\b(?:DEBUG|INFO|WARN|ERROR)\b/.test(text) && isServerLog(text);
}

/** So far above an exception its message is looked for. */
const nearLines = 20;

/** How a message begins, in logs of both. */
const begins = /\[myid[:=]|\b(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b/;

/** What clients say in a log that servers write, too, as where containers are started together: all other lines are empty. */
export function keepClientLines(text: string): string {
  let isOwn = false;
  let isServers = false;
  const lines = splitLines(text).map((line) => {
    // Below a message stands its exception, whoever wrote it.
    if (begins.test(line)) isServers = ofServer.test(line);
    if (isServers) isOwn = false;
    else if (begins.test(line) || isOfClient(line)) isOwn = isOfClient(line) && !ofServer.test(line);
    return isOwn ? line : "";
  });
  return lines.join("\n");
}

/**
 * @param text the end of a log
 * @param isWhole whether that is all of it, so that lines have their numbers
 * @returns undefined where it is not that of a client
 */
export function readClientLog(file: string, text: string, isWhole: boolean): ClientLog | undefined {
  const lines = splitLines(translateOsMessages(text));
  if (!lines.some(isOfClient)) return undefined;
  const isForeign = (line: string) => !isClient.test(line) && connectFailedPattern.test(line);
  // A proxy tells first for whom it calls, and at which address it took that.
  const calledIn = (line: string) => (isForeign(line) ? anyServer : server).exec(line)?.[1];
  const servers = new Set(lines.flatMap((line) => calledIn(line) ?? []));
  const pause = findLongestPause(lines);
  const { trouble, at } = pause ? { trouble: "paused" as const, at: pause.at } : troubleIn(lines);
  // An exception has its time in the line above it.
  const time = lines.slice(Math.max(0, at - nearLines), at + 1).flatMap((line) => findTimestamps(line).slice(0, 1));
  const said = (lines[at] ?? "").trim();
  const speaks = detectProtocol(packetTooLongPattern.exec(said)?.[1] ?? "", 4) ?? null;
  const nameless = trouble === "unresolved" ? lines.flatMap((line) => unresolvedHostPattern.exec(line)?.[1] ?? []) : [];
  const hadSession =
    /session ?id:? ?=? ?0x[1-9a-f]|session:? 0x[1-9a-f]/i.test(said) || connectionSuspendedPattern.test(said);
  const isUnreached =
    trouble === "silent" && !hadSession && /have not heard from server/.test(said) && isOpening(lines.slice(0, at));
  return {
    trouble: speaks ? "foreign" : isUnreached ? "unreached" : trouble,
    speaks,
    hadSession,
    pausedMs: pause?.ms ?? null,
    sessions: findLostSessionIds(lines),
    servers: [...(servers.size > 0 ? servers : new Set(nameless))].slice(0, 5),
    evidence: { file, line: isWhole ? at + 1 : 1, at: time.at(-1)?.stamp.at ?? null, ms: null, text: said },
  };
}

/** What a log shows first of all troubles that clients have, and the line that shows it, from 0. */
function troubleIn(lines: readonly string[]): { readonly trouble: ClientTrouble; readonly at: number } {
  // What went before a session is over: localhost is tried at ::1 first, where nobody may listen.
  const from = lines.findLastIndex((line) => established.test(line)) + 1;
  for (const [trouble, pattern] of clientErrorPatterns) {
    const at = lines.findIndex((line, at) => at >= from && pattern.test(line));
    if (at >= 0) return { trouble, at };
  }
  return { trouble: "none", at: lines.findIndex(isOfClient) };
}

/** Whether a client got no connection, as far as its lines go: who is silent behind one is there. */
function isOpening(lines: readonly string[]): boolean {
  const last = lines.findLast((line) => opening.test(line) || opened.test(line));
  return last !== undefined && opening.test(last);
}
