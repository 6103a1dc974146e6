import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { electionPatterns } from "../../../../src/real-ensembles/logs/patterns/election-messages.ts";
import { type ReadOptions, readLog } from "../../../../src/real-ensembles/logs/read/read-log.ts";
import type { LogRecord, LogWarning } from "../../../../src/real-ensembles/logs/records.ts";

export const logsFolder = join(import.meta.dirname, "../../../../fixtures/logs");

/** A recorded ensemble: its name and the logs of its servers. */
export interface Recording {
  readonly name: string;
  readonly logs: readonly { readonly file: string; readonly text: string }[];
}

/** The recordings whose layout `layouts.ts` can parse. */
export const recordings: readonly Recording[] = [
  "all-at-once-debug",
  "article-8-8-8-7-7",
  "cold-start-sequential",
  "duplicate-myid",
  "leader-crash",
  "no-quorum",
  "observer-leader-crash",
  "rejoin-established",
].map((name) => {
  const files = readdirSync(join(logsFolder, name)).filter((file) => file.endsWith(".log"));
  return { name, logs: files.map((file) => ({ file, text: readFileSync(join(logsFolder, name, file), "utf8") })) };
});

interface ReadResult {
  records: LogRecord[];
  warnings: LogWarning[];
}

interface Options extends Partial<ReadOptions> {
  file?: string;
  /** The size of the chunks in which the log is read, in bytes. */
  piece?: number;
}

/** Reads a log from memory, and returns its records and warnings. */
export async function read(log: string | Uint8Array, options: Options = {}): Promise<ReadResult> {
  const { file = "some.log", piece = 1 << 16, ...others } = options;
  const read: ReadResult = { records: [], warnings: [] };
  let streams = 0;
  const reader = readLog(
    { file, chunks: splitIntoChunks(Buffer.from(log), piece) },
    { patterns: electionPatterns, nextStream: () => streams++, warn: (it) => read.warnings.push(it), ...others },
  );
  for await (const batch of reader) read.records.push(...batch);
  return read;
}

/**
 * Yields chunks in a reused buffer, as the file reader does. The buffer is overwritten between chunks to expose stale
 * references.
 */
async function* splitIntoChunks(bytes: Buffer, length: number): AsyncGenerator<Uint8Array> {
  const buffer = Buffer.alloc(length);
  for (let at = 0; at < bytes.length; at += length) {
    yield buffer.subarray(0, bytes.copy(buffer, 0, at, at + length));
    buffer.fill("LOOKING\n");
  }
}

/** Returns the entries parsed from one message, logged by server 1 in Apache's layout. */
export async function parseLoggedMessage(message: string, thread = "main"): Promise<LogRecord["entry"][]> {
  const { records } = await read(`2026-11-22 09:42:08,070 [myid:1] - INFO  [${thread}:Some@1] - ${message}\n`);
  return records.map((record) => record.entry);
}

const originals = new Map<string, Promise<readonly LogRecord[]>>();

/** Returns the records of an unchanged log, which many tests compare with. Each text is read only once. */
export function readOriginal(text: string): Promise<readonly LogRecord[]> {
  const records = originals.get(text) ?? read(text).then((result) => result.records);
  originals.set(text, records);
  return records;
}
