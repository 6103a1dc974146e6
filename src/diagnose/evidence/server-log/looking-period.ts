import type { Evidence } from "../../model/finding.ts";
import type { Occurrence } from "../../model/repeated-log-message.ts";
import type { TimeSpan } from "./uptime-tracker.ts";

/** A period in which a server was LOOKING. */
export interface LookingPeriod {
  readonly since: Evidence;
  /** The time of the last line of the period, in ms since 1970. */
  until: number;
  /** When the first vote of each peer arrived, in ms since 1970. */
  readonly heard: Map<number, number>;
  /** For each peer, the time of the last vote received or the last failed connection, in ms since 1970. */
  readonly latest: Map<number, number>;
  /** For each peer, the longest silence that ended with a vote from that peer. */
  readonly silent: Map<number, TimeSpan>;
  /**
   * For each peer, the connections that this server opened and then closed. A server closes its connection to a peer
   * with a higher id, and waits for that peer to connect back.
   */
  readonly dropped: Map<number, Occurrence>;
  /** Peers whose connection broke. */
  readonly lost: Map<number, Occurrence>;
  longestWaitMs: number;
  timeouts: Occurrence | undefined;
  /** Whether a vote arrived from an unknown sender, because the log line is truncated. */
  hearsUnknown: boolean;
  /** The peers whose last vote says that they follow or lead, with the leader and the round of that vote. */
  readonly found: Map<number, { readonly leader: number | null; readonly round: number }>;
  /** The peers that reported a leader at any time in this period. Such a peer sends votes only as replies. */
  readonly answered: Set<number>;
  /**
   * When the server last sent its vote, in ms since 1970. `longestGapMs` is the longest time between two of its votes.
   */
  sentMs: number | undefined;
  longestGapMs: number;
}

/**
 * Returns the longest span of a LOOKING period in which no vote arrived from `peer` and no connection to `peer` failed.
 */
export function longestSilence(looking: LookingPeriod, peer: number, until = looking.until): TimeSpan {
  const { since, latest, silent } = looking;
  const now = { from: latest.get(peer) ?? since.ms ?? until, to: until };
  const before = silent.get(peer);
  return before && before.to - before.from > now.to - now.from ? before : now;
}

/** Returns the longest time in which the server sent no vote, in ms. */
export function longestSendGapMs({ longestGapMs, sentMs, until }: LookingPeriod): number {
  return Math.max(longestGapMs, until - (sentMs ?? until));
}

/** Returns the length of a period, in ms. */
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
  looking.silent.set(peer, longestSilence(looking, peer, ms));
  if (!looking.heard.has(peer)) looking.heard.set(peer, ms);
  looking.latest.set(peer, ms);
}
