/** What ZooKeeper 3.8.0 would make of a server's data at its next start. */

/** The zxids from `first` to `last`. */
export interface ZxidSpan {
  readonly first: bigint;
  readonly last: bigint;
}

/** Consecutive transactions, with the time of each. */
export interface TimedRun extends ZxidSpan {
  readonly timesMs: readonly number[];
}

/** Writes that a server lacks without noticing: those after `after`, up to and including `upTo`. */
export interface Hole {
  readonly after: bigint;
  /** If this is the start of an epoch, such as 4:0, the files do not show whether any write is missing. */
  readonly upTo: bigint;
  /** The snapshot that had the writes but cannot be loaded, or else the transaction log that continues after them. */
  readonly file: string;
}

export type RefusalReason =
  | ("mixed-up" | "snapshot" | "no-snapshot")
  | ("log" | "empty-log" | "empty-last-log")
  | ("epoch-file" | "current-epoch" | "accepted-epoch");

/**
 * - `skipped-snapshot`: an older one is loaded instead
 * - `cut-log`: it ends in an incomplete record
 * - `unread-records`: the server takes a damaged part of this log for its end, although more data follows
 * - `no-logs`: normal after a SNAP, but a forgotten dataLogDir looks the same, unless a zoo.cfg rules it out
 *
 * With the others, another release or setting gives another result.
 * - `suffix`: 3.4 ignores a file such as `log.1.bak`
 * - `long-record`: the server needs a higher jute.maxbuffer
 * - `gap`: 3.9.4 and later refuse to start, because the logs skip zxids within an epoch
 * - `temporary-epoch`: releases before 3.5.10, 3.6.3 and 3.7.1 refuse to start
 * - `updating-epoch`: 3.4.6 to 3.4.14 start
 */
export type RemarkKind =
  | ("skipped-snapshot" | "cut-log" | "unread-records" | "no-logs")
  | ("suffix" | "long-record" | "gap" | "temporary-epoch" | "updating-epoch");

export interface Remark {
  readonly kind: RemarkKind;
  readonly file: string;
}

export interface Voting {
  readonly kind: "votes";
  readonly zxid: bigint;
  readonly epoch: number;
  readonly acceptedEpoch: number;
  readonly snapshot: { readonly name: string; readonly zxid: bigint } | undefined;
  /** The file that has `zxid`. */
  readonly lastFile: string | undefined;
  /** The transactions after the snapshot, in ascending order. */
  readonly logged: readonly ZxidSpan[];
  /** The same transactions, and those that lead up to the snapshot. A log that was copied repeats its runs. */
  readonly timedRuns: readonly TimedRun[];
  readonly holes: readonly Hole[];
  readonly remarks: readonly Remark[];
}

export interface Refusal {
  readonly kind: "refuses";
  readonly reason: RefusalReason;
  readonly file: string;
  /** The values that disagree, such as "currentEpoch 3 > acceptedEpoch 2". */
  readonly values?: string | undefined;
  /** The last zxid that was read before the failure, or 0. The files may have later ones. */
  readonly lastRead: bigint;
  /** Present if only the epoch files stop the start. It is what the server would load without them. */
  readonly withoutEpochFiles?: Voting;
  readonly remarks: readonly Remark[];
}

/** With `db.autocreate=false`, an empty server has the zxid -1, and the others ignore its vote. */
export interface Abstention {
  readonly kind: "abstains";
}

export type Startup = Voting | Refusal | Abstention;

/** How a server without a version-2 folder starts. */
export const emptyStartup: Voting = {
  kind: "votes",
  zxid: 0n,
  epoch: 0,
  acceptedEpoch: 0,
  snapshot: undefined,
  lastFile: undefined,
  logged: [],
  timedRuns: [],
  holes: [],
  remarks: [],
};

/** A snapshot does not list its writes, so it counts as having all earlier ones. */
export function hasWrite({ snapshot, logged }: Voting, zxid: bigint): boolean {
  return zxid <= (snapshot?.zxid ?? 0n) || logged.some(({ first, last }) => first <= zxid && zxid <= last);
}

export function lacksLogs({ remarks }: Voting): boolean {
  return remarks.some(({ kind }) => kind === "no-logs");
}

export function hasUnreadRecords({ remarks }: Voting): boolean {
  return remarks.some(({ kind }) => kind === "unread-records");
}

/** Whether the disk may once have had writes that it no longer shows. */
export function isDamaged({ holes, remarks }: Voting): boolean {
  return holes.length > 0 || remarks.some(({ kind }) => ["cut-log", "unread-records", "no-logs"].includes(kind));
}

export function isEmpty(startup: Startup): boolean {
  return startup.kind === "abstains" || (startup.kind === "votes" && !startup.snapshot && startup.zxid === 0n);
}

/** The first remark of each kind, except about a snapshot that a hole names already. */
export function selectRemarks(startup: Startup): Remark[] {
  if (startup.kind === "abstains") return [];
  const holes = startup.kind === "votes" ? startup.holes : [];
  const unsaid = startup.remarks.filter(
    ({ kind, file }) => kind !== "skipped-snapshot" || holes.every((hole) => hole.file !== file),
  );
  return unsaid.filter((remark) => remark === unsaid.find(({ kind }) => kind === remark.kind));
}
