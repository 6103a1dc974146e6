/** Short logs of server 2, written as lists of ZooKeeper's messages. */
import type { Finding, Kind } from "../../../../../src/real-ensembles/diagnose/model/finding.ts";
import { cfg, logOf } from "../../support/log-builder.ts";
import { diagnoseFiles, type Files } from "../../support/test-rule.ts";

/**
 * A string is a message, with any exception on a second line. A number sets the clock, in seconds.
 * An object adds the name of the `thread`.
 */
export type Line = string | number | { readonly text: string; readonly thread: string } | readonly Line[];

export type Case<Expected> = [title: string, lines: Line, expected: Expected];

function flatten(lines: Line) {
  const messages: { seconds: number; text: string; thread: string }[] = [];
  let seconds = 0;
  for (const line of ([lines] as unknown[]).flat(Number.POSITIVE_INFINITY)) {
    if (typeof line === "number") seconds = line;
    else if (typeof line === "string") messages.push({ seconds, thread: "main", text: line });
    else messages.push({ seconds, ...(line as { text: string; thread: string }) });
  }
  return messages;
}

export function logText(sid: number, ...lines: Line[]): string {
  return flatten(lines)
    .map(({ seconds, text, thread }) => logOf(sid, [seconds, text]).replace("[main:", `[${thread}:`))
    .join("");
}

export function reportOn(lines: Line, otherFiles: Files = {}) {
  return diagnoseFiles({ "zk2.log": logText(2, lines), ...otherFiles });
}

/** As in `--json`, this includes the findings that another one explains. */
export async function findingsOf(...lines: Line[]): Promise<Finding[]> {
  const { findings, explained } = await reportOn(lines);
  return [...findings, ...explained];
}

export function findAll<K extends Kind>(kind: K, ...lines: Line[]) {
  return findWith({}, kind, lines);
}

export async function findWith<K extends Kind>(otherFiles: Files, kind: K, ...lines: Line[]) {
  const { findings, explained } = await reportOn(lines, otherFiles);
  return [...findings, ...explained].filter((finding): finding is Finding & { kind: K } => finding.kind === kind);
}

export const config = { "zoo.cfg": cfg([1, 2, 3]) };

export const repeat = (line: Line, ...seconds: number[]): Line => seconds.map((time) => [time, line]);

export const start = "Starting quorum peer";
/** The only sign of a start at level WARN. */
export const maxCnxns = "maxCnxns is not configured, using default value 0.";
export const binding = "binding to port 0.0.0.0/0.0.0.0:2181";
export const standalone = "Either no config or no quorum defined in config, running in standalone mode";
export const upToDate = "Learner received UPTODATE message";
export const broadcast = "Peer state changed: following - broadcast";
export const slowFollower = "Closing connection to peer due to transaction timeout.";
export const exit = (code: number) => `Exiting JVM with code ${code}`;
export const election = (zxid = "0x0", sid = 2) => `New election. My id = ${sid}, proposed zxid=${zxid}`;
export const looks = ["LOOKING", election()];
export const timeout = (nextMs: number) => `Notification time out: ${nextMs}`;
export const took = (state: string) => `${state} - LEADER ELECTION TOOK - 200 MS`;
export const loaded = (zxid: string, ms = 5) => `Snapshot loaded in ${ms} ms, highest zxid is ${zxid}, digest is 1`;
export const diff = (zxid = "0x0") => `Getting a diff from the leader ${zxid}`;
export const snap = (zxid = "") => `Getting a snapshot from leader ${zxid}`.trim();
export const snapshot = (zxid: string) => `Snapshotting: ${zxid} to /data/version-2`;
export const quorum = (zxid = "0x100000000") =>
  `Have quorum of supporters, sids: [[1, 2]]; starting up and setting last processed zxid: ${zxid}`;
export const follower = (sid: number) => `Follower sid: ${sid} : info : zk${sid}:2888:3888:participant`;
export const closes = (sid: number) => `Synchronously closing socket to learner ${sid}.`;
export const acknowledged = (sid: number) => `Received NEWLEADER-ACK message from ${sid}`;
export const commit = (role: "Leader" | "Learner") => ({
  text: "Committing global session 0x1",
  thread: `CommitProcessor:2:${role}SessionTracker`,
});
export const smallerId = (sid: number) => `Have smaller server identifier, so dropping the connection: (${sid}, 2)`;

export const eof = "java.io.EOFException";
export const readTimeout = "java.net.SocketTimeoutException: Read timed out";
export const connectTimeout = "java.net.SocketTimeoutException: connect timed out";
export const refused = "java.net.ConnectException: Connection refused";
export const diskFull = "java.io.IOException: No space left on device";
export const bug = "java.lang.NullPointerException";

export const leaves = (cause: string) => `Exception when following the leader\n${cause}`;
export const handlerFails = (cause: string) => `Unexpected exception causing shutdown while sock still open\n${cause}`;
export const aborts = (cause: string) => `Unexpected exception, exiting abnormally\n${cause}`;
export const broken = (sid: number, cause = eof) => `Connection broken for id ${sid}, my id = 2\n${cause}`;
export const cannotOpen = (sid: number, cause = refused, host = `zk${sid}/10.0.0.${sid}`) =>
  `Cannot open channel to ${sid} at election address ${host}:3888\n${cause}`;

export function vote(
  from: number,
  { leader = from, state = "LOOKING", myState = "LOOKING", round = 1, epoch = 0, zxid = "0x0" } = {},
): string {
  return `Notification: my state:${myState}; n.sid:${from}, n.state:${state}, n.leader:${leader}, n.round:0x${round}, n.peerEpoch:0x${epoch}, n.zxid:${zxid}, message format version:0x2, n.config version:0x0`;
}

/** The stack trace shows that the leader had not yet read an id. */
export const failsBeforeId = (cause: string) =>
  `${handlerFails(cause)}\n\tat org.apache.zookeeper.server.quorum.LearnerHandler.run(LearnerHandler.java:470)`;
export const inSync = "\tat org.apache.zookeeper.server.quorum.Learner.syncWithLeader(Learner.java:555)";
