/** Tests how Kafka brokers start and shut down, rule by rule, against Kafka's source code. */
import { expect, test } from "vitest";
import { clusterOf, presenter, scenarioStep, traceOf } from "./run.ts";

const three = [8, 8, 8];
const partitions = [{ name: "orders-0", replicas: [3, 1, 2] }];
const fails = (sid: number, forMs?: number) => scenarioStep({ kind: "fail", sids: [sid] }, forMs);
const restarts = (sid: number) => scenarioStep({ kind: "restart", sids: [sid] });
const shutsDown = (sid: number, forMs?: number) =>
  scenarioStep({ kind: "command", name: "shut-down", argument: [sid] }, forMs);
const factsOfStep = (trace: ReturnType<typeof traceOf>, step = 0) =>
  presenter.explain(trace).parts[step]?.told.map(({ fact }) => fact) ?? [];
/** Returns how many ms into a scenario step a broker closed its session, or NaN if none did. */
const closedAfter = (trace: ReturnType<typeof traceOf>, step = 0) =>
  factsOfStep(trace, step).flatMap((fact) => (fact.kind === "ended" && fact.how === "closed" ? [fact.ms] : []))[0] ??
  Number.NaN;
const statesOf = (trace: ReturnType<typeof traceOf>) => trace.result?.servers.map(({ state }) => state);

/**
 * See ZkUtils.registerBrokerInZk (Kafka 0.9 to 1.0), KafkaZkClient.CheckedEphemeral.getAfterNodeExists (1.1 to 3.9) and
 * KafkaServer.startup.
 */
test("a broker that restarts before its previous session expires cannot register, and exits", () => {
  const steps = [fails(3, 1000), restarts(3)];
  const trace = traceOf(clusterOf(three, steps), { partitions });
  expect(statesOf(trace)).toEqual(["LEADING", "FOLLOWING", "DOWN"]);
  expect(trace.result).toMatchObject({ partitions: [{ leader: 1, isr: [1, 2] }] });
  expect(factsOfStep(trace, 1)).toContainEqual({ kind: "not-started", sid: 3 });
  // The restarted broker also had a new session, but that owned no znodes, so its end is not reported.
  expect(factsOfStep(trace, 1).filter(({ kind }) => kind === "ended")).toEqual([
    expect.objectContaining({ sid: 3, how: "expired" }),
  ]);
});

test("a broker that starts again after its previous session has expired registers normally", () => {
  const steps = [fails(3, 1000), restarts(3), fails(3), restarts(3)];
  const trace = traceOf(clusterOf(three, steps), { partitions });
  expect(statesOf(trace)).toEqual(["LEADING", "FOLLOWING", "FOLLOWING"]);
  expect(trace.result).toMatchObject({ partitions: [{ leader: 1, isr: [1, 2, 3] }] });
});

/**
 * See KafkaServer.doControlledShutdown, with the defaults controlled.shutdown.max.retries=3 and
 * controlled.shutdown.retry.backoff.ms=5000.
 */
test("a broker that shuts down asks three times, 5000 ms apart, for its leaderships to be moved", () => {
  const late = [{ name: "orders-0", replicas: [1, 3], isr: [1] }];
  // Broker 3 has caught up by the time of the second request, so it can take over.
  const saved = traceOf(clusterOf([8, 8, 5], [shutsDown(1)], 2), { partitions: late });
  expect(saved.result).toMatchObject({ partitions: [{ leader: 3 }] });
  expect(factsOfStep(saved)).toContainEqual({ kind: "left", sid: 1, remaining: 0 });
  expect(Math.floor(closedAfter(saved) / 5000)).toBe(1);
  const alone = traceOf(clusterOf([8, 8, 5], [fails(3), shutsDown(1)], 2), { partitions: late });
  expect(alone.result).toMatchObject({ partitions: [{ leader: null }] });
  expect(factsOfStep(alone, 1)).toContainEqual({ kind: "left", sid: 1, remaining: 1 });
  expect(Math.floor(closedAfter(alone, 1) / 5000)).toBe(3);
});

/** KafkaController.doControlledShutdown considers only partitions with more than one replica (`size > 1`). */
test("a broker that shuts down does not wait for a partition that has no other replica", () => {
  const trace = traceOf(clusterOf(three, [shutsDown(1)], 2), { partitions: [{ name: "solo-0", replicas: [1] }] });
  expect(factsOfStep(trace)).toContainEqual({ kind: "left", sid: 1, remaining: 0 });
  expect(closedAfter(trace)).toBeLessThan(100);
});

/**
 * In KafkaController.doControlledShutdown, partitionsLedByBroker get an election and LeaderAndIsr, and
 * partitionsFollowedByBroker get StopReplica.
 */
test("a broker that shuts down gets LeaderAndIsr for partitions that it led, and StopReplica for those that it followed", () => {
  const both = [...partitions, { name: "orders-1", replicas: [1, 2] }];
  const { events } = traceOf(clusterOf(three, [shutsDown(1)], 2), { partitions: both });
  const rpcs = events.flatMap((event) => {
    if (event.type !== "message" || event.to !== 1) return [];
    const { partitions: of } = (event.content ?? {}) as { partitions?: (string | { partition: string })[] };
    return [[event.kind, (of ?? []).map((each) => (typeof each === "string" ? each : each.partition))]];
  });
  expect(rpcs).toContainEqual(["StopReplica", ["orders-0"]]);
  expect(rpcs).toContainEqual(["LeaderAndIsr", ["orders-1"]]);
});
