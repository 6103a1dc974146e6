import type { LogRecord } from "../records.ts";
import { MonotonicClock } from "./timed-record.ts";

/** A receiver normally logs a vote within this many ms after the sender logs it. */
const maxDeliveryMs = 300;
/** Logging can lag, so a receiver may log a vote up to this many ms before its sender does. */
const maxLoggingLagMs = 20;
/** Two clocks still agree if one vote in this many has an implausible delay. */
const toleranceRatio = 10;
/** A LOOKING server resends its vote, so a copy may arrive up to this many ms after the vote was cast. */
const maxResendMs = 600_000;
/** Smaller differences may just be thread or network delays. */
const minSkewMs = 100;
/** A busy server may log a vote or a commit this much later than the others. */
const maxLagMs = 1000;
/** For this long after it has joined, a learner may still commit the sessions that it had missed. */
const catchUpMs = 10_000;
const maxSightings = 400;
const maxCompared = 10_000;

/** The times at which one server logged each distinct vote, by its own clock. */
type Sightings = Map<string, number[]>;

/** When one server committed each session, by its own clock. */
type Commits = Map<string, { readonly ms: number; readonly mayBeLate: boolean }>;

/**
 * Compares when two servers logged the same vote, or committed the same session. A result of 2 => 5000 means that S2's clock is 5000
 * ms ahead of that of the lowest sid. Clocks that agree with it are left out. Each server's records must be in log
 * order.
 */
export function estimateClockSkew(records: Iterable<LogRecord>): Map<number, number> {
  const sightings = new Map<string, Sightings>();
  const commits = new Map<number, Commits>();
  const joinedMs = new Map<number, number>();
  const sids = new Set<number>();
  const clocks = new Map<number, MonotonicClock>();
  let coarsestMs = 0;
  for (const { sid, stream, ms: written, tickMs = 1, entry } of records) {
    sids.add(sid);
    if (tickMs === Number.POSITIVE_INFINITY) continue;
    if (tickMs > 1) coarsestMs = Math.max(coarsestMs, tickMs);
    const clock = clocks.get(stream) ?? new MonotonicClock();
    clocks.set(stream, clock);
    const ms = clock.next(written);
    clock.last = ms;
    if (entry.kind === "phase" && entry.state !== "LEADING" && !entry.session) joinedMs.set(stream, ms);
    if (entry.kind === "commit") {
      const mayBeLate = ms - (joinedMs.get(stream) ?? Number.NEGATIVE_INFINITY) < catchUpMs;
      commits.set(sid, (commits.get(sid) ?? new Map()).set(entry.session, { ms, mayBeLate }));
    }
    if (entry.kind !== "notification" || entry.state !== "LOOKING") continue;
    const { leader, zxid, peerEpoch, electionEpoch } = entry.vote;
    addSighting(sightings, `${entry.from} ${sid}`, `${electionEpoch} ${leader} ${zxid} ${peerEpoch}`, ms);
  }
  const ahead = combinePairSkews(
    [...sids].sort((a, b) => a - b),
    (a, b) => estimatePairSkew(compareVotes(sightings, a, b), commits.get(a), commits.get(b)),
  );
  for (const [sid, ms] of ahead) if (Math.abs(ms) < minSkewMs + coarsestMs) ahead.delete(sid);
  return ahead;
}

const dayMs = 86_400_000;

/** Removes whole days from each clock difference, for logs without dates. Example: 24 h 5 s becomes 5 s. */
export function toTimeOfDaySkew(skew: ReadonlyMap<number, number>): Map<number, number> {
  const rest = [...skew].map(([sid, ms]) => [sid, ms - Math.round(ms / dayMs) * dayMs] as const);
  return new Map(rest.filter(([, ms]) => Math.abs(ms) >= minSkewMs));
}

function addSighting(sightings: Map<string, Sightings>, pair: string, ballot: string, ms: number): void {
  const seen = sightings.get(pair) ?? new Map<string, number[]>();
  sightings.set(pair, seen);
  const times = seen.get(ballot);
  if (!times) seen.set(ballot, [ms]);
  else if (times.length < maxSightings) times.push(ms);
}

/** Servers that cannot be compared directly are compared through a third one. */
function combinePairSkews(
  sids: readonly number[],
  compare: (a: number, b: number) => number | undefined,
): Map<number, number> {
  const ahead = new Map<number, number>();
  for (const root of sids) {
    if (ahead.has(root)) continue;
    ahead.set(root, 0);
    const reached = [root];
    for (let from = reached.shift(); from !== undefined; from = reached.shift()) {
      for (const to of sids) {
        const difference = ahead.has(to) ? undefined : compare(to, from);
        if (difference === undefined) continue;
        ahead.set(to, (ahead.get(from) ?? 0) + difference);
        reached.push(to);
      }
    }
  }
  return ahead;
}

/** Each difference is in ms, and says how much later one server logged something than the other. */
interface VoteComparison {
  readonly differences: readonly number[];
  /** Undefined if no vote appears in both logs. */
  readonly skewMs: number | undefined;
}

/**
 * How many ms the clock of `a` is ahead of that of `b`. Votes are more exact than commits. But a server repeats its
 * vote, so a copy may be compared with the wrong original.
 */
function estimatePairSkew(votes: VoteComparison, a: Commits = new Map(), b: Commits = new Map()): number | undefined {
  // A server that comes back also gets one old vote from each peer.
  const isConfirmed = (ms: number) => votes.differences.filter((one) => Math.abs(one - ms) < maxLagMs).length > 1;
  const shared = [...a].flatMap(([session, own]) => {
    const other = b.get(session);
    return other ? { ms: own.ms - other.ms, mayBeLate: own.mayBeLate || other.mayBeLate } : [];
  });
  const differences = shared.filter(({ ms, mayBeLate }) => !mayBeLate || isConfirmed(ms)).map(({ ms }) => ms);
  const best = largestCluster(differences.sort((one, other) => one - other));
  const byCommits = 2 * best.length > differences.length ? best[best.length >> 1] : undefined;
  if (byCommits === undefined) return votes.skewMs;
  return Math.abs(byCommits - (votes.skewMs ?? 0)) < maxLagMs ? (votes.skewMs ?? 0) : byCommits;
}

function compareVotes(sightings: Map<string, Sightings>, a: number, b: number): VoteComparison {
  const own = (sid: number) => sightings.get(`${sid} ${sid}`) ?? new Map<string, number[]>();
  // The real delay of a vote is tiny. So if `a` is 1 s ahead, votes to `a` seem to take +1 s, and votes to `b` -1 s.
  const toA = measureVoteDelays(sightings.get(`${b} ${a}`), own(b));
  const toB = measureVoteDelays(sightings.get(`${a} ${b}`), own(a));
  const differences = [...toA.all, ...toB.all.map((delay) => -delay)].sort((one, other) => one - other);
  if (differences.length === 0) return { differences, skewMs: undefined };
  const isNearlyAll = (part: number, all: number) => (all - part) * toleranceRatio <= all;
  const isEqual = [toA, toB].every(
    ({ heard, possible, cast, answered }) =>
      isNearlyAll(possible, heard) || (answered > 0 && isNearlyAll(answered, cast)),
  );
  if (isEqual) return { differences, skewMs: 0 };
  // Many votes can be delayed alike, as by a partition. But no vote arrives before it is cast.
  const possible = differences.filter((ms) => ms <= toA.shortestMs + maxLagMs && -ms <= toB.shortestMs + maxLagMs);
  const best = largestCluster(possible.length > 0 ? possible : differences);
  return { differences, skewMs: Math.round(best.reduce((sum, each) => sum + each, 0) / best.length) };
}

/** `numbers` must be ascending. A tie goes to the cluster nearest 0, because small differences are more likely. */
function largestCluster(numbers: readonly number[]): readonly number[] {
  let best: readonly [from: number, to: number] = [0, 0];
  let from = 0;
  for (let to = 1; to <= numbers.length; to++) {
    while ((numbers[to - 1] ?? 0) - (numbers[from] ?? 0) > 2 * maxDeliveryMs) from++;
    const sizeDifference = to - from - (best[1] - best[0]);
    const isNearer = Math.abs(numbers[from] ?? 0) < Math.abs(numbers[best[0]] ?? 0);
    if (sizeDifference > 0 || (sizeDifference === 0 && isNearer)) best = [from, to];
  }
  return numbers.slice(...best);
}

/**
 * Counts only votes that appear in both logs. `all` has the delays in ms. Of the votes `cast`, `answered` arrived
 * promptly. Of the arrivals `heard`, `possible` have a plausible time, allowing for resent votes. `shortestMs` is the
 * shortest time from the first casting of a vote to its first arrival.
 */
function measureVoteDelays(
  heard: Sightings | undefined,
  castTimes: Sightings,
): Readonly<Record<"possible" | "heard" | "cast" | "answered" | "shortestMs", number>> & {
  readonly all: readonly number[];
} {
  const all: number[] = [];
  const found = { possible: 0, heard: 0, cast: 0, answered: 0, shortestMs: Number.POSITIVE_INFINITY };
  for (const [ballot, times] of heard ?? []) {
    const casts = castTimes.get(ballot) ?? [];
    if (casts.length === 0) continue;
    found.shortestMs = Math.min(found.shortestMs, Math.min(...times) - Math.min(...casts));
    for (const cast of casts) {
      found.cast++;
      if (times.some((time) => time >= cast - maxLoggingLagMs && time <= cast + maxDeliveryMs)) found.answered++;
    }
    for (const time of times) {
      found.heard++;
      if (casts.some((cast) => cast <= time + maxDeliveryMs && cast >= time - maxResendMs)) found.possible++;
      for (const cast of casts) if (all.length < maxCompared) all.push(time - cast);
    }
  }
  return { all, ...found };
}
