/** The log entries of the usual events in an ensemble of three, for `logOf`. Times are in seconds. */
import { type LogEntry, notificationEntry } from "./log-builder.ts";

export function starts(seconds: number, sid: number): LogEntry {
  return [seconds, `Starting quorum peer, myid=${sid}`];
}

export function looks(seconds: number, sid: number, zxid = "0x0"): LogEntry[] {
  return [
    [seconds, "Peer state changed: looking"],
    [seconds, "LOOKING"],
    [seconds, `New election. My id = ${sid}, proposed zxid=${zxid}`],
  ];
}

function elects(seconds: number, sid: number, leader: number): LogEntry[] {
  return [...looks(seconds, sid), ...[1, 2, 3].map((from) => notificationEntry(seconds, from, "LOOKING", leader))];
}

/** The server serves clients half a second later. */
export function follows(seconds: number, sid: number, leader: number): LogEntry[] {
  return [
    ...elects(seconds, sid, leader),
    [seconds + 0.2, "Peer state changed: following"],
    [seconds + 0.2, "FOLLOWING"],
    [seconds + 0.5, "Peer state changed: following - broadcast"],
  ];
}

/** The server serves clients half a second later. */
export function leads(seconds: number, sid: number): LogEntry[] {
  return [
    ...elects(seconds, sid, sid),
    [seconds + 0.2, "Peer state changed: leading"],
    [seconds + 0.2, "LEADING"],
    [
      seconds + 0.4,
      "Have quorum of supporters, sids: [[1, 2, 3]]; starting up and setting last processed zxid: 0x100000000",
    ],
    [seconds + 0.5, "Peer state changed: leading - broadcast"],
  ];
}

interface Start {
  readonly zxid: string;
  /** In the file currentEpoch. The leader begins the next one. */
  readonly epoch: number;
  readonly leader: number;
}

/** The server starts, takes part in an election among servers with the same data, and serves half a second later. */
export function startsWith(seconds: number, sid: number, { zxid, epoch, leader }: Start): LogEntry[] {
  const fillIn = ([at, text]: LogEntry): LogEntry => [
    at,
    text
      .replace("zxid=0x0", `zxid=${zxid}`)
      .replace("n.peerEpoch:0x0, n.zxid:0x0", `n.peerEpoch:0x${epoch.toString(16)}, n.zxid:${zxid}`)
      .replace("zxid: 0x100000000", `zxid: 0x${(epoch + 1).toString(16)}00000000`),
  ];
  const entries = sid === leader ? leads(seconds, sid) : follows(seconds, sid, leader);
  entries.splice(looks(seconds, sid).length, 0, notificationEntry(seconds, sid));
  if (sid !== leader) entries.splice(-1, 0, [seconds + 0.3, `Getting a diff from the leader ${zxid}`]);
  return [starts(seconds, sid), ...entries.map(fillIn)];
}

export function broken(seconds: number, to: number, sid: number, cause = "java.io.EOFException"): LogEntry {
  return [seconds, `Connection broken for id ${to}, my id = ${sid}`, cause];
}

export function losesLeader(seconds: number, cause = "java.io.EOFException"): LogEntry {
  return [seconds, "Exception when following the leader", cause];
}

/** Unlike `follows`, repeats no vote of the first election, which would look like a difference between the clocks. */
export function rejoins(seconds: number, sid: number, leader: number): LogEntry[] {
  return follows(seconds, sid, leader).filter(([, message]) => !message.startsWith("Notification: "));
}
