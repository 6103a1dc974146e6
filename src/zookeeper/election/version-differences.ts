import type { VoteEquality } from "./vote-set.ts";

/** How a LOOKING server counts notifications from FOLLOWING and LEADING servers (lookForLeader). */
export interface ReportRules {
  /** Which fields must match for two votes of the current election (recvset) to count as the same. */
  readonly recvset: VoteEquality;
  /** Which fields must match for two votes from any election (outofelection) to count as the same. */
  readonly outofelection: VoteEquality;
  /** Where checkLeader looks for the leader's own LEADING notification, once the leader has a quorum in recvset. */
  readonly leaderIn: "recvset" | "outofelection";
}

/** The ZooKeeper releases that changed how a LOOKING server counts the votes of servers that already have a leader. */
export type ReportRelease = "3.4.0" | "3.4.6" | "3.6.0";

/**
 * How each ZooKeeper release counts notifications from FOLLOWING and LEADING servers.
 *
 * Since 3.4.6, outofelection compares only the leader and peerEpoch. Followers of one leader can differ in zxid and
 * electionEpoch (ZOOKEEPER-1732, ZOOKEEPER-1805).
 *
 * Since 3.6, recvset compares only the leader. Its votes now store the sender's state, but not the message version.
 * Vote.equals treats the missing version as a rolling upgrade, and skips the peerEpoch.
 */
export const reportRules: Readonly<Record<ReportRelease, ReportRules>> = {
  "3.4.0": { recvset: "all", outofelection: "all", leaderIn: "outofelection" },
  "3.4.6": { recvset: "all", outofelection: "peerEpoch", leaderIn: "outofelection" },
  "3.6.0": { recvset: "leader", outofelection: "peerEpoch", leaderIn: "recvset" },
};
