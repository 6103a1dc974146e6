/** Logs that cover weeks. Times are in seconds since 2026-01-05 00:00. */
import { follows, starts } from "./ensemble-logs.ts";
import { type LogEntry, logOf as logOfDay } from "./log-builder.ts";

export const day = 86_400;

export function logOf(sid: number, ...entries: readonly LogEntry[]): string {
  const lines = entries.map(([at, ...rest]) => {
    const time = new Date(Date.UTC(2026, 0, 5) + at * 1000).toISOString().slice(0, 23);
    return time.replace("T", " ").replace(".", ",") + logOfDay(sid, [0, ...rest]).slice(time.length);
  });
  return lines.join("");
}

export function withoutId(...entries: readonly LogEntry[]): string {
  return logOf(0, ...entries).replaceAll("[myid:0]", "[myid:]");
}

export function joins(at: number, sid = 1): LogEntry[] {
  return [starts(at, sid), ...follows(at + 1, sid, 3)];
}

export function works(at: number): LogEntry {
  return [at, "Snapshotting: 0x100000040 to /data/version-2/snapshot.100000040"];
}

export function startsAlone(at: number): LogEntry[] {
  return [
    [at, "Either no config or no quorum defined in config, running in standalone mode"],
    [at, "maxCnxns is not configured, using default value 0."],
  ];
}

export function runsAlone(at: number): LogEntry[] {
  return [...startsAlone(at), works(at + 1)];
}

export function slowWrite(at: number): LogEntry {
  return [
    at,
    "fsync-ing the write ahead log in SyncThread:1 took 9000ms which will adversely effect operation latency.",
  ];
}
