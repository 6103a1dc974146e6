import type { Evidence } from "../../model/finding.ts";
import type { Occurrence } from "../../model/occurrence.ts";
import type { TimeSpan } from "./uptime-tracker.ts";

/** A stretch of time for which a server looked for a leader. */
export interface LookingPeriod {
  readonly since: Evidence;
  /** Its last line, and the time of that. */
  until: number;
  /** When it first heard a peer, in ms since 1970. */
  readonly heard: Map<number, number>;
  /** When it last heard a peer, or last could not open a connection to it. */
  readonly latest: Map<number, number>;
  /** The longest time between two of these. */
  readonly silent: Map<number, TimeSpan>;
  /** Peers of which it dropped the connection, as the one with the smaller sid. */
  readonly dropped: Map<number, Occurrence>;
  /** Peers to which its connections broke. */
  readonly lost: Map<number, Occurrence>;
  longestWaitMs: number;
  timeouts: Occurrence | undefined;
  /** Whether it heard somebody, and the line is cut off before the name. */
  hearsUnknown: boolean;
  /** The last that each said which has found a leader, or leads: that one, and the round by which it did. */
  readonly found: Map<number, { readonly leader: number | null; readonly round: number }>;
  /** Those that had ever found one: with a leader they say nothing until they are asked. */
  readonly answered: Set<number>;
  /** When it last sent its vote, as it hears it itself, in ms since 1970; and the longest time between two. */
  sentMs: number | undefined;
  longestGapMs: number;
}

/** The longest time of a stretch in which nothing came from a peer, though nothing refused a connection to it. */
export function longestSilence(looking: LookingPeriod, peer: number, until = looking.until): TimeSpan {
  const { since, latest, silent } = looking;
  const now = { from: latest.get(peer) ?? since.ms ?? until, to: until };
  const before = silent.get(peer);
  return before && before.to - before.from > now.to - now.from ? before : now;
}

/** The longest time for which it sent no vote, by its own log, in ms. */
export function longestSendGapMs({ longestGapMs, sentMs, until }: LookingPeriod): number {
  return Math.max(longestGapMs, until - (sentMs ?? until));
}

/** For how long it looked, in ms. */
export function lookingDurationMs({ since, until }: LookingPeriod): number {
  return until - (since.ms ?? until);
}

/** The longer of two stretches of LOOKING. */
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
