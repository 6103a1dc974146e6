import type { Evidence } from "../../model/finding.ts";
import type { Occurrence } from "../../model/occurrence.ts";
import type { TimeSpan } from "./uptime-tracker.ts";

/** A period in which a server was LOOKING, that is, trying to elect a leader. */
export interface LookingPeriod {
  readonly since: Evidence;
  /** The time of the server's last log line while it was LOOKING, in ms since 1970. */
  until: number;
  /** When the first vote of each peer arrived, in ms since 1970. */
  readonly firstVoteMs: Map<number, number>;
  /** For each peer, the time of the last vote received or the last failed connection, in ms since 1970. */
  readonly lastContactMs: Map<number, number>;
  /**
   * For each peer, the longest silence that ended with a vote from the peer. A silence is a time span with no vote from
   * the peer and no failed connection to it.
   */
  readonly longestSilences: Map<number, TimeSpan>;
  /**
   * How often this server closed its own connection to each peer. This is normal: a server drops a connection to a peer
   * with a higher id, and waits for that peer to connect back.
   */
  readonly droppedConnections: Map<number, Occurrence>;
  /** Peers whose connection broke. */
  readonly brokenConnections: Map<number, Occurrence>;
  longestWaitMs: number;
  timeouts: Occurrence | undefined;
  /** Whether the log line of a received vote is cut off, so that the sender is unknown. */
  hasUnknownSender: boolean;
  /**
   * The peers that already have a leader, according to their last vote. Maps each peer's id to the leader and the
   * election round in that vote.
   */
  readonly peersWithLeader: Map<number, { readonly leader: number | null; readonly round: number }>;
  /** The peers that said that they already have a leader, at any time while this server was LOOKING. */
  readonly peersThatHadLeader: Set<number>;
  /** When the server last sent its vote, in ms since 1970. */
  sentMs: number | undefined;
  longestGapMs: number;
}

/**
 * Returns the longest time span with no vote from `peer` and no failed connection to it. Only spans that end with a
 * vote or at `until` are considered.
 */
export function longestSilence(looking: LookingPeriod, peer: number, until = looking.until): TimeSpan {
  const { since, lastContactMs, longestSilences } = looking;
  const now = { from: lastContactMs.get(peer) ?? since.ms ?? until, to: until };
  const before = longestSilences.get(peer);
  return before && before.to - before.from > now.to - now.from ? before : now;
}

/** Returns the longest time in which the server sent no vote, in ms. */
export function longestSendGapMs({ longestGapMs, sentMs, until }: LookingPeriod): number {
  return Math.max(longestGapMs, until - (sentMs ?? until));
}

export function lookingDurationMs({ since, until }: LookingPeriod): number {
  return until - (since.ms ?? until);
}

export function longerPeriod(a: LookingPeriod | undefined, b: LookingPeriod | undefined): LookingPeriod | undefined {
  return a && b ? (lookingDurationMs(b) > lookingDurationMs(a) ? b : a) : (a ?? b);
}

export function recordVoteSent(looking: LookingPeriod, ms: number): void {
  looking.longestGapMs = Math.max(looking.longestGapMs, ms - (looking.sentMs ?? ms));
  looking.sentMs = ms;
}

export function recordVoteReceived(looking: LookingPeriod, peer: number, ms: number): void {
  looking.longestSilences.set(peer, longestSilence(looking, peer, ms));
  if (!looking.firstVoteMs.has(peer)) looking.firstVoteMs.set(peer, ms);
  looking.lastContactMs.set(peer, ms);
}
