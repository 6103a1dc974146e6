import type { Entry } from "../../../logs/records.ts";
import type { TimeSpan } from "../../../logs/server-states/state-context.ts";
import type { Evidence } from "../../model/finding.ts";
import { msOf, type Occurrence } from "../../model/occurrence.ts";

/** A period in which a server led or followed. It begins with the role, before the server is in sync. */
export interface RolePeriod {
  readonly fromMs: number;
  /** For a leader: whether a quorum is in sync with it. */
  isSynchronised: boolean;
  /** Tracked only before 3.6, when logs lack "Peer state changed". */
  isLoadingSnapshot: boolean;
  /** A server can log the error that ends the period in several lines. */
  isFailureRecorded: boolean;
}

export function newRolePeriod(fromMs: number): RolePeriod {
  return { fromMs, isSynchronised: false, isLoadingSnapshot: false, isFailureRecorded: false };
}

/** One election of one server, which lasts until it finds a leader. Times are in ms since 1970, and the maps are by peer. */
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
  /** The leader that a peer reported last. */
  reportedLeader?: number | undefined;
  /** When a peer first reported a leader. */
  leaderNamedMs?: number;
  sentMs: number | undefined;
  longestGapMs: number;
}

export function newLookingPeriod(since: Evidence): LookingPeriod {
  return {
    since,
    until: msOf(since),
    firstVoteMs: new Map(),
    lastContactMs: new Map(),
    longestSilences: new Map(),
    droppedConnections: new Map(),
    brokenConnections: new Map(),
    longestWaitMs: 0,
    timeouts: undefined,
    hasUnknownSender: false,
    peersWithLeader: new Map(),
    peersThatHadLeader: new Set(),
    sentMs: undefined,
    longestGapMs: 0,
  };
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
  if (!a || !b) return a ?? b;
  return lookingDurationMs(b) > lookingDurationMs(a) ? b : a;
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

export function recordPeerState(
  looking: LookingPeriod,
  { from, state, vote }: Extract<Entry, { kind: "notification" }>,
  ms: number,
): void {
  if (state === "LOOKING") {
    looking.peersWithLeader.delete(from);
    return;
  }
  looking.peersWithLeader.set(from, { leader: vote.leader, round: vote.electionEpoch });
  looking.peersThatHadLeader.add(from);
  looking.reportedLeader = vote.leader ?? undefined;
  looking.leaderNamedMs ??= ms;
}

/** Per sender. Votes within a second of each other count as one. */
const maxVoteTimes = 200;

/** When a server received the latest votes of each sender, including its own. */
export class VoteTimes {
  readonly #bySender = new Map<number, number[]>();

  add(from: number, ms: number): void {
    const times = this.#bySender.get(from);
    if (!times) this.#bySender.set(from, [ms]);
    else if (ms - (times.at(-1) ?? 0) >= 1000) times.push(ms);
    if (times && times.length > 2 * maxVoteTimes) times.splice(0, maxVoteTimes);
  }

  /** Undefined if the span begins before the first vote that is kept. */
  hasVoteWithin(from: number, span: TimeSpan): boolean | undefined {
    const times = this.#bySender.get(from) ?? [];
    if (times.some((ms) => ms > span.from && ms < span.to)) return true;
    return (times[0] ?? span.to) <= span.from ? false : undefined;
  }
}
