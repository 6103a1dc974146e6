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
   * The set of received votes in which a server looks for the leader's own LEADING notification (checkLeader). The
   * server needs that notification before it can join an existing leader.
   *
   * This setting applies only to notifications with the same electionEpoch as the server.
   */
  readonly leaderIn: "recvset" | "outofelection";
}

/** The ZooKeeper releases that changed the rules for joining an existing leader. */
export type ReportRelease = "3.4.0" | "3.4.6" | "3.6.0";

/**
 * The rules for joining an existing leader, by ZooKeeper release. A LOOKING server joins once a quorum has sent it
 * matching votes. It keeps two sets of votes: `recvset` for its current election, and `outofelection` for any election.
 *
 * - In 3.4.0, votes match only if all their fields are equal.
 * - Since 3.4.6, votes in `outofelection` need only the same leader and peerEpoch. Followers of the same leader can
 *   differ in the other fields (ZOOKEEPER-1732, ZOOKEEPER-1805).
 * - Since 3.6, votes in `recvset` need only the same leader. This is a side effect of storing them without a message
 *   version. Vote.equals then assumes that a rolling upgrade is in progress, and skips the other fields.
 */
export const reportRules: Readonly<Record<ReportRelease, ReportRules>> = {
  "3.4.0": { recvset: "all", outofelection: "all", leaderIn: "outofelection" },
  "3.4.6": { recvset: "all", outofelection: "peerEpoch", leaderIn: "outofelection" },
  "3.6.0": { recvset: "leader", outofelection: "peerEpoch", leaderIn: "recvset" },
};
