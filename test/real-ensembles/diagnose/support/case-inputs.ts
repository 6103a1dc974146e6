/** Inputs that the cases of several topics share. */
import { cfg, type LogEntry, logOf, notificationEntry, refusedEntry } from "./log-builder.ts";
import type { Files } from "./test-rule.ts";

/** A correct configuration of three servers. */
export const threeServers = cfg([1, 2, 3]);

/** Returns the three-server zoo.cfg with extra lines, as the only file. */
export function configWith(...lines: readonly string[]): Files {
  return { "zoo.cfg": cfg([1, 2, 3], ...lines) };
}

/** Returns the three-server zoo.cfg and the log of one server. */
export function serverLog(sid: number, ...entries: readonly LogEntry[]): Files {
  return { "zoo.cfg": threeServers, [`zk${sid}.log`]: logOf(sid, ...entries) };
}

/** Returns the three-server zoo.cfg and a pasted terminal session. */
export function terminal(...lines: readonly string[]): Files {
  return { "zoo.cfg": threeServers, "paste.txt": `${lines.join("\n")}\n` };
}

/** Returns one folder per server, each with the three-server zoo.cfg and the given content of `myid`. */
export function myidFiles(...ids: readonly (number | string)[]): Files {
  return Object.fromEntries(
    ids.flatMap((id, index) => [
      [`zk${index + 1}/zoo.cfg`, threeServers],
      [`zk${index + 1}/myid`, `${id}\n`],
    ]),
  );
}

/** Returns the command that asks a host for its status, and the response. */
export function srvr(host: string, mode: string, ...more: readonly string[]): string {
  return [`$ echo srvr | nc ${host} 2181`, "Zookeeper version: 3.8.4", `Mode: ${mode}`, ...more].join("\n");
}

export const startEntry = (seconds: number, sid: number): LogEntry => [seconds, `Starting quorum peer, myid=${sid}`];
export const looking: LogEntry = [0, "LOOKING"];
/** Shows that a server has been LOOKING for 20 seconds. */
export const stillLooking: LogEntry = [20, "Notification time out: 25600 ms"];

/** A server joins leader 3 and serves clients. */
export const followerEntries: readonly LogEntry[] = [
  looking,
  notificationEntry(0.5, 3, "LEADING"),
  [1, "FOLLOWING"],
  [1.5, "Peer state changed: following - broadcast"],
];

/** Server 3 leads, with server 1 in its quorum. */
export const leaderEntries: readonly LogEntry[] = [
  [0, "LEADING"],
  [0.2, "Have quorum of supporters, sids: [[1, 3]]; starting up and setting last processed zxid: 0x100000000"],
];

/** Returns refused connections to each peer over 40 seconds. */
export function repeatedRefusals(...peers: readonly number[]): LogEntry[] {
  return [1, 20, 40].flatMap((seconds) => peers.map((peer) => refusedEntry(seconds + peer / 10, peer)));
}

/** Returns the lines of a follower that loses the connection to its leader. */
export function lostLeaderEntry(seconds: number, exception = "java.io.EOFException"): LogEntry {
  return [seconds, "Exception when following the leader", exception];
}
