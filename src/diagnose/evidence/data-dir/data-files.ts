import type { Evidence } from "../../model/finding.ts";

export interface DataFile {
  readonly which: "snapshot" | "log";
  /** The last zxid of a snapshot, or the first zxid of a transaction log. */
  readonly zxid: bigint;
  readonly isEmpty: boolean;
  readonly name: string;
  readonly evidence: Evidence;
}

const dataFileName = /(?:^|[/\\])(snapshot|log)\.([0-9a-f]{1,16})(?:\.(?:gz|snappy))?$/;

/** `log.1` may also be a rotated text log. */
export function isDataFileName(file: string): boolean {
  return dataFileName.test(file);
}

export function parseDataFileName(file: string, isEmpty: boolean): DataFile | undefined {
  const [, which, digits] = dataFileName.exec(file) ?? [];
  if (!which || !digits) return undefined;
  // An empty database can have the zxid -1, which a file name shows as ffffffffffffffff.
  const zxid = BigInt.asIntN(64, BigInt(`0x${digits}`));
  const evidence = { file, line: 1, at: null, ms: null, text: isEmpty ? "(empty)" : "" };
  const baseName = file.replace(/^.*[/\\]/, "");
  return { which: which === "log" ? "log" : "snapshot", zxid, isEmpty, name: baseName, evidence };
}

/** Detects the text output of LogFormatter, zkTxnLogToolkit.sh or SnapshotFormatter. */
export function detectDataDump(text: string): DataFile["which"] | undefined {
  if (/^ZooKeeper Transactional Log File with dbid /m.test(text)) return "log";
  return /^ZNode Details \(count=\d+\):/m.test(text) ? "snapshot" : undefined;
}
