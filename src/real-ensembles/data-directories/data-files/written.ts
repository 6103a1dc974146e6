/** Finds the writes that a disk's files hold. Unlike a server, it reads on after damage. */

import { countLeadingZeros } from "../../../core/text/byte-chunks.ts";
import { compareZxids, counterOf, epochOf } from "../../../core/zxid.ts";
import { adler32, matchesChecksum } from "./adler32.ts";
import { type DataFile, parseDataFileName } from "./data-file.ts";
import {
  defaultMaxRecordBytes,
  endMarker,
  partBytes,
  timeOffset,
  txnHeaderBytes,
  typeOffset,
  zxidOffset,
} from "./log-scanner.ts";
import type { Startup, TimedRun } from "./startup.ts";

export interface Written {
  /** The zxid in the name of the newest snapshot, even if that is damaged. */
  readonly snapshot: bigint;
  /** The intact transactions. */
  readonly runs: readonly TimedRun[];
  /** Set if the last record is damaged, but still shows the expected zxid. Its time may be wrong. */
  readonly damagedLast?: TimedRun | undefined;
  /** Whether other data follows the last intact transaction. It may hold any number of writes. */
  readonly hasUnreadEnd: boolean;
  /** The last write that was followed by another of its session. Most clients wait for an answer in between. */
  readonly lastAnswered: bigint;
  /** Each intact transaction after this one is known, and only opens or closes a session, or records an error. */
  readonly lastChange: bigint;
  /** The first zxid of the last log that has a transaction. A server begins a new log at each start. */
  readonly lastLogStart: bigint;
  /** For each damaged disk with which the logs share no write, what `findLastInSnapshot` finds on this disk. */
  readonly inSnapshot: readonly TimedRun[];
  /** The zxid of the last complete record of each log, by path. A log whose end cannot be read has none. */
  readonly logEnds: ReadonlyMap<string, bigint>;
}

/** For a disk that loads, without reading it again. */
export function describeLoaded(startup: Startup): Written {
  const data = startup.kind === "votes" ? startup : undefined;
  return {
    snapshot: data?.snapshot?.zxid ?? 0n,
    runs: data?.timedRuns ?? [],
    hasUnreadEnd: data?.remarks.some(({ kind }) => kind === "unread-records") ?? false,
    lastAnswered: data?.zxid ?? 0n,
    lastChange: data?.zxid ?? 0n,
    lastLogStart: data?.zxid ?? 0n,
    inSnapshot: [],
    logEnds: new Map(),
  };
}

/** A .tmp file is a snapshot that the server has not received completely. */
export function findNewestSnapshot(files: readonly Pick<DataFile, "name">[]): bigint {
  const finished = files.flatMap(({ name }) => (name.endsWith(".tmp") ? [] : (parseDataFileName(name) ?? [])));
  const zxids = finished.flatMap(({ which, zxid }) => (which === "snapshot" ? zxid : []));
  return zxids.sort(compareZxids).at(-1) ?? 0n;
}

/** Reads the logs from the newest snapshot on, or from the zxid `from` if that is earlier. */
export async function readWritten(files: readonly DataFile[], from: bigint): Promise<Written> {
  const snapshot = findNewestSnapshot(files);
  const logs = files
    .flatMap((file) => {
      const parsed = parseDataFileName(file.name);
      return parsed?.which === "log" ? { file, first: parsed.zxid } : [];
    })
    .sort((a, b) => compareZxids(a.first, b.first));
  const firstNeeded = logs.findLastIndex(({ first }) => first <= from && first <= snapshot);

  const runs: { first: bigint; last: bigint; timesMs: number[] }[] = [];
  const lastOfSession = new Map<bigint, bigint>();
  const logEnds = new Map<string, bigint>();
  let lastAnswered = 0n;
  let lastChange = 0n;
  let lastLogStart = 0n;
  let end: End = { hasUnreadEnd: false };
  for (const { file, first } of logs.slice(Math.max(firstNeeded, 0))) {
    let next = first;
    const rest = await findRecords(file, ({ session, zxid, timeMs, type }) => {
      const run = runs.at(-1);
      if (run?.last !== zxid - 1n || !typesWithoutData.has(type)) lastChange = zxid;
      if (run?.last === zxid - 1n) {
        run.last = zxid;
        run.timesMs.push(timeMs);
      } else runs.push({ first: zxid, last: zxid, timesMs: [timeMs] });
      const previous = lastOfSession.get(session) ?? 0n;
      if (previous > lastAnswered) lastAnswered = previous;
      lastOfSession.set(session, zxid);
      next = zxid + 1n;
    });
    const ofLog = describeEnd(rest, next);
    if (next !== first || rest.length >= minRecordBytes) {
      end = ofLog;
      lastLogStart = first;
    }
    if (!ofLog.hasUnreadEnd) logEnds.set(file.path, ofLog.isComplete ? next : next - 1n);
  }
  const { damagedLast, hasUnreadEnd } = end;
  return { snapshot, runs, damagedLast, hasUnreadEnd, lastAnswered, lastChange, lastLogStart, inSnapshot: [], logEnds };
}

/** ZooDefs.OpCode: createSession, closeSession and error. */
const typesWithoutData: ReadonlySet<number> = new Set([-10, -11, -1]);

const minRecordBytes = partBytes.start + txnHeaderBytes + partBytes.marker;
const maxRecordBytes = partBytes.start + defaultMaxRecordBytes + partBytes.marker;

interface TxnHeader {
  readonly session: bigint;
  readonly zxid: bigint;
  readonly timeMs: number;
  readonly type: number;
}

/** What follows a log's last intact record, without the padding. */
interface Rest {
  length: number;
  readonly start: Uint8Array;
}

/** `isComplete` is false if a crash has cut the damaged record short. */
type End = Pick<Written, "damagedLast" | "hasUnreadEnd"> & { readonly isComplete?: boolean };

function describeEnd({ length, start }: Rest, expected: bigint): End {
  if (length < minRecordBytes) return { hasUnreadEnd: false };
  const view = new DataView(start.buffer);
  const { zxid, timeMs } = readTxnHeader(view, 0);
  const recordBytes = measureRecord(view, 0);
  if (zxid !== expected || length > recordBytes) return { hasUnreadEnd: true };
  const damagedLast = { first: zxid, last: zxid, timesMs: [timeMs] };
  return { damagedLast, hasUnreadEnd: false, isComplete: length === recordBytes };
}

/** After damage, it tries each byte as the start of a record, until a checksum fits. */
async function findRecords(file: DataFile, onRecord: (header: TxnHeader) => void): Promise<Rest> {
  const bytes = new Uint8Array(2 * maxRecordBytes);
  const view = new DataView(bytes.buffer);
  const rest: Rest = { length: 0, start: new Uint8Array(minRecordBytes) };
  let filled = 0;
  let at: number = partBytes.header;
  let skipped = 0;

  /** A record begins with zeros too, but its length is never 0. */
  const skipZeros = () => {
    const count = Math.max(0, countLeadingZeros(bytes.subarray(at, filled)) - partBytes.start);
    at += count;
    skipped += count;
  };

  const searchUpTo = (limit: number) => {
    while (at < limit) {
      if (isIntactRecord(view, at, filled)) {
        onRecord(readTxnHeader(view, at));
        at += measureRecord(view, at);
        skipped = 0;
        rest.length = 0;
        continue;
      }
      const byte = view.getUint8(at++);
      if (skipped < minRecordBytes) rest.start[skipped] = byte;
      skipped++;
      if (byte !== 0) rest.length = skipped;
      else if (skipped - rest.length > minRecordBytes) skipZeros();
    }
  };

  for await (let chunk of file.read()) {
    while (filled + chunk.length > bytes.length) {
      const room = bytes.length - filled;
      bytes.set(chunk.subarray(0, room), filled);
      chunk = chunk.subarray(room);
      filled = bytes.length;
      // A record that begins later may end in the next chunk.
      searchUpTo(filled - maxRecordBytes);
      bytes.copyWithin(0, at);
      filled -= at;
      at = 0;
    }
    bytes.set(chunk, filled);
    filled += chunk.length;
  }
  searchUpTo(filled);
  return rest;
}

function isIntactRecord(view: DataView, at: number, filled: number): boolean {
  if (at + minRecordBytes > filled || view.getUint32(at) !== 0) return false;
  const size = measureRecord(view, at);
  if (size < minRecordBytes || size > maxRecordBytes || at + size > filled) return false;
  if (view.getUint8(at + size - 1) !== endMarker.charCodeAt(0)) return false;
  const body = new Uint8Array(view.buffer, at + partBytes.start, size - partBytes.start - partBytes.marker);
  return matchesChecksum(new DataView(view.buffer, at), adler32(body));
}

function measureRecord(view: DataView, at: number): number {
  return partBytes.start + view.getInt32(at + 8) + partBytes.marker;
}

function readTxnHeader(view: DataView, record: number): TxnHeader {
  const at = record + partBytes.start;
  return {
    session: view.getBigUint64(at),
    zxid: view.getBigUint64(at + zxidOffset),
    timeMs: Number(view.getBigInt64(at + timeOffset)),
    type: view.getInt32(at + typeOffset),
  };
}

/** Returns 0 if the files show no write. The snapshot 1:0 of a new ensemble has none. */
export function findLastWrite({ snapshot, runs, damagedLast }: Written): bigint {
  const logged = [...runs, damagedLast].map((run) => run?.last ?? 0n);
  const last = logged.sort(compareZxids).at(-1) ?? 0n;
  // A snapshot from the start of an epoch adds no write to the logs that lead up to it.
  if (counterOf(snapshot) === 0 && (last > 0n || epochOf(snapshot) <= 1)) return last;
  return snapshot > last ? snapshot : last;
}
