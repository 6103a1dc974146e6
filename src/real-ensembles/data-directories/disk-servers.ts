import { sidsOf } from "../../core/lists.ts";
import { emptyLog, mergeLogs, type TransactionLog } from "../../core/zab/transaction-log.ts";
import { compareData } from "./data-files/compare-data.ts";
import type { Voting } from "./data-files/startup.ts";
import type { Member, StoppedServers } from "./disk.ts";
import { resolveHistories } from "./histories.ts";

/** A member that can start. */
export interface DiskServer extends Member, Pick<Voting, "zxid" | "epoch" | "acceptedEpoch"> {
  readonly writes: TransactionLog;
  readonly unknownBefore: number;
  readonly hasHole: boolean;
  readonly startup: Voting;
}

export function listDiskServers({ members, disks }: StoppedServers): DiskServer[] {
  const histories = resolveHistories(disks);
  return members.flatMap((member) => {
    const history = histories.get(member.sid);
    if (!history) return [];
    const { startup, writes, unknownBefore } = history;
    const { zxid, epoch, acceptedEpoch, holes } = startup;
    return [{ ...member, zxid, epoch, acceptedEpoch, writes, unknownBefore, hasHole: holes.length > 0, startup }];
  });
}

export function uniteWrites(servers: readonly DiskServer[]): TransactionLog {
  return servers.reduce((all, { writes }) => mergeLogs(all, writes), emptyLog);
}

/** The servers whose writes `leader` may lack, although the zxids do not show it. */
export interface Doubt {
  readonly leader: number;
  readonly unverified: readonly number[];
  readonly conflicting: readonly number[];
}

export function findDoubt(leader: DiskServer, servers: readonly DiskServer[]): Doubt | undefined {
  const results = servers.map(({ sid, startup }) => ({ sid, comparison: compareData(leader.startup, startup) }));
  const unverified = sidsOf(results.filter(({ comparison }) => comparison === "unverified"));
  const conflicting = sidsOf(results.filter(({ comparison }) => comparison === "conflicting"));
  return unverified.length + conflicting.length > 0 ? { leader: leader.sid, unverified, conflicting } : undefined;
}
