import type { VoteEquality } from "./vote-set.ts";

/** How a LOOKING server counts notifications from FOLLOWING and LEADING servers (lookForLeader). */
export interface ReportRules {
  /** Which fields must match for two votes of the current election (recvset) to count as the same. */
  readonly recvset: VoteEquality;
  /** Which fields must match for two votes from any election (outofelection) to count as the same. */
  readonly outofelection: VoteEquality;
  /**
   * Before a LOOKING server joins a leader that has a quorum in recvset, it needs that leader's own LEADING
   * notification (checkLeader). This field names the vote set in which it looks for that notification.
   */
  readonly leaderIn: "recvset" | "outofelection";
}

/** The ZooKeeper releases that changed how a LOOKING server counts the votes of servers that already have a leader. */
export type ReportRelease = "3.4.0" | "3.4.6" | "3.6.0";

/**
 * How each ZooKeeper release counts notifications from FOLLOWING and LEADING servers.
 *
 * Since 3.4.6, two votes in outofelection match if their leader and peerEpoch match. The reason is that followers of
 * one leader can differ in zxid and electionEpoch (ZOOKEEPER-1732, ZOOKEEPER-1805).
 *
 * Since 3.6, two votes in recvset match if their leader matches. These votes are stored with the sender's state but
 * without a message version. Vote.equals therefore assumes a rolling upgrade, and ignores peerEpoch.
 */
export const reportRules: Readonly<Record<ReportRelease, ReportRules>> = {
  "3.4.0": { recvset: "all", outofelection: "all", leaderIn: "outofelection" },
  "3.4.6": { recvset: "all", outofelection: "peerEpoch", leaderIn: "outofelection" },
  "3.6.0": { recvset: "leader", outofelection: "peerEpoch", leaderIn: "recvset" },
};
