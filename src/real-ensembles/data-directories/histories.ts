/** A snapshot's name tells only its last zxid. Which writes of earlier epochs it has must come from the other disks. */

import { compareZxids, counterOf, epochOf, firstOfEpoch, makeZxid } from "../../core/zxid.ts";
import type { Voting, ZxidSpan } from "./data-files/startup.ts";
import type { StoppedServers } from "./disk.ts";

export interface DiskHistory {
  /** In ascending order, with one range per epoch unless there is a hole. */
  readonly writes: readonly ZxidSpan[];
  /**
   * No disk shows what came before this epoch. Unless it is 0, the server may have more writes than are listed. It is
   * assumed to have all that an older disk has.
   */
  readonly unknownBefore: number;
}

/** Returns the history of each server that can start, by sid. */
export function resolveHistories(disks: StoppedServers["disks"]): Map<number, DiskHistory & { startup: Voting }> {
  const voting = disks.flatMap(({ sid, startup }) => (startup.kind === "votes" ? [{ sid, startup }] : []));
  const resolved: Resolved[] = [];
  for (const { sid, startup } of voting.sort((a, b) => firstEpochOf(a.startup) - firstEpochOf(b.startup))) {
    const earlier = findEarlierWrites(firstEpochOf(startup), resolved);
    resolved.push({ sid, startup, history: { ...earlier, writes: [...earlier.writes, ...listOwnWrites(startup)] } });
  }
  return new Map(resolved.map(({ sid, startup, history }) => [sid, { ...history, startup }]));
}

interface Resolved {
  readonly sid: number;
  readonly startup: Voting;
  readonly history: DiskHistory;
}

/** From this epoch on, the disk itself shows which writes it has. */
function firstEpochOf({ snapshot }: Voting): number {
  return epochOf(snapshot?.zxid ?? 0n);
}

function listOwnWrites({ snapshot, logged }: Voting): readonly ZxidSpan[] {
  const last = snapshot?.zxid ?? 0n;
  if (counterOf(last) === 0) return logged;
  const first = firstOfEpoch(last);
  const [next, ...later] = logged;
  return next?.first === last + 1n ? [{ first, last: next.last }, ...later] : [{ first, last }, ...logged];
}

/** All servers that reach an epoch got the same earlier writes from its leader. So one log that leads into it is proof. */
function findEarlierWrites(epoch: number, resolved: readonly Resolved[]): DiskHistory {
  const older = resolved
    .filter(({ startup }) => firstEpochOf(startup) < epoch && startup.holes.length === 0)
    .sort((a, b) => compareZxids(b.startup.zxid, a.startup.zxid));
  const witness = older.find(({ startup }) => startup.logged.some(({ first }) => first === makeZxid(epoch, 1)));
  const { history } = witness ?? older[0] ?? {};
  const writes = history?.writes.filter(({ first }) => epochOf(first) < epoch) ?? [];
  return { writes, unknownBefore: witness?.history.unknownBefore ?? epoch };
}
