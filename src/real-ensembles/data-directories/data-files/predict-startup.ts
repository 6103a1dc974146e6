/** Follows FileTxnSnapLog.restore and QuorumPeer.loadDataBase of ZooKeeper 3.8.0. */

import { compareZxids, epochOf, firstOfEpoch, hexZxid, makeZxid } from "../../../core/zxid.ts";
import { type DataFile, type DataFileName, type Gunzip, parseDataFileName, readStart } from "./data-file.ts";
import { LogScanner } from "./log-scanner.ts";
import { checkSnapshot } from "./snapshot.ts";
import type { Hole, Refusal, RefusalReason, Remark, Startup, Voting } from "./startup.ts";

export interface ServerFiles {
  /** The files in dataDir/version-2. */
  readonly data: readonly DataFile[];
  /** The files in dataLogDir/version-2, if that is another folder. */
  readonly dataLog?: readonly DataFile[] | undefined;
  /** Whether a configuration shows that the server has no dataLogDir. */
  readonly hasAllFolders?: boolean;
  /** Node.js and browsers have different ones. */
  readonly gunzip: Gunzip;
  /** `snapshot.trust.empty=true` */
  readonly trustsEmptySnapshot?: boolean;
  /** `db.autocreate=false`, and no `initialize` file. */
  readonly distrustsEmptyDatabase?: boolean;
}

type NumberedFile = DataFile & DataFileName;

/** What is known even if the start fails. */
interface Progress {
  readonly remarks: Remark[];
  lastRead: bigint;
  withoutEpochFiles?: Voting;
}

/** Reads one snapshot and the logs after it. It throws only what reading a file throws. */
export async function predictStartup(files: ServerFiles): Promise<Startup> {
  const progress: Progress = { remarks: [], lastRead: 0n };
  try {
    return await load(files, progress);
  } catch (error) {
    if (error instanceof StartupFailure) return { kind: "refuses", ...error.refusal, ...progress };
    throw error;
  }
}

/** Thrown where the server throws an IOException. */
class StartupFailure extends Error {
  readonly refusal: Pick<Refusal, "reason" | "file" | "values">;

  constructor(reason: RefusalReason, { path }: DataFile, values?: string) {
    super(reason);
    this.refusal = { reason, file: path, values };
  }
}

async function load(files: ServerFiles, progress: Progress): Promise<Startup> {
  const { remarks } = progress;
  const { data, dataLog } = files;
  const misplaced = dataLog && (listFiles(data, "log")[0] ?? listFiles(dataLog, "snapshot")[0]);
  if (misplaced) throw new StartupFailure("mixed-up", misplaced);
  const logs = listFiles(dataLog ?? data, "log");
  const { snapshot, skipped } = await chooseSnapshot(listFiles(data, "snapshot").reverse(), files.gunzip, remarks);
  if (!snapshot && logs[0] && !files.trustsEmptySnapshot) throw new StartupFailure("no-snapshot", logs[0]);
  if (!snapshot && !logs[0] && files.distrustsEmptyDatabase) return { kind: "abstains" };
  const base = snapshot?.zxid ?? 0n;
  progress.lastRead = base;
  if (snapshot && !logs[0] && !files.hasAllFolders) remarks.push({ kind: "no-logs", file: snapshot.path });
  const timedRuns = await readLogs(logs, base, progress);
  const runs = mergeRunsAfter(base, timedRuns);
  remarkOnGap(runs, remarks);
  const zxid = runs.at(-1)?.last ?? base;
  // A server that dies while it receives a snapshot leaves a .tmp file, or still has its old epoch. It has lost nothing.
  const finished = skipped.filter((file) => !file.name.endsWith(".tmp"));
  progress.withoutEpochFiles = {
    kind: "votes",
    zxid,
    epoch: epochOf(zxid),
    acceptedEpoch: epochOf(zxid),
    snapshot: snapshot && { name: snapshot.name, zxid: base },
    lastFile: (logs.findLast((log) => log.zxid <= zxid && zxid > base) ?? snapshot)?.path,
    logged: runs.map(({ first, last }) => ({ first, last })),
    timedRuns,
    holes: findHoles(base, runs, finished),
    remarks,
  };
  const epochs = await loadEpochs(data, zxid, remarks);
  const lost = finished.filter((file) => epochOf(file.zxid) <= epochs.epoch);
  return { ...progress.withoutEpochFiles, ...epochs, holes: findHoles(base, runs, lost) };
}

/** In ascending order. */
function listFiles(files: readonly DataFile[], which: DataFileName["which"]): NumberedFile[] {
  const numbered = files.flatMap((file) => {
    const parsed = parseDataFileName(file.name);
    return parsed?.which === which ? [{ ...file, ...parsed }] : [];
  });
  return numbered.sort((a, b) => compareZxids(a.zxid, b.zxid));
}

const maxTriedSnapshots = 100;

/** Follows FileSnap.deserialize. */
async function chooseSnapshot(newestFirst: readonly NumberedFile[], gunzip: Gunzip, remarks: Remark[]) {
  const skipped: NumberedFile[] = [];
  const damaged: NumberedFile[] = [];
  let snapshot: NumberedFile | undefined;
  for (const file of newestFirst) {
    const state = await checkSnapshot(file, gunzip);
    if (state === "intact") snapshot = file;
    else skipped.push(file);
    if (state === "damaged") damaged.push(file);
    if (snapshot || damaged.length === maxTriedSnapshots) break;
  }
  if (!snapshot && damaged[0]) throw new StartupFailure("snapshot", damaged[0]);
  for (const { path } of skipped) remarks.push({ kind: "skipped-snapshot", file: path });
  if (snapshot) remarkOnSuffix(snapshot, remarks);
  return { snapshot, skipped };
}

function remarkOnSuffix({ name, path }: DataFile, remarks: Remark[]): void {
  if (!/^\w+\.\w+(?:\.gz|\.snappy)?$/.test(name)) remarks.push({ kind: "suffix", file: path });
}

/** Consecutive transactions, and the log that has the first of them. */
interface Run {
  readonly first: bigint;
  last: bigint;
  readonly file: string;
}

/** Reads the same logs as FileTxnSnapLog.fastForwardFromEdits, for a snapshot with the zxid `snapshot`. */
async function readLogs(logs: readonly NumberedFile[], snapshot: bigint, progress: Progress) {
  const { remarks } = progress;
  const lastBeforeSnapshot = logs.findLastIndex(({ zxid }) => zxid <= snapshot);
  const runs: (Run & { readonly timesMs: number[] })[] = [];
  for (const log of logs.slice(Math.max(lastBeforeSnapshot, 0))) {
    const scanner = new LogScanner((zxid, timeMs) => {
      const run = runs.at(-1);
      if (run?.last === zxid - 1n) {
        run.last = zxid;
        run.timesMs.push(timeMs);
      } else runs.push({ first: zxid, last: zxid, file: log.path, timesMs: [timeMs] });
    });
    for await (const chunk of log.read()) if (!scanner.push(chunk)) break;
    const end = scanner.finish();
    const lastLogged = runs.at(-1)?.last ?? 0n;
    progress.lastRead = lastLogged > snapshot ? lastLogged : snapshot;
    remarkOnSuffix(log, remarks);
    if (end === "empty") throw new StartupFailure(log === logs.at(-1) ? "empty-last-log" : "empty-log", log);
    if (end === "no-header" || end === "damaged") throw new StartupFailure("log", log);
    // If the next log begins right after the snapshot, the snapshot has all writes of this one.
    const isInSnapshot = logs.some(({ zxid }) => zxid > log.zxid && zxid <= snapshot + 1n);
    if (scanner.hasUnreadData && !isInSnapshot) remarks.push({ kind: "unread-records", file: log.path });
    else if (end === "cut") remarks.push({ kind: "cut-log", file: log.path });
    if (scanner.hasLongRecord) remarks.push({ kind: "long-record", file: log.path });
  }
  // A snapshot from a leader may have replaced the writes of a run that ends earlier.
  return runs.filter(({ last }) => last >= snapshot);
}

/** A copy such as `log.1.bak` repeats transactions. */
function mergeRunsAfter(snapshot: bigint, runs: readonly Run[]): Run[] {
  const merged: Run[] = [];
  for (const { first, last, file } of runs.toSorted((a, b) => compareZxids(a.first, b.first))) {
    if (last <= snapshot) continue;
    const previous = merged.at(-1);
    if (!previous || first > previous.last + 1n)
      merged.push({ first: first > snapshot ? first : snapshot + 1n, last, file });
    else if (last > previous.last) previous.last = last;
  }
  return merged;
}

/** Since 3.9.4, ZKDatabase.addCommittedProposal rejects a gap, unless a new epoch begins in it. */
function remarkOnGap(runs: readonly Run[], remarks: Remark[]): void {
  const afterGap = runs.find(({ first }, at) => {
    const previous = runs[at - 1];
    return previous && epochOf(previous.last) === epochOf(first);
  });
  if (afterGap) remarks.push({ kind: "gap", file: afterGap.file });
}

/**
 * A run continues the one before it, or begins an epoch. Only a lost snapshot shows that the end of an epoch is missing.
 *
 * @param lost the snapshots that cannot be loaded, newest first
 */
function findHoles(snapshot: bigint, runs: readonly Run[], lost: readonly NumberedFile[]): Hole[] {
  const holes: Hole[] = [];
  let after = snapshot;
  for (const run of [...runs, undefined]) {
    const inGap = lost.find(({ zxid }) => zxid > after && zxid > firstEpochStart && (!run || zxid < run.first));
    if (run && run.first !== after + 1n && run.first !== firstOfEpoch(run.first)) {
      holes.push({ after, upTo: run.first - 1n, file: inGap?.path ?? run.file });
    } else if (inGap) {
      holes.push({ after, upTo: inGap.zxid, file: inGap.path });
    }
    after = run?.last ?? after;
  }
  return holes;
}

/** An ensemble has no write before this zxid. */
const firstEpochStart = makeZxid(1);

async function loadEpochs(
  files: readonly DataFile[],
  zxid: bigint,
  remarks: Remark[],
): Promise<Pick<Voting, "epoch" | "acceptedEpoch">> {
  const find = (name: string) => files.find((file) => file.name === name);
  const current = find("currentEpoch");
  const accepted = find("acceptedEpoch");
  let epoch = current ? await readEpoch(current) : epochOf(zxid);
  if (current && epochOf(zxid) > epoch) {
    const temporary = find("currentEpoch.tmp");
    const updating = find("updatingEpoch");
    if (updating) remarks.push({ kind: "updating-epoch", file: updating.path });
    if (!temporary) throw new StartupFailure("current-epoch", current, `currentEpoch ${epoch} < zxid ${hexZxid(zxid)}`);
    epoch = await readEpoch(temporary);
    remarks.push({ kind: "temporary-epoch", file: temporary.path });
  }
  const acceptedEpoch = accepted ? await readEpoch(accepted) : epochOf(zxid);
  const blamed = accepted ?? current;
  if (blamed && acceptedEpoch < epoch) {
    throw new StartupFailure("accepted-epoch", blamed, `currentEpoch ${epoch} > acceptedEpoch ${acceptedEpoch}`);
  }
  return { epoch, acceptedEpoch };
}

/** More than a Java long needs. */
const maxEpochBytes = 64;

/** Follows QuorumPeer.readLongFromFile. */
async function readEpoch(file: DataFile): Promise<number> {
  const text = String.fromCharCode(...(await readStart(file, maxEpochBytes)));
  const [, digits] = /^([+-]?0*\d{1,19})(?:[\r\n]|$)/.exec(text) ?? [];
  if (digits === undefined) throw new StartupFailure("epoch-file", file);
  return Number(digits);
}
