/** Generates clusters with a random history, and scenario steps that interrupt whatever is in progress. */
import * as fc from "fast-check";
import {
  type Action,
  type Cluster,
  type CrashPoint,
  crashPoints,
  type Network,
  type Release,
  releases,
  type Step,
  type Timing,
} from "../../../../src/core/scenario/model/cluster.ts";
import { defaultTiming } from "../../../../src/core/scenario/model/defaults.ts";
import type { Condition } from "../../scenario/arbitrary.ts";
import { type GeneratedHistory, maxSids, past } from "./arbitrary-history.ts";

const latency = fc.oneof(
  { weight: 4, arbitrary: fc.constant({ min: 1, max: 1 }) },
  { weight: 1, arbitrary: fc.constantFrom(0, 7, 40).map((ms) => ({ min: ms, max: ms })) },
  { weight: 2, arbitrary: fc.tuple(fc.nat(3), fc.nat(30)).map(([min, more]) => ({ min, max: min + more })) },
  { weight: 1, arbitrary: fc.constant({ min: 1, max: 150 }) },
);

const network: fc.Arbitrary<Network> = fc.record({
  latency,
  loss: fc.constantFrom(0, 0, 0, 0.1, 0.3),
  seed: fc.nat(1000),
});

const timing: fc.Arbitrary<Timing> = fc.record({
  tickTime: fc.constantFrom(50, 200),
  initLimit: fc.constantFrom(4, 10),
  syncLimit: fc.constantFrom(2, 5),
  finalizeWait: fc.constantFrom(200, 200, 50),
  minNotificationInterval: fc.constantFrom(200, 50),
  maxNotificationInterval: fc.constant(60_000),
});

/**
 * Generates time limits for scenario steps. Many are near 202 ms, when an election decides, so that they interrupt the
 * few messages that follow.
 */
const forMs = fc.oneof(
  { weight: 4, arbitrary: fc.constant(undefined) },
  { weight: 3, arbitrary: fc.integer({ min: 200, max: 212 }) },
  { weight: 3, arbitrary: fc.nat(12) },
  { weight: 2, arbitrary: fc.nat(400) },
  { weight: 1, arbitrary: fc.constantFrom(1000, 3000) },
);

const kinds = ["fail", "restart", "pause", "resume", "partition", "heal", "write", "write", "wait", "depose"] as const;
const stepRequest = fc.record({
  kind: fc.constantFrom(...kinds),
  picks: fc.array(fc.boolean(), { minLength: maxSids, maxLength: maxSids }),
  few: fc.nat(maxSids),
  count: fc.integer({ min: 1, max: 6 }),
  reaches: fc.boolean(),
  at: fc.constantFrom(undefined, ...crashPoints),
  forMs,
});
type StepRequest = typeof stepRequest extends fc.Arbitrary<infer T> ? T : never;

const changes = {
  fail: { from: ["up", "paused"], to: "down" },
  restart: { from: ["down"], to: "up" },
  pause: { from: ["up"], to: "paused" },
  resume: { from: ["paused"], to: "up" },
} as const;

/** For each release, the points at which a crash loses committed transactions or keeps the server from starting. */
const unsafeCrashPoints: Readonly<Record<Release, readonly CrashPoint[]>> = {
  "3.8.0": ["epoch-written", "acknowledged"],
  "3.8.5": ["transactions-written"],
  "3.9.3": ["transactions-written"],
};

export interface ZabRun {
  readonly cluster: Cluster;
  /** The transactions that are committed before the first scenario step. */
  readonly committed: readonly bigint[];
  readonly conditions: ReadonlyMap<number, Condition>;
}

export const zabRun: fc.Arbitrary<ZabRun> = fc
  .record({
    past,
    release: fc.constantFrom(...releases),
    commitLogCount: fc.constantFrom(500, 500, 0, 1, 2, 5),
    tell: fc.boolean(),
    late: fc.array(fc.boolean(), { minLength: maxSids, maxLength: maxSids }),
    someLate: fc.boolean(),
    begin: forMs,
    wishes: fc.array(stepRequest, { minLength: 3, maxLength: 14, size: "max" }),
    network,
    timing: fc.oneof(fc.constant(defaultTiming), timing),
  })
  .map(({ past, late, someLate, begin, wishes, tell, ...rest }): ZabRun => {
    const unsafe = unsafeCrashPoints[rest.release];
    const { servers, committed, inOffice } = past;
    const last = committed.at(-1);
    const conditions = new Map<number, Condition>(servers.map(({ sid }) => [sid, "up"]));
    const steps = inOffice === null ? buildStartSteps(past, someLate ? late : [], begin) : [];
    for (const one of wishes) {
      const { kind, at } = one;
      const mayFail = at && !unsafe.includes(at) ? one : { ...one, at: undefined };
      steps.push(...(kind === "depose" ? depose(one, conditions) : stepOf(kind, mayFail, conditions)));
    }
    const cluster: Cluster = {
      ...rest,
      ...{ servers, leader: inOffice, until: "established", steps },
      timing: fitTimingToNetwork(rest.network, rest.timing),
      ...(tell && last !== undefined && { committed: last }),
    };
    return { cluster, committed, conditions };
  })
  .filter(({ cluster }) => cluster.steps.length > 0);

/**
 * Adjusts the timing settings to the network. If a message takes about as long as the timeout for it, the cluster never
 * becomes stable.
 */
function fitTimingToNetwork({ latency, loss }: Network, timing: Timing): Timing {
  if (latency.max > 40) return defaultTiming;
  return loss > 0 ? { ...timing, tickTime: Math.max(timing.tickTime, 200) } : timing;
}

/** Returns scenario steps that start all servers at once, or in two groups if some are marked as `late`. */
function buildStartSteps({ servers }: GeneratedHistory, late: readonly boolean[], forMs: number | undefined): Step[] {
  const groups = [servers.filter((_, index) => !late[index]), servers.filter((_, index) => late[index])];
  return groups
    .map((group) => group.map(({ sid }) => sid))
    .filter((sids) => sids.length > 0)
    .map((sids) => ({ action: { kind: "start", sids }, ...(forMs !== undefined && { forMs }) }));
}

/**
 * Returns scenario steps in which the last running server, which probably leads, fails with writes that few others
 * have. It returns after the others may have written more.
 */
function depose(
  { picks: [some, more], few, count, forMs, ...wish }: StepRequest,
  conditions: Map<number, Condition>,
): Step[] {
  const last = [...conditions].findLast(([, condition]) => condition === "up")?.[0];
  if (last === undefined) return [];
  const limit = forMs !== undefined && { forMs };
  return [
    { action: { kind: "write", count, reach: some ? [few + 1].filter((sid) => conditions.has(sid)) : [] } },
    { action: { kind: "fail", sids: [last] }, ...limit },
    ...(more ? [{ action: { kind: "write", count: few + 1 } } as const] : []),
    { action: { kind: "restart", sids: [last] }, ...(wish.reaches && limit) },
  ];
}

type Plain = Exclude<StepRequest["kind"], "depose">;

function stepOf(kind: Plain, wish: StepRequest, conditions: Map<number, Condition>): Step[] {
  const action = actionOf(kind, wish, conditions);
  return action ? [{ action, ...(wish.forMs !== undefined && { forMs: wish.forMs }) }] : [];
}

function actionOf(
  kind: Plain,
  { picks, few, count, reaches, at }: StepRequest,
  conditions: Map<number, Condition>,
): Action | undefined {
  const all = [...conditions.keys()];
  const picked = all.filter((_, index) => picks[index]);
  switch (kind) {
    case "partition": {
      const rest = all.filter((sid) => !picked.includes(sid));
      return { kind, groups: [picked, rest].filter((group) => group.length > 0) };
    }
    case "heal":
      return { kind };
    case "write":
      return { kind, count, ...(reaches && { reach: picked }) };
    case "wait":
      return { kind, ms: count * 40 };
    default: {
      const { from, to } = changes[kind];
      const fit = all.filter((sid) => (from as readonly Condition[]).includes(conditions.get(sid) ?? "up"));
      // Usually pick a single server, because failing all at once would never test how the others react.
      const sids =
        few > 2 ? fit.slice(few % Math.max(1, fit.length)).slice(0, 1) : fit.filter((sid) => picked.includes(sid));
      for (const sid of sids) conditions.set(sid, to);
      if (sids.length === 0) return undefined;
      return kind === "fail" && at && sids.length === 1 ? { kind, sids, at } : { kind, sids };
    }
  }
}
