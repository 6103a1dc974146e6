/** Tests that the texts about Kafka claim no more than is true. */
import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sample, sampleEach } from "../../support/tiers.ts";

const threeBrokers = "--protocol kafka --servers 3 --leader 1";

async function print(command: string, scenario?: object): Promise<string> {
  const files = { "kafka.json": JSON.stringify({ protocol: "kafka", ...scenario }) };
  const { out } = await run(command.split(" "), { files });
  return out.replaceAll(/\s+/g, " ");
}

/** Each broker leads one partition. The seeds vary whose session expires first. */
const failures = [1, 2, 3, 4].flatMap((seed) =>
  ["fail", "pause"].flatMap((kind) => ["12", "23", "134"].map((sids) => ({ seed, kind, sids }))),
);

test.each(sample(failures))(
  "no stopped broker is said to be live or to take over: %j",
  async ({ seed, kind, sids }) => {
    const steps = [{ [kind]: [...sids].map(Number) }];
    const scenario = { servers: 4, leader: 1, "kafka-controller": { partitions: 4 }, network: { seed }, steps };
    for (const command of ["simulate", "explain", "explain --full"]) {
      const text = await print(`${command} kafka.json`, scenario);
      expect(text).toContain("topic-1");
      expect(text).not.toMatch(new RegExp(`S[${sids}] (replaces|still leads|is the first (live|[^.]* is live))`));
      expect(text).not.toContain("leader is live");
    }
  },
);

sampleEach([
  ["simulate", "picks S2 as leader, but S2 is not running"],
  ["explain --lang zh", "S2 已不在运行"],
  ["explain --full", "seems live"],
  ["simulate --messages", "seems live"],
])("%s tells a failed new leader from a running one", async (command, doubt) => {
  const squeeze = (text: string) => text.replaceAll(/[ │]/g, "");
  expect(squeeze(await print(`${command} ${threeBrokers} --fail 1,2`))).toContain(squeeze(doubt));
  expect(squeeze(await print(`${command} ${threeBrokers} --fail 1`))).not.toContain(squeeze(doubt));
});

sampleEach([
  ["simulate", /fail nobody/],
  ["simulate --set kafka-controller.partitions=6", /fail 0 0 0/],
  ["simulate --messages", /S1 → none .*Offline partitions: topic-0/],
  ["explain", /partition has no leader/],
  ["explain --json", /"offline": ?1/],
])("%s shows no partition leader while no broker is up", async (command, noLeader) => {
  expect(await print(`${command} ${threeBrokers} --fail all`)).toMatch(noLeader);
  expect(await print(`${command} ${threeBrokers} --fail 1,2`)).not.toMatch(noLeader);
});

test("a paused broker leads no partition", async () => {
  expect(await print(`explain ${threeBrokers} --pause all`)).toContain("partition has no leader");
});

test("--messages still lists a partition as offline while its failed leader is not replaced", async () => {
  const steps = [{ fail: [1], for: 100 }, { fail: [2], for: 100 }, { wait: 100 }];
  const scenario = { servers: 3, leader: 1, "kafka-controller": { partitions: 3 }, steps };
  const text = await print("simulate kafka.json --messages --step 2", scenario);
  expect(text).toContain("Offline partitions: topic-0, topic-1.");
  expect(text).not.toContain("S1 → none");
});

/** S3 fails 10 s after S2, so it still has its session when that of S2 expires. */
test.each([
  ["picks S3 as leader", { replicas: [2, 3] }],
  ["keeps S3 as leader", { replicas: [3, 2] }],
  ["picks S3 as leader in an unclean election", { replicas: [2, 3], isr: [2] }],
])("explain says that the controller %s, although S3 has failed", async (choice, partition) => {
  const options = { partitions: [{ name: "orders-0", ...partition }], uncleanElection: true };
  const steps = [{ fail: [2], for: 10_000 }, { fail: [3] }];
  const scenario = { servers: 3, leader: 1, "kafka-controller": options, steps };
  expect(await print("explain kafka.json", scenario)).toContain(`${choice}, but S3 is not running`);
});

test("a running leader keeps its partition while there is no controller", async () => {
  const scenario = {
    servers: 3,
    leader: 1,
    "kafka-controller": { partitions: 3 },
    steps: [{ fail: [1], for: 100 }, { wait: 100 }],
  };
  expect(await print("simulate kafka.json --step 1", scenario)).toMatch(/S1 fails nobody.* S2 .*S3/);
});

test("a broker is in sync only in the partitions that the sentence names", async () => {
  const partitions = [
    { name: "orders-0", replicas: [1, 2] },
    { name: "orders-1", replicas: [1, 2, 3] },
  ];
  const steps = [{ fail: [1] }, { write: 2 }, { fail: [2] }, { restart: [1] }];
  const scenario = { servers: 3, leader: 3, "kafka-controller": { partitions }, steps };
  expect(await print("explain kafka.json", scenario)).toContain("S1 is back. orders-1: S1 is in sync now.");
  expect(await print("explain kafka.json --lang zh", scenario)).toContain("orders-1：S1 进入 ISR");
});

test("a returning broker gets one sentence for all its partitions, but one per leader with --full", async () => {
  const steps = [{ fail: [1] }, { restart: [1] }];
  const scenario = { servers: 3, leader: 1, "kafka-controller": { partitions: 6 }, steps };
  expect(await print("explain kafka.json", scenario)).toMatch(/is back\. 6 partitions [^:]+: S1 is in sync now\./);
  const full = await print("explain kafka.json --full", scenario);
  for (const leader of ["S2", "S3"]) expect(full).toContain(`S1 has caught up with leader ${leader}`);
});

test.each([
  ["kafka", "控制器 S1 宕机"],
  ["raft", "Leader S1 宕机"],
])("the Chinese heading of %s has one space before the server", async (protocol, heading) => {
  const { out } = await run(`simulate --protocol ${protocol} --servers 3 --leader 1 --fail 1 --lang zh`.split(" "));
  expect(out).toContain(heading);
});

test("compare says that it leaves out the partitions, but only if it shows Kafka", async () => {
  expect(await print("compare kafka-offline-partition --protocols zookeeper,kafka")).toContain("only the controller");
  expect(await print("compare kafka-offline-partition --protocols zookeeper,curator")).not.toContain("controller");
});

test.each([
  ["simulate --protocol kafka", true],
  ["compare --protocols raft,kafka", true],
  ["simulate --protocol curator", false],
])("the note of %s --stop names shut-down: %s", async (command, isNamed) => {
  const { err } = await run(`${command} --servers 3 --leader 1 --stop 1`.split(" "));
  expect(err.includes("shut-down")).toBe(isNamed);
});

test("the example in the note on --stop has a new controller within a second", async () => {
  const { err } = await run(`simulate ${threeBrokers} --stop 1`.split(" "));
  const example = await run(err.match(/run: zk-elect (.+)/)?.[1]?.split(" ") ?? []);
  expect(example.out).toContain("shut-down: [1]");
  const { out } = await run(["simulate", "example.yaml"], { files: { "example.yaml": example.out } });
  expect(out).toMatch(/No controller for \d{1,3} ms/);
});
