import type { VoteEquality } from "./vote-set.ts";

/** How a LOOKING server counts what FOLLOWING and LEADING servers report (lookForLeader). */
export interface ReportRules {
  /** Which reports of the election that it is in itself count together (recvset). */
  readonly recvset: VoteEquality;
  /** The same of reports of any election (outofelection). */
  readonly outofelection: VoteEquality;
  /** Among which of them it looks for the leader's own report before it joins by recvset (checkLeader). */
  readonly leaderIn: "recvset" | "outofelection";
}

/** The first release of ZooKeeper with each of the rules. */
export type ReportRelease = "3.4.0" | "3.4.6" | "3.6.0";

/**
 * From 3.4.6 on peerEpoch is enough in outofelection, because zxid and electionEpoch can differ among the servers of one
 * leader (ZOOKEEPER-1732, ZOOKEEPER-1805). Votes in recvset had no state up to 3.5, and so were compared like votes that
 * are still being cast. From 3.6 on they have one, but no version; the vote that they are compared with has, and
 * Vote.equals takes that for an ensemble in the middle of an upgrade, where peerEpochs are not to be compared.
 */
export const reportRules: Readonly<Record<ReportRelease, ReportRules>> = {
  "3.4.0": { recvset: "all", outofelection: "all", leaderIn: "outofelection" },
  "3.4.6": { recvset: "all", outofelection: "peerEpoch", leaderIn: "outofelection" },
  "3.6.0": { recvset: "leader", outofelection: "peerEpoch", leaderIn: "recvset" },
};
