import { expect, test } from "vitest";
import { LeadershipTimes } from "../../../src/other-systems/compare/leader-time.ts";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";
import { clusterOf, findEligibleBrokers, presenter, scenarioStep, traceOf } from "./run.ts";

const coldStartCluster = (...sids: number[]) => clusterOf([9, 9, 9], [scenarioStep({ kind: "start", sids })], null);
const controllerFailsCluster = clusterOf([9, 9, 9, 9, 9], [scenarioStep({ kind: "fail", sids: [1, 5] })]);

test("all brokers that could race while there was no controller are eligible, with or without a session", () => {
  expect(findEligibleBrokers(coldStartCluster(2, 3))).toEqual([[2, 3]]);
  expect(
    findEligibleBrokers(
      clusterOf([9, 9], [scenarioStep({ kind: "start", sids: [1] }), scenarioStep({ kind: "start", sids: [2] })], null),
    ),
  ).toEqual([[1]]);
  expect(findEligibleBrokers(controllerFailsCluster)).toEqual([[2, 3, 4]]);
});

test("after a cold start, the leader stored in ZooKeeper is not reported as having led in this run", () => {
  const trace = traceOf(coldStartCluster(1, 2));
  const facts = presenter.explain(trace).parts.flatMap(({ told }) => told.map(({ fact }) => fact));
  const texts = facts
    .filter(({ kind }) => kind === "changed")
    .map((fact) => presenter.messages("en")["changed"]?.(fact as never));
  expect(texts[0]).toContain("Before the scenario began, ZooKeeper already listed S");
  expect(texts.join()).not.toContain("remains the leader");
  const later = presenter
    .explain(traceOf(controllerFailsCluster))
    .parts.flatMap(({ told }) => told.map(({ fact }) => fact));
  expect(later.filter((fact) => fact.kind === "changed" && fact.fromBefore)).toEqual([]);
});

test("the summary counts the watches fired by deleting /controller, but not by creating it", () => {
  expect(presenter.summary(traceOf(controllerFailsCluster)).watches).toBe(3);
});

test("a write is open when its partition has no leader at the end, and lost when a replica without it leads", () => {
  const partitions = [{ name: "a", replicas: [1, 2] }];
  const steps = [scenarioStep({ kind: "write", count: 1, reach: [1] }), scenarioStep({ kind: "fail", sids: [1, 2] })];
  const fate = (more: ReturnType<typeof scenarioStep>[]) =>
    presenter.summary(traceOf(clusterOf([9, 9, 9], [...steps, ...more], 3), { partitions })).write;
  expect(fate([])).toBe("open");
  expect(fate([scenarioStep({ kind: "restart", sids: [2] })])).toBe("lost");
  expect(fate([scenarioStep({ kind: "restart", sids: [1] })])).toBe("open");
});

const explainSteps = (trace: ReturnType<typeof traceOf>) => {
  const messages = presenter.messages("en") as Record<string, (fact: never) => string>;
  return presenter.explain(trace).parts.map(({ told }) => told.map(({ fact }) => messages[fact.kind]?.(fact as never)));
};

test("two leaders of one partition have separate records, and a commit by one does not cover the other's", () => {
  const trace = traceOf(
    clusterOf(
      [9, 9, 9],
      [scenarioStep({ kind: "partition", groups: [[1], [2, 3]] }), scenarioStep({ kind: "write", count: 2 })],
      1,
    ),
  );
  expect(explainSteps(trace)[1]?.join(" ")).toContain(
    "4 records are appended to 1 partition. This partition has two leaders, and each leader appends its own records. Only 2 of the records are committed.",
  );
});

test("the loss of committed records is reported as such", () => {
  const partitions = [{ name: "a", replicas: [1, 2], isr: [1] }];
  const trace = traceOf(clusterOf([9, 5, 9], [scenarioStep({ kind: "fail", sids: [1] })], 3), {
    partitions,
    uncleanElection: true,
  });
  expect(presenter.summary(trace).write).toBe("committed-lost");
});

test("a partition without a leader is not described as keeping its leader", () => {
  const partitions = [{ name: "b", replicas: [2, 3], isr: [2] }];
  const steps = [
    scenarioStep({ kind: "fail", sids: [2] }),
    scenarioStep({ kind: "command", name: "preferred-election", argument: true }),
  ];
  const trace = traceOf(clusterOf([9, 9, 9], steps), { partitions });
  expect(explainSteps(trace)[1]?.[0]).toBe(
    "Partition b still has no leader: the preferred replica is not live (see Kafka's class PreferredReplicaPartitionLeaderSelector).",
  );
  // The scenario ends with a preferred leader election, so the explanation also says when Kafka runs one automatically.
  expect(explainSteps(trace)[1]?.slice(1)).toEqual([expect.stringContaining("auto.leader.rebalance.enable")]);
});

test("a broker can restart after a controlled shutdown", () => {
  const steps = [1, 2, 3].flatMap((sid) => [
    scenarioStep({ kind: "command", name: "shut-down", argument: [sid] }),
    scenarioStep({ kind: "restart", sids: [sid] }),
  ]);
  const trace = traceOf(clusterOf([9, 9, 9], steps));
  expect(trace.result?.servers.map(({ state }) => state).sort()).toEqual(["FOLLOWING", "FOLLOWING", "LEADING"]);
  expect(trace.result?.["partitions"]).toMatchObject([{ isr: [1, 2, 3] }]);
  expect(trace.events.filter((event) => event.type === "state" && event.reason === "crash")).toEqual([]);
});

test("a stale controller is reported, with how long it stays stale", () => {
  const steps = [scenarioStep({ kind: "partition", groups: [[1], [2, 3]] }), scenarioStep({ kind: "heal" })];
  const [first, second] = explainSteps(traceOf(clusterOf([9, 9, 9], steps)));
  expect(first).toContain(
    "S1 does not know that it has been replaced. It still considers itself the controller (epoch 1) until step 2.",
  );
  expect(second?.join()).not.toContain("does not know that it has been replaced");
});

test("a paused controller counts as stale from when it resumes until it learns of its successor", () => {
  const steps = [scenarioStep({ kind: "pause", sids: [1] }), scenarioStep({ kind: "resume", sids: [1] })];
  const [first, second] = explainSteps(traceOf(clusterOf([9, 9, 9], steps)));
  expect(first?.join()).toMatch(/There was no controller for \d+ ms\./);
  expect(first?.join()).not.toContain("still considers itself the controller");
  expect(second?.join()).toMatch(/S1 .* still considers itself the controller \(epoch 1\) for \d+ ms\./);
});

test("the time without a controller matches the figure in a comparison", () => {
  const trace = traceOf(controllerFailsCluster);
  const times = new LeadershipTimes(1);
  for (const event of trace.events) times.add(event);
  const { withoutLeaderMs } = times.finish(trace.result?.t ?? 0);
  expect(explainSteps(trace)[0]).toContain(`There was no controller for ${withoutLeaderMs} ms.`);
});

test("each batch of RPCs is reported when it is sent, with whether it was still in transit", () => {
  const partitions = [{ name: "a", replicas: [1, 2] }];
  const steps = [scenarioStep({ kind: "command", name: "reassign", argument: { a: [3] } })];
  const reported = explainSteps(traceOf(clusterOf([9, 9, 9], steps), { partitions }))[0]?.filter((text) =>
    text?.includes("RPC"),
  );
  expect(reported).toEqual([
    "Controller S1 sends requests (RPCs) with controller epoch 1. A LeaderAndIsr request tells S1, S2 and S3 which partitions to lead or follow. An UpdateMetadata request reports the state of the cluster to S1, S2 and S3.",
    "Controller S1 sends requests (RPCs) with controller epoch 1. A LeaderAndIsr request tells S3 which partitions to lead or follow. An UpdateMetadata request reports the state of the cluster to S1, S2 and S3. A StopReplica request tells S1 and S2 which partitions to stop replicating.",
  ]);
  const cut = [
    scenarioStep({ kind: "command", name: "reassign", argument: { a: [3] } }, 4),
    scenarioStep({ kind: "fail", sids: [1] }),
  ];
  expect(explainSteps(traceOf(clusterOf([9, 9, 9], cut), { partitions }))[0]?.join()).toContain(
    "The RPCs are still in transit when the step ends.",
  );
});

test("a broker that is down but has a session can be chosen as leader, and a reassignment to it does not finish", () => {
  const cluster = clusterOf([9, 9, 9], [scenarioStep({ kind: "fail", sids: [1, 2] })]);
  expect(explainSteps(traceOf(cluster))[0]?.join()).toContain(
    "In fact, S2 is not running. A broker counts as live until its session expires.",
  );
  const steps = [
    scenarioStep({ kind: "fail", sids: [3] }),
    scenarioStep({ kind: "command", name: "reassign", argument: { a: [3, 2] } }),
  ];
  const moved = explainSteps(traceOf(clusterOf([9, 9, 9], steps), { partitions: [{ name: "a", replicas: [1, 2] }] }));
  expect(moved[1]?.join()).toContain("S3 is not running: the reassignment cannot finish until it is back and in sync.");
});

test("a record that its leader commits in a later step is not reported as lost", () => {
  const steps = [
    scenarioStep({ kind: "pause", sids: [1] }, 1000),
    scenarioStep({ kind: "write", count: 1 }, 100),
    scenarioStep({ kind: "resume", sids: [1] }),
  ];
  expect(explainSteps(traceOf(clusterOf([9, 9, 9], steps, 3)))[1]?.join(" ")).toContain(
    "A later step commits the uncommitted record.",
  );
});

test("a write that no partition leader accepts is reported", () => {
  const steps = [scenarioStep({ kind: "fail", sids: [3] }, 2000), scenarioStep({ kind: "write", count: 1 })];
  expect(explainSteps(traceOf(clusterOf([9, 9, 9], steps, 3)))[1]?.join(" ")).toContain(
    "Client writes are not accepted",
  );
});

sampleEach([
  ["--fail 1 --restart 1", true],
  ["--pause 1 --resume 1 --fail 1 --restart 1", false],
])("a broker is said to be down during the election only if it was: %s", async (steps, wasDown) => {
  const { out } = await run(`explain --protocol kafka-controller --servers 3 --leader 1 ${steps}`.split(" "));
  expect(/S1 +down during the election/.test(out)).toBe(wasDown);
});

test("a partition whose name is a number is not labelled as a server", async () => {
  const scenario = {
    protocol: "kafka-controller",
    servers: 3,
    leader: 3,
    "kafka-controller": { partitions: [{ name: "7", replicas: [3, 1, 2] }] },
    steps: [{ fail: [3] }],
  };
  const { out } = await run(["explain", "k.json", "--full"], { files: { "k.json": JSON.stringify(scenario) } });
  expect(out).toMatch(/^ +7 +S3 was the leader/m);
});

test("a reassignment to a broker that never started is said to wait for it", async () => {
  const scenario = {
    protocol: "kafka-controller",
    servers: 4,
    "kafka-controller": { partitions: [{ name: "orders-0", replicas: [1, 2] }] },
    steps: [{ start: [1, 2, 3] }, { command: { reassign: { "orders-0": [3, 4] } } }],
  };
  const { out } = await run(["explain", "--full", "-"], { stdin: JSON.stringify(scenario) });
  expect(out.replace(/\s+/g, " ")).toContain("S4 is not running: the reassignment cannot finish");
});

test.each([
  { disk: "wiped", between: [{ wipe: [1] }], losesRecords: true },
  { disk: "kept", between: [], losesRecords: false },
])(
  "the only replica leads again, and lacks records only after a wipe: disk $disk",
  async ({ between, losesRecords }) => {
    const scenario = {
      protocol: "kafka-controller",
      servers: [1, 2, 3].map((sid) => ({ sid, zxid: 8 })),
      leader: 2,
      "kafka-controller": { partitions: [{ name: "o-0", replicas: [1] }] },
      steps: [{ fail: [1] }, ...between, { restart: [1] }],
    };
    const text = (await run(["explain"], { stdin: JSON.stringify(scenario) })).out.replace(/\s+/g, " ");
    expect(text).toContain("o-0: S1 becomes the leader.");
    expect(text.includes("S1 lacks 8 committed records")).toBe(losesRecords);
  },
);
