import type { Evidence } from "../../model/finding.ts";
import type { Occurrence } from "../../model/occurrence.ts";
import type { TimeSpan } from "./uptime-tracker.ts";

/** All times are in ms since 1970, and the maps are by peer. */
export interface LookingPeriod {
  readonly since: Evidence;
  /** The server's last log line while it was LOOKING. */
  until: number;
  readonly firstVoteMs: Map<number, number>;
  /** The last vote received or the last failed connection. */
  readonly lastContactMs: Map<number, number>;
  /** The longest time without contact that ended with a vote. */
  readonly longestSilences: Map<number, TimeSpan>;
  /** These are normal: a server drops its connection to a higher id, and waits for that peer to connect back. */
  readonly droppedConnections: Map<number, Occurrence>;
  readonly brokenConnections: Map<number, Occurrence>;
  longestWaitMs: number;
  timeouts: Occurrence | undefined;
  /** The log line of a received vote was cut off. */
  hasUnknownSender: boolean;
  /** According to each peer's last vote. */
  readonly peersWithLeader: Map<number, { readonly leader: number | null; readonly round: number }>;
  /** At any time during this period. */
  readonly peersThatHadLeader: Set<number>;
  sentMs: number | undefined;
  longestGapMs: number;
}

/** The longest time without a vote from `peer` or a failed connection to it that ends with a vote or at `until`. */
export function longestSilence(looking: LookingPeriod, peer: number, until = looking.until): TimeSpan {
  const { since, lastContactMs, longestSilences } = looking;
  const now = { from: lastContactMs.get(peer) ?? since.ms ?? until, to: until };
  const before = longestSilences.get(peer);
  return before && before.to - before.from > now.to - now.from ? before : now;
}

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
