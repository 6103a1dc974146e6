import type { TwoLeadersUntil } from "./leader-time.ts";
import type { Bucket, Numbers, Run, Runs } from "./results.ts";

/** Values may be infinite. */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const upper = sorted[sorted.length >> 1] ?? Number.NaN;
  return sorted.length % 2 === 1 ? upper : ((sorted[sorted.length / 2 - 1] ?? Number.NaN) + upper) / 2;
}

function maximum(values: readonly number[]): number {
  return values.reduce((a, b) => Math.max(a, b));
}

const maxBuckets = 10;

/** The bucket width is a round number, such as 1, 2, 5, 10 or 20. The values must be non-negative integers. */
export function buildHistogram(values: readonly number[]): Bucket[] {
  if (values.length === 0) return [];
  const min = values.reduce((a, b) => Math.min(a, b));
  const max = maximum(values);
  const width = widthFor(min, max);
  const first = Math.floor(min / width);
  const counts = new Array<number>(Math.floor(max / width) - first + 1).fill(0);
  for (const value of values) {
    const at = Math.floor(value / width) - first;
    counts[at] = (counts[at] ?? 0) + 1;
  }
  return counts.map((runs, at) => ({ fromMs: (first + at) * width, toMs: (first + at + 1) * width, runs }));
}

function widthFor(min: number, max: number): number {
  for (let power = 1; ; power *= 10) {
    for (const factor of [1, 2, 5]) {
      const width = factor * power;
      if (Math.floor(max / width) - Math.floor(min / width) < maxBuckets) return width;
    }
  }
}

export class RunStatistics {
  /** The lists of measurements have the same order as `#seeds`. */
  readonly #seeds: number[] = [];
  readonly #withoutLeaderMs: number[] = [];
  readonly #withoutService: Span[] = [];
  readonly #messages: number[] = [];
  readonly #attempts: (number | undefined)[] = [];
  readonly #twoLeaders: Span[] = [];
  readonly #writes = new Map<Run["write"], number>();
  readonly #leaders = new Map<number | null, LeaderCount>();

  add(run: Run, seed: number): void {
    const { leader, withoutLeaderMs, withoutServiceMs, withoutServiceUntil, messages, attempts, write } = run;
    this.#seeds.push(seed);
    this.#withoutLeaderMs.push(withoutLeaderMs ?? Number.POSITIVE_INFINITY);
    this.#withoutService.push({ ms: withoutServiceMs, until: withoutServiceMs === null ? "end" : withoutServiceUntil });
    this.#messages.push(messages);
    this.#attempts.push(attempts?.count);
    this.#twoLeaders.push({ ms: run.twoLeadersMs, until: run.twoLeadersUntil });
    this.#writes.set(write, (this.#writes.get(write) ?? 0) + 1);
    const earlier = this.#leaders.get(leader) ?? { leader, runs: 0, seed };
    this.#leaders.set(leader, { ...earlier, runs: earlier.runs + 1 });
  }

  finish(chance: boolean): Runs {
    const finite = this.#withoutLeaderMs.filter(Number.isFinite);
    const worst = this.#numbers(maximum, worstSpan);
    return {
      count: this.#withoutLeaderMs.length,
      chance,
      median: this.#numbers(median, medianSpan),
      worst,
      worstSeeds: {
        withoutLeaderMs: this.#findSeed(this.#withoutLeaderMs, maximum(this.#withoutLeaderMs)),
        withoutServiceMs: this.#findSeed(this.#withoutService, worstSpan(this.#withoutService)),
        twoLeadersMs: this.#findSeed(this.#twoLeaders, worstSpan(this.#twoLeaders)),
        messages: this.#findSeed(this.#messages, worst.messages),
        attempts: worst.attempts === null ? null : this.#findSeed(this.#attempts, worst.attempts),
      },
      leaders: [...this.#leaders.values()].sort(mostRunsFirst),
      histogram: { buckets: buildHistogram(finite), none: this.#withoutLeaderMs.length - finite.length },
      writes: [...this.#writes].map(([write, runs]) => ({ write, runs })).sort((a, b) => b.runs - a.runs),
    };
  }

  #findSeed<Value>(measurements: readonly Value[], value: Value): number {
    const seed = this.#seeds[measurements.indexOf(value)];
    if (seed === undefined) throw new Error("no run has this measurement");
    return seed;
  }

  /** Undefined if only a later step ended some outage, because that has no comparable length. */
  histogramOfOutages(): Runs["histogram"] | undefined {
    if (this.#withoutService.some(({ until }) => typeof until === "number")) return undefined;
    const ended = this.#withoutService.flatMap(({ ms }) => ms ?? []);
    return { buckets: buildHistogram(ended), none: this.#withoutService.length - ended.length };
  }

  #numbers(of: (values: readonly number[]) => number, spanOf: (all: readonly Span[]) => Span): Numbers {
    const finite = (ms: number) => (Number.isFinite(ms) ? ms : null);
    const service = spanOf(this.#withoutService);
    const two = spanOf(this.#twoLeaders);
    const attempts = this.#attempts.filter((count) => count !== undefined);
    return {
      withoutLeaderMs: finite(of(this.#withoutLeaderMs)),
      withoutServiceMs: service.ms,
      withoutServiceUntil: service.until === "end" ? null : service.until,
      twoLeadersMs: two.ms,
      twoLeadersUntil: two.until,
      messages: of(this.#messages),
      attempts: attempts.length > 0 ? of(attempts) : null,
    };
  }
}

/**
 * A period that ended by itself has `ms`. Otherwise `until` is the step that ended it, or "end" for the end of the run.
 */
interface Span {
  readonly ms: number | null;
  readonly until: TwoLeadersUntil;
}

/** A duration such as "until step 3" cannot be averaged, so the longer of the middle two is then the median. */
function medianSpan(all: readonly Span[]): Span {
  const sorted = [...all].sort(shorterFirst);
  const upper = sorted[sorted.length >> 1] ?? { ms: Number.NaN, until: null };
  const lower = sorted.length % 2 === 1 ? upper : (sorted[sorted.length / 2 - 1] ?? upper);
  if (upper.until !== null || upper.ms === null || lower.ms === null) return upper;
  return { ms: (upper.ms + lower.ms) / 2, until: null };
}

function worstSpan(all: readonly Span[]): Span {
  return all.reduce((a, b) => (shorterFirst(a, b) < 0 ? b : a));
}

/** Times in ms come first, then periods that lasted until a later step, then those that never ended. */
function shorterFirst(a: Span, b: Span): number {
  return stepsOf(a) - stepsOf(b) || (a.ms ?? 0) - (b.ms ?? 0);
}

function stepsOf({ until }: Span): number {
  return until === "end" ? Number.MAX_SAFE_INTEGER : (until ?? 0);
}

type LeaderCount = Runs["leaders"][number];

function mostRunsFirst(a: LeaderCount, b: LeaderCount): number {
  return b.runs - a.runs || (a.leader ?? Number.POSITIVE_INFINITY) - (b.leader ?? Number.POSITIVE_INFINITY);
}
