/**
 * The order of votes, for code that reads traces and logs (FastLeaderElection.totalOrderPredicate, without weights).
 * The election has its own copy in zookeeper/election/vote.ts, because it imports nothing. A test checks that they agree.
 */
import type { Vote } from "../format/events.ts";

/** Returns the field that decides between two votes: peerEpoch, then zxid, then the sid of the proposed leader. */
export function firstDifference(a: Vote, b: Vote): "peerEpoch" | "zxid" | "sid" | "equal" {
  if (a.peerEpoch !== b.peerEpoch) return "peerEpoch";
  if (a.zxid !== b.zxid) return "zxid";
  return a.leader === b.leader ? "equal" : "sid";
}

/** Returns whether vote `a` beats vote `b`. */
export function isBetterVote(a: Vote, b: Vote): boolean {
  if (a.peerEpoch !== b.peerEpoch) return a.peerEpoch > b.peerEpoch;
  if (a.zxid !== b.zxid) return a.zxid > b.zxid;
  return (a.leader ?? -1) > (b.leader ?? -1);
}

/** Returns whether two votes propose the same server with the same zxid and epoch. `null` equals only `null`. */
export function sameVote(a: Vote | null, b: Vote | null): boolean {
  if (a === null || b === null) return a === b;
  return a.leader === b.leader && a.zxid === b.zxid && a.peerEpoch === b.peerEpoch;
}
