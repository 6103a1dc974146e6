import type { VoteEquality } from "./vote-set.ts";

/** How a LOOKING server counts notifications from FOLLOWING and LEADING servers (lookForLeader). */
export interface ReportRules {
  /** Which fields must match for notifications of the current election to count together. */
  readonly recvset: VoteEquality;
  /** Which fields must match for notifications of any election to count together. */
  readonly outofelection: VoteEquality;
  /** The vote set that must contain the leader's own notification when the quorum is in recvset (checkLeader). */
  readonly leaderIn: "recvset" | "outofelection";
}

/** The ZooKeeper releases that introduced each set of {@link ReportRules}. */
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
