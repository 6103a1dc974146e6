/** Snapshots and transaction logs of a data directory: their names tell how new they are. */
import type { Evidence } from "../../model/finding.ts";

export interface DataFile {
  readonly which: "snapshot" | "log";
  /** The last zxid of a snapshot, and the first of a log. */
  readonly zxid: bigint;
  readonly isEmpty: boolean;
  /** "log.100000001" */
  readonly name: string;
  readonly evidence: Evidence;
}

const name = /(?:^|[/\\])(snapshot|log)\.([0-9a-f]{1,16})(?:\.(?:gz|snappy))?$/;

/** Whether a file may be one, by its name; `log.1` may be another log as well. */
export function isDataFileName(file: string): boolean {
  return name.test(file);
}

/** What its name says of one; undefined where that is no name of one. */
export function parseDataFileName(file: string, isEmpty: boolean): DataFile | undefined {
  const [, which, digits] = name.exec(file) ?? [];
  if (!which || !digits) return undefined;
  // Util.getZxidFromName: -1 is that of an empty database which may not vote.
  const zxid = BigInt.asIntN(64, BigInt(`0x${digits}`));
  const evidence = { file, line: 1, at: null, ms: null, text: isEmpty ? "(empty)" : "" };
  const called = file.replace(/^.*[/\\]/, "");
  return { which: which === "log" ? "log" : "snapshot", zxid, isEmpty, name: called, evidence };
}

/** What LogFormatter, zkTxnLogToolkit.sh and SnapshotFormatter print of one: it says no more of servers than the file does. */
export function detectDataDump(text: string): DataFile["which"] | undefined {
  if (/^ZooKeeper Transactional Log File with dbid /m.test(text)) return "log";
  return /^ZNode Details \(count=\d+\):/m.test(text) ? "snapshot" : undefined;
}
