import type { Scaled } from "../../../core/formats/containers/compose-servers.ts";
import type { Setup } from "../../../core/formats/containers/images.ts";
import { splitLines } from "../../../core/text/line-and-column.ts";
import type { Startup } from "../../data-directories/data-files/startup.ts";
import type { Written } from "../../data-directories/data-files/written.ts";
import type { Evidence } from "../model/finding.ts";
import type { Document } from "./pasted-text/document.ts";

/** `id` is undefined if the first line is not a number (QuorumPeerConfig.setupMyId). */
export interface MyidFile {
  readonly file: string;
  readonly id: number | undefined;
  readonly text: string;
  readonly evidence: Evidence;
  /** Set if a Docker image generates the file. */
  readonly setup?: Setup | undefined;
  readonly scaled?: Scaled | undefined;
  /** Set for terminal output, such as that of `cat myid`. */
  readonly isPrinted?: true;
  /** Where the file was printed, if the host is named. */
  readonly host?: string | undefined;
}

export function readMyidFile(file: string, content: string): MyidFile {
  const [text = ""] = splitLines(content);
  const id = /^[+-]?\d{1,15}$/.test(text) ? Number(text) : undefined;
  return { file, id, text, evidence: { file, line: 1, at: null, ms: null, text } };
}

export function isMyidFile(file: string): boolean {
  return /(?:^|[/\\])myid$/.test(file);
}

/** Reads `ls -l` and `stat`. */
export function readMyidTimes(document: Document): Evidence[] {
  let isOfMyid = false;
  return document.lines.flatMap((line, at): Evidence[] => {
    if (/^\s*File: /.test(line)) isOfMyid = /\bmyid\b/.test(line);
    const isRow = /^-[rwxsStT-]{9}.*\bmyid$/.test(line.trim());
    if (!isRow && !(isOfMyid && /^Modify: /.test(line))) return [];
    return [document.evidenceAt(at)];
  });
}

export interface EpochFile {
  readonly which: "currentEpoch" | "acceptedEpoch";
  readonly epoch: number;
  readonly evidence: Evidence;
}

export function isEpochFile(file: string): boolean {
  return /(?:^|[/\\])(?:current|accepted)Epoch$/.test(file);
}

export function readEpochFile(file: string, content: string): EpochFile {
  const [text = ""] = splitLines(content);
  const which = file.endsWith("currentEpoch") ? "currentEpoch" : "acceptedEpoch";
  return { which, epoch: Number(text), evidence: { file, line: 1, at: null, ms: null, text } };
}

export interface DataFile {
  readonly which: "snapshot" | "log";
  /** The last zxid of a snapshot, or the first zxid of a transaction log. */
  readonly zxid: bigint;
  readonly isEmpty: boolean;
  readonly name: string;
  readonly evidence: Evidence;
  /** Set if the file was read together with its directory. Otherwise only its name and size are known. */
  readonly directory?: ReadDirectory;
}

export interface ReadDirectory {
  /** The server's dataDir. */
  readonly path: string;
  /** Its version-2 folders. */
  readonly folders: readonly string[];
  readonly myidFile: string | undefined;
  /** All given files from which `explain` can take the members. */
  readonly configFiles: readonly string[];
  /** The arguments of `diagnose`, if `explain` reads them as data directories too. */
  readonly diskArguments: readonly string[] | undefined;
  readonly startup: Startup;
  readonly written: Written;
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

/** Capture the size and name of a file in `ls -l` or `dir`. */
const rows: readonly RegExp[] = [
  /^-[rwxsStT-]{9}\S?\s+\d+\s+\S+\s+\S+\s+(\d+)\s.*\s(\S+)$/,
  /^\d[\d/.-]+\s+\d+:\d\d(?:\s?[AP]M)?\s+(\d[\d,.]*)\s+(\S+)$/i,
];

/** A full disk can leave the newest transaction log empty, and the server's error does not name the file. */
export function findEmptyTransactionLogs(document: Document): DataFile[] {
  if (!/\bversion-2\b|\bsnapshot\.[\da-f]/.test(document.text)) return [];
  const found: DataFile[] = [];
  let newest: DataFile | undefined;
  for (const [at, line] of [...document.lines, ""].entries()) {
    const [, size, name = ""] = rows.flatMap((row) => [row.exec(line.trim()) ?? []]).find(([all]) => all) ?? [];
    if (size === undefined) {
      if (newest?.isEmpty) found.push(newest);
      newest = undefined;
      continue;
    }
    const data = parseDataFileName(name, true);
    if (data?.which !== "log" || (newest && newest.zxid > data.zxid)) continue;
    const evidence = document.evidenceAt(at);
    newest = { ...data, isEmpty: size === "0", evidence };
  }
  return found;
}
