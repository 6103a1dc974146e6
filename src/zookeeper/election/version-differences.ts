import type { VoteEquality } from "./vote-set.ts";

/** How a LOOKING server counts notifications from FOLLOWING and LEADING servers (lookForLeader). */
export interface ReportRules {
  /**
   * The fields that must match for two votes to count as the same in recvset, which holds the current election's votes.
   */
  readonly recvset: VoteEquality;
  /**
   * The fields that must match for two votes to count as the same in outofelection, which holds the votes of FOLLOWING
   * and LEADING servers.
   */
  readonly outofelection: VoteEquality;
  /**
   * The vote set in which checkLeader looks for the leader's own LEADING notification. Applies when the leader has a
   * quorum in recvset.
   */
  readonly leaderIn: "recvset" | "outofelection";
}

/** The ZooKeeper releases that changed how a LOOKING server counts the votes of servers that already have a leader. */
export type ReportRelease = "3.4.0" | "3.4.6" | "3.6.0";

/**
 * How each release counts notifications from servers that have already decided.
 *
 * Since 3.4.6, outofelection compares only the leader and peerEpoch, because followers of one leader can differ in zxid
 * and electionEpoch (ZOOKEEPER-1732, ZOOKEEPER-1805).
 *
 * Up to 3.5, votes in recvset had no state, so they were compared like LOOKING votes. Since 3.6 they have a state but
 * no version, while the vote they are compared with has a version. Vote.equals treats that as a rolling upgrade and
 * does not compare peerEpochs.
 */
export const reportRules: Readonly<Record<ReportRelease, ReportRules>> = {
  "3.4.0": { recvset: "all", outofelection: "all", leaderIn: "outofelection" },
  "3.4.6": { recvset: "all", outofelection: "peerEpoch", leaderIn: "outofelection" },
  "3.6.0": { recvset: "leader", outofelection: "peerEpoch", leaderIn: "recvset" },
};
