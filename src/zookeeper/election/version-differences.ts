import type { VoteEquality } from "./vote-set.ts";

/** How a LOOKING server counts notifications from FOLLOWING and LEADING servers (lookForLeader). */
export interface ReportRules {
  /** Which fields must match for two votes of the current election (recvset) to count as the same. */
  readonly recvset: VoteEquality;
  /** Which fields must match for two votes from any election (outofelection) to count as the same. */
  readonly outofelection: VoteEquality;
  /**
   * The set of received votes in which a LOOKING server looks for the leader's own confirmation that it leads
   * (checkLeader).
   */
  readonly leaderIn: "recvset" | "outofelection";
}

/** The ZooKeeper releases that changed how a LOOKING server counts the votes of servers that already have a leader. */
export type ReportRelease = "3.4.0" | "3.4.6" | "3.6.0";

/**
 * The rules by which each ZooKeeper release counts votes from FOLLOWING and LEADING servers.
 *
 * Since 3.4.6, votes from any election (outofelection) need only the same leader and peerEpoch, because one leader's
 * followers can differ in the other fields (ZOOKEEPER-1732, ZOOKEEPER-1805).
 *
 * Since 3.6, votes from the current election (recvset) need only the same leader. They are stored without a message
 * version, so Vote.equals assumes a rolling upgrade.
 */
export const reportRules: Readonly<Record<ReportRelease, ReportRules>> = {
  "3.4.0": { recvset: "all", outofelection: "all", leaderIn: "outofelection" },
  "3.4.6": { recvset: "all", outofelection: "peerEpoch", leaderIn: "outofelection" },
  "3.6.0": { recvset: "leader", outofelection: "peerEpoch", leaderIn: "recvset" },
};
