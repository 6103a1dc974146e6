/** Small inputs in which the servers differ, and the report's list of problems. */
import { follows, leads } from "./ensemble-logs.ts";
import { cfg, type LogEntry } from "./log-builder.ts";
import { logOf, works } from "./long-logs.ts";
import { diagnoseFiles, type Files } from "./test-rule.ts";

type Entries = Readonly<Record<number, readonly LogEntry[]>>;

export function logsOf(bySid: Entries): Files {
  return Object.fromEntries(
    Object.entries(bySid).map(([sid, entries]) => [`zk${sid}.log`, logOf(Number(sid), ...entries)]),
  );
}

export function ensembleOf(bySid: Entries, members = [1, 2, 3]): Files {
  return { "zoo.cfg": cfg(members), ...logsOf(bySid) };
}

/** The server serves under S3 for the first minute. */
export function serves(sid: number, ...meanwhile: LogEntry[]): LogEntry[] {
  return [...(sid === 3 ? leads(0, 3) : follows(0, sid, 3)), ...meanwhile, works(60)];
}

export function notServing(sid: number): Files {
  return {
    [`status${sid}.txt`]: `$ echo srvr | nc zk${sid} 2181\nThis ZooKeeper instance is not currently serving requests\n`,
  };
}

export function aborts(seconds: number, exception: string): LogEntry[] {
  return [
    [seconds, "Unexpected exception, exiting abnormally", exception],
    [seconds, "Exiting JVM with code 1"],
  ];
}

export function cannotLoad(seconds: number): LogEntry[] {
  return [
    [seconds, "Unable to load database on disk", "java.io.IOException: CRC check failed"],
    [seconds, "Exiting JVM with code 1"],
  ];
}

export async function listProblems(files: Files): Promise<string[]> {
  const { findings } = await diagnoseFiles(files);
  return findings.filter(({ severity }) => severity !== "note").map(({ severity, kind }) => `${severity} ${kind}`);
}
