/** Builds server logs in Apache's layout, as ZooKeeper 3.8 writes them. */
import { diagnoseTexts } from "./rule-tester.ts";

/** One log entry: the seconds since 10:00, the message, and any stack trace lines. */
export type LogEntry = readonly [seconds: number, message: string, ...below: string[]];

/** Formats entries as the log of server `sid`. */
export function logOf(sid: number, ...entries: readonly LogEntry[]): string {
  const lines = entries.flatMap(([seconds, message, ...below]) => [
    `2026-11-22 ${formatTime(seconds)} [myid:${sid}] - WARN  [main:Some@1] - ${message}`,
    ...below,
  ]);
  return `${lines.join("\n")}\n`;
}

function formatTime(seconds: number): string {
  const ms = Math.round(seconds * 1000);
  const part = (value: number, width = 2) => String(value).padStart(width, "0");
  const minutes = Math.floor(ms / 60_000);
  return `${part(10 + Math.floor(minutes / 60))}:${part(minutes % 60)}:${part(Math.floor(ms / 1000) % 60)},${part(ms % 1000, 3)}`;
}

/** Returns a valid zoo.cfg with one host per id, followed by any extra lines. */
export function cfg(ids: readonly number[], ...more: readonly string[]): string {
  const servers = ids.map((id) => `server.${id}=zk${id}:2888:3888`);
  return `${["tickTime=2000", "initLimit=10", "syncLimit=5", "dataDir=/data", "clientPort=2181", ...servers, ...more].join("\n")}\n`;
}

/** Returns the log entry for a received notification. */
export function notificationEntry(seconds: number, from: number, state = "LOOKING", leader = from): LogEntry {
  return [
    seconds,
    `Notification: my state:LOOKING; n.sid:${from}, n.state:${state}, n.leader:${leader}, n.round:0x1, n.peerEpoch:0x0, n.zxid:0x0, message format version:0x2, n.config version:0x0`,
  ];
}

/** Returns the log entry for a refused election connection. */
export function refusedEntry(seconds: number, to: number): LogEntry {
  return [
    seconds,
    `Cannot open channel to ${to} at election address zk${to}/10.0.0.${to}:3888`,
    "java.net.ConnectException: Connection refused",
    "\tat java.base/sun.nio.ch.Net.pollConnect(Native Method)",
  ];
}

/** Returns the log entry for an election connection that timed out. */
export function timedOutEntry(seconds: number, to: number): LogEntry {
  return [
    seconds,
    `Cannot open channel to ${to} at election address zk${to}/10.0.0.${to}:3888`,
    "java.net.SocketTimeoutException: connect timed out",
  ];
}

/** Diagnoses the files, and summarizes each finding as its severity, kind, sids and evidence lines. */
export async function findingsOf(files: Readonly<Record<string, string>>): Promise<string[]> {
  const { findings } = await diagnoseTexts(files);
  return findings.map(({ severity, kind, sids, evidence }) => {
    const lines = evidence.map(({ file, line }) => `${file}:${line}`).join(" ");
    return `${severity} ${kind} [${sids}] ${lines}`.trim();
  });
}
