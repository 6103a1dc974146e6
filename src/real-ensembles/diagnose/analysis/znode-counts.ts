/** Servers with the same zxid must have the same znodes. `diagnose` and `status` share this rule. */
import { groupBy } from "../../../core/lists.ts";
import { isOlder } from "../model/releases.ts";

export interface ZnodeCount {
  readonly zxid: string;
  readonly count: number;
  readonly isLeader: boolean;
  readonly release?: string | undefined;
}

export interface CountDifference<T> {
  /** These have the same count as each other. */
  readonly differing: readonly [T, ...T[]];
  /** A server with the most common count. In a tie, the leader decides. */
  readonly usual: T;
}

export function compareZnodeCounts<T extends ZnodeCount>(servers: readonly T[]): CountDifference<T>[] {
  // 3.5 adds the znode /zookeeper/config. During an upgrade, an older server has it only if it was sent a snapshot.
  const before35 = servers.filter(({ release }) => release !== undefined && isOlder(release, "3.5"));
  const isUpgrading = before35.length > 0 && before35.length < servers.length;
  const tolerance = isUpgrading ? 1 : 0;
  return groupBy(servers, ({ zxid }) => zxid).flatMap((sameZxid) => {
    const byCount = groupBy(sameZxid, ({ count }) => String(count));
    const countAgreeing = ({ count }: T) => sameZxid.filter((other) => other.count === count).length;
    const [usual = sameZxid[0]] = sameZxid.toSorted(
      (a, b) => countAgreeing(b) - countAgreeing(a) || Number(b.isLeader) - Number(a.isLeader),
    );
    return byCount
      .filter(([{ count }]) => Math.abs(count - usual.count) > tolerance)
      .map((differing) => ({ differing, usual }));
  });
}
