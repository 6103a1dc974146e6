import type { VoteEquality } from "./vote-set.ts";

/** How a LOOKING server counts notifications from FOLLOWING and LEADING servers (lookForLeader). */
export interface ReportRules {
  /** Which fields must match for two votes of the current election (recvset) to count as the same. */
  readonly recvset: VoteEquality;
  /**
   * Which fields must be equal for two votes to match in ZooKeeper's `outofelection` set. That set holds the votes of
   * FOLLOWING and LEADING servers, whichever election they come from.
   */
  readonly outofelection: VoteEquality;
  /**
   * Before a server joins an existing leader, it needs a LEADING notification from that leader (checkLeader). This
   * field names the set of received votes that it searches for that notification.
   */
  readonly leaderIn: "recvset" | "outofelection";
}

/** The ZooKeeper releases that changed the rules for joining an existing leader. */
export type ReportRelease = "3.4.0" | "3.4.6" | "3.6.0";

/**
 * The rules for joining an existing leader, by ZooKeeper release. A LOOKING server joins once a quorum has sent it
 * matching votes. The releases differ in what "matching" means:
 *
 * - In 3.4.0, all fields of the votes must be equal.
 * - Since 3.4.6, the set `outofelection` compares only the leader and the peerEpoch. Followers of the same leader can
 *   differ in the other fields (ZOOKEEPER-1732, ZOOKEEPER-1805).
 * - Since 3.6, the set `recvset` compares only the leader. This is a side effect: ZooKeeper stores these votes without
 *   their message version. Vote.equals takes the differing versions for a rolling upgrade, and skips the other fields.
 */
export const reportRules: Readonly<Record<ReportRelease, ReportRules>> = {
  "3.4.0": { recvset: "all", outofelection: "all", leaderIn: "outofelection" },
  "3.4.6": { recvset: "all", outofelection: "peerEpoch", leaderIn: "outofelection" },
  "3.6.0": { recvset: "leader", outofelection: "peerEpoch", leaderIn: "recvset" },
};
