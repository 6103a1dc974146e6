/** Finds the writes that would be lost with a disk. Two disks have the same write only if zxid and time are equal. */

import { compareZxids, epochOf, hexZxid } from "../../../core/zxid.ts";
import { findLastSharedWrite, mayLackWritesOf } from "../../data-directories/data-files/compare-data.ts";
import { hasUnreadRecords, type TimedRun, type Voting } from "../../data-directories/data-files/startup.ts";
import { findLastWrite, type Written } from "../../data-directories/data-files/written.ts";
import type { Facts } from "../facts/facts.ts";
import type { OnlyCopy } from "../model/data-advice.ts";
import type { OwnedDirectory } from "./data-directories.ts";

type SoundDirectory = OwnedDirectory & { readonly startup: Voting };

/** Undefined if each write of `own` is shown to be on a sound disk among `others`, or to be abandoned. */
export function findOnlyCopy(
  own: OwnedDirectory,
  others: readonly OwnedDirectory[],
  { members }: Facts,
): OnlyCopy | undefined {
  const { written, sids, path } = own;
  const sound = others.filter(isSound);
  const last = findLastWrite(written);
  const reusesZxids = sound.some((other) => hasOtherWrites(own, other));

  // A server that was emptied gets a snapshot from its leader, and so never logs the old writes again.
  const logged = findHighest(sound.map((other) => findShared(written, other.written.runs)));
  const witnesses = sound.filter((other) => logged > 0n && findShared(written, other.written.runs) === logged);
  const isOnQuorum = members.hasQuorum(witnesses.flatMap((witness) => witness.sids));
  const kept = isOnQuorum ? logged : findLoadedByNewest(written, sound);

  const haveMovedOn = members.hasQuorum(
    witnesses.flatMap((witness) => (witness.startup.epoch > epochOf(last) ? witness.sids : [])),
  );
  // Servers that were restored from a backup have moved on too, but without writes that were acknowledged.
  const isRestAbandoned = haveMovedOn && written.lastAnswered <= kept && written.snapshot <= kept;
  const holders = sound.filter((other) => hasPurgedWrites(other.written, written));
  const isSafe = last <= kept || isRestAbandoned || members.hasQuorum(holders.flatMap((holder) => holder.sids));
  if (!reusesZxids && !written.hasUnreadEnd && isSafe) return undefined;
  return {
    sids,
    directory: path,
    after: kept > 0n && !reusesZxids ? hexZxid(kept) : null,
    upTo: written.hasUnreadEnd ? null : hexZxid(last),
    ...(reusesZxids && { reusesZxids }),
  };
}

/** Whether a disk has every write of `damaged`, even if its logs no longer reach back that far. */
function hasPurgedWrites({ runs, inSnapshot }: Written, damaged: Written): boolean {
  const shown = findShared(damaged, [...runs, ...inSnapshot]);
  if (shown === 0n) return false;
  const last = findLastWrite(damaged);
  const endsIntact = last === damaged.runs.at(-1)?.last;
  if (shown >= (endsIntact ? damaged.lastChange : last)) return true;

  // Later writes can hide the rest. If both servers had it from one leader, the one that got further has all of it.
  // A server that was restarted in between may have run standalone, and used the same zxids for other writes.
  const isOneTerm = epochOf(shown) === epochOf(last) && shown >= damaged.lastLogStart;
  return isOneTerm && runs.some((run) => epochOf(run.last) === epochOf(last) && run.last >= last);
}

/** Whether the disks have different writes under the same zxid. */
export function hasOtherWrites(one: OwnedDirectory, other: OwnedDirectory): boolean {
  return findLastSharedWrite(one.written.runs, other.written.runs) === "conflicting";
}

export function hasLastWriteOf(one: OwnedDirectory, { written }: OwnedDirectory): boolean {
  return !written.hasUnreadEnd && findShared(written, one.written.runs) >= findLastWrite(written);
}

/** Whether `other` has writes, and `one` shares none of them. */
export function mayBeEmptiedSince(one: OwnedDirectory, other: OwnedDirectory): boolean {
  return one !== other && findLastWrite(other.written) > 0n && findShared(other.written, one.written.runs) === 0n;
}

function isSound(directory: OwnedDirectory): directory is SoundDirectory {
  const { startup } = directory;
  return startup.kind === "votes" && startup.holes.length === 0 && !hasUnreadRecords(startup);
}

/** Servers that logged the same write agree on all earlier ones, so damage before that write hides nothing. */
function findShared({ runs, damagedLast }: Written, others: readonly TimedRun[]): bigint {
  const intact = findLastSharedWrite(runs, others);
  if (intact === "conflicting") return 0n;
  return damagedLast && findLastSharedWrite([damagedLast], others) === damagedLast.last ? damagedLast.last : intact;
}

/** A write on one sound disk is safe only if the server that would be elected has it too. */
function findLoadedByNewest(written: Written, sound: readonly SoundDirectory[]): bigint {
  const ranked = sound.map(({ startup }) => startup).sort((a, b) => b.epoch - a.epoch || compareZxids(b.zxid, a.zxid));
  const [newest] = ranked;
  const holders = ranked.filter((holder) => newest && !mayLackWritesOf(newest, holder));
  return findHighest(holders.map(({ timedRuns }) => findShared(written, timedRuns)));
}

function findHighest(zxids: readonly bigint[]): bigint {
  return zxids.toSorted(compareZxids).at(-1) ?? 0n;
}
