/** Tests Kafka's invariants under random crashes, pauses, cut links and network partitions. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Action, Step } from "../../../src/core/scenario/model/cluster.ts";
import type { KafkaTrace } from "../../../src/other-systems/kafka-controller/facts.ts";
import { property } from "../../support/property-runs.ts";
import { sampleRuns, slowTest } from "../../support/tiers.ts";
import { findViolations } from "./invariants.ts";
import { clusterOf, presenter, scenarioStep, traceOf } from "./run.ts";

const sids = [1, 2, 3, 4];

interface RandomStep {
  readonly kind:
    | "fail"
    | "restart"
    | "pause"
    | "resume"
    | "partition"
    | "cut"
    | "heal"
    | "write"
    | "reach"
    | "wait"
    | "command";
  readonly sid: number;
  readonly forMs: number | undefined;
}

const randomStep = fc.record({
  kind: fc.constantFrom<RandomStep["kind"]>(
    ...(["fail", "fail", "restart", "restart", "pause", "resume", "partition", "cut", "heal"] as const),
    ...(["write", "write", "reach", "wait", "command"] as const),
  ),
  sid: fc.constantFrom(...sids),
  forMs: fc.constantFrom(undefined, undefined, 0, 1, 2, 3, 5, 8, 700, 6002, 6005, 6009),
});

/** Converts random draws to scenario steps, skipping impossible ones, such as failing a broker that is already down. */
function stepsOf(draws: readonly RandomStep[]): Step[] {
  const down = new Set<number>();
  const paused = new Set<number>();
  return draws.flatMap(({ kind, sid, forMs }): Step[] => {
    const one = (action: Action) => [scenarioStep(action, forMs)];
    if (kind === "fail" && !down.has(sid)) {
      down.add(sid);
      paused.delete(sid);
      return one({ kind, sids: [sid] });
    }
    if (kind === "restart" && down.delete(sid)) return one({ kind, sids: [sid] });
    if (kind === "pause" && !down.has(sid) && !paused.has(sid)) {
      paused.add(sid);
      return one({ kind, sids: [sid] });
    }
    if (kind === "resume" && paused.delete(sid)) return one({ kind, sids: [sid] });
    if (kind === "partition") return one({ kind, groups: [[sid], sids.filter((other) => other !== sid)] });
    if (kind === "cut") return one({ kind, links: [{ from: (sid % sids.length) + 1, to: sid }] });
    if (kind === "heal") return one({ kind });
    if (kind === "write") return one({ kind, count: sid });
    if (kind === "reach") return one({ kind: "write", count: 1, reach: [sid] });
    if (kind === "wait") return one({ kind, ms: 300 * sid });
    if (kind === "command") {
      return one(
        sid === 1
          ? { kind, name: "reassign", argument: { "topic-0": [3, 4] } }
          : { kind, name: "preferred-election", argument: true },
      );
    }
    return [];
  });
}

const randomScenario = fc.record({
  steps: fc.array(randomStep, { minLength: 1, maxLength: 9 }).map(stepsOf),
  leader: fc.constantFrom(null, 1, 2, 4),
  counts: fc.tuple(...sids.map(() => fc.constantFrom(4, 4, 4, 3))),
  seed: fc.nat(1000),
  latency: fc.constantFrom({ min: 1, max: 1 }, { min: 1, max: 12 }, { min: 0, max: 700 }),
  uncleanElection: fc.boolean(),
});

slowTest(
  "epochs increase, fenced controllers change nothing, leaders are in sync, and no committed record is lost",
  property,
  async () => {
    await fc.assert(
      fc.property(randomScenario, ({ steps, leader, counts, seed, latency, uncleanElection }) => {
        const begun = leader === null ? [scenarioStep({ kind: "start", sids }), ...steps] : steps;
        const cluster = clusterOf(counts, begun, leader, seed, latency);
        const trace = traceOf(cluster, { partitions: 3, uncleanElection });
        expect(findViolations(trace, uncleanElection)).toEqual([]);
        // Check that the explanation of any run can be formatted in every language.
        for (const language of ["en", "zh-CN", "zh-TW"] as const) {
          const messages = presenter.messages(language) as Record<string, (fact: unknown) => string>;
          const reported = presenter.explain(trace);
          const facts = [reported.answer.fact, ...reported.parts.flatMap((part) => part.told.map(({ fact }) => fact))];
          for (const fact of facts) expect(messages[fact.kind]?.(fact)).not.toMatch(/undefined|NaN|\[object|Infinity/);
        }
      }),
      sampleRuns(200),
    );
  },
);

describe("the invariant checker", () => {
  const steps = [scenarioStep({ kind: "write", count: 2 }), scenarioStep({ kind: "fail", sids: [1] })];
  const trace = traceOf(clusterOf([4, 4, 4, 4], steps), { partitions: 3 });
  const mutated = (type: string, change: (event: Record<string, unknown>) => object): KafkaTrace => {
    let done = false;
    const events = trace.events.map((event) => {
      if (done || event.type !== type) return event;
      const changed = change(event as unknown as Record<string, unknown>);
      done = Object.keys(changed).length > 0;
      return { ...event, ...changed };
    });
    return { ...trace, events: events as KafkaTrace["events"] };
  };

  test("accepts an unmodified trace", () => expect(findViolations(trace, false)).toEqual([]));
  test.each<[string, string, (event: Record<string, unknown>) => object]>([
    ["a leader that is not in sync", "partition", (event) => (event["leader"] === null ? {} : { leader: 9 })],
    ["a leader epoch that does not increase", "partition", () => ({ epoch: 0 })],
    ["a partition change by a stale controller", "partition", () => ({ controllerEpoch: 1 })],
    [
      "a controller epoch that does not increase",
      "controller",
      (event) => (event["change"] === "elected" ? { epoch: 0 } : {}),
    ],
    ["the loss of a committed record", "leads", () => ({ end: 1 })],
    ["a refused RPC whose epoch is not stale", "accepted", (event) => ({ type: "fenced", current: event["epoch"] })],
  ])("detects %s", (_, type, change) => {
    expect(findViolations(mutated(type, change), false)).not.toEqual([]);
  });

  test("detects an accepted RPC from a stale controller epoch", () => {
    const last = trace.events.findLast(({ type }) => type === "accepted");
    const events = [...trace.events, { ...last, epoch: 1 }] as KafkaTrace["events"];
    expect(findViolations({ ...trace, events }, false)).not.toEqual([]);
  });
});
