import type { LogRecord } from "../model/log-record-types.ts";
import { MonotonicClock } from "../time/keep-timestamps-increasing.ts";

/** A receiver normally logs a vote within this many ms after the sender logs it. */
const maxDeliveryMs = 300;
/** Logging can lag, so a receiver may log a vote up to this many ms before its sender does. */
const maxLoggingLagMs = 20;
/**
 * Tolerance for deciding that two servers' clocks agree. With 10, up to one vote in ten may have an implausible delay
 * between the sender's log and the receiver's log.
 */
const toleranceRatio = 10;
/** A LOOKING server resends its vote, so a copy may arrive up to this many ms after the vote was cast. */
const maxResendMs = 600_000;
/** Clock differences below this many ms are ignored, because they may just be thread or network delays. */
const minSkewMs = 100;
/** The maximum number of log timestamps to store per vote when estimating clock differences between servers. */
const maxSightings = 400;
const maxCompared = 10_000;

/** Maps each distinct vote to the times at which one server logged it, in ms by that server's clock. */
type Sightings = Map<string, number[]>;

/**
 * Estimates how far the servers' clocks differ. It compares the times at which the sender and the receiver logged the
 * same vote.
 *
 * The server with the lowest sid is the reference. For example, a result of 2 => 5000 means that the clock of S2 is
 * 5000 ms ahead of S1's. Servers whose clocks agree with the reference are left out.
 *
 * @param records the log records of all servers; the records of one server must keep their original order
 */
export function estimateClockSkew(records: Iterable<LogRecord>): Map<number, number> {
  const sightings = new Map<string, Sightings>();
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
    if (entry.kind !== "notification" || entry.state !== "LOOKING") continue;
    const { leader, zxid, peerEpoch, electionEpoch } = entry.vote;
    addSighting(sightings, `${entry.from} ${sid}`, `${electionEpoch} ${leader} ${zxid} ${peerEpoch}`, ms);
  }
  const ahead = combinePairSkews(
    [...sids].sort((a, b) => a - b),
    (a, b) => estimatePairSkew(sightings, a, b),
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

/**
 * Returns how many ms each server's clock is ahead of the clock of the first server in `sids`. Servers that cannot be
 * compared directly are compared through a third server.
 */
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

/**
 * Returns how many ms the clock of server `a` is ahead of the clock of server `b`. Returns undefined if no vote appears
 * in both servers' logs.
 */
function estimatePairSkew(sightings: Map<string, Sightings>, a: number, b: number): number | undefined {
  const own = (sid: number) => sightings.get(`${sid} ${sid}`) ?? new Map<string, number[]>();
  // A vote's delay is the receiver's timestamp minus the sender's. The real delay is tiny, so this mostly measures the
  // clock difference. If the clock of `a` is 1 s ahead, the delay is about +1 s for votes to `a`, and -1 s for votes to
  // `b`.
  const [toA, toB] = [
    measureVoteDelays(sightings.get(`${b} ${a}`), own(b)),
    measureVoteDelays(sightings.get(`${a} ${b}`), own(a)),
  ];
  const differences = [...toA.all, ...toB.all.map((delay) => -delay)].sort((one, other) => one - other);
  if (differences.length === 0) return undefined;
  // Tolerate a few votes with implausible timestamps when deciding whether two servers' clocks agree.
  const isNearlyAll = (part: number, all: number) => (all - part) * toleranceRatio <= all;
  const isEqual = [toA, toB].every(
    ({ heard, possible, cast, answered }) =>
      isNearlyAll(possible, heard) || (answered > 0 && isNearlyAll(answered, cast)),
  );
  if (isEqual) return 0;
  const best = largestCluster(differences);
  return Math.round(best.reduce((sum, each) => sum + each, 0) / best.length);
}

/**
 * Returns the largest group of similar estimates of a clock difference. On a tie, prefers the group nearest 0, because
 * small differences are more likely.
 *
 * @param numbers the estimates in ms, in ascending order
 */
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
 * Measures how long votes took from a sender to a receiver. Only votes that appear in both servers' logs are counted.
 *
 * @param heard when the receiver logged the arrival of each vote
 * @param castTimes when the sender logged casting each vote
 * @returns an object with these fields:
 * - `all`: the delays, in ms
 * - `cast`: how many times the sender cast a vote
 * - `answered`: how many of the `cast` votes arrived promptly
 * - `heard`: how many times a vote arrived at the receiver
 * - `possible`: how many of the `heard` arrivals have a plausible time, allowing for votes that were resent much later
 */
function measureVoteDelays(
  heard: Sightings | undefined,
  castTimes: Sightings,
): Readonly<Record<"possible" | "heard" | "cast" | "answered", number>> & { readonly all: readonly number[] } {
  const all: number[] = [];
  const found = { possible: 0, heard: 0, cast: 0, answered: 0 };
  for (const [ballot, times] of heard ?? []) {
    const casts = castTimes.get(ballot) ?? [];
    if (casts.length === 0) continue;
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
