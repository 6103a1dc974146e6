/** Scenarios on both sides of each check. The other files of this folder test the wording of the errors. */
import { describe, expect, test } from "vitest";
import { checkShape } from "../../../../src/core/scenario/schema/validate-against-schema.ts";
import { switchProtocol } from "../../../../src/wiring/protocols/parse-scenario.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { faultsOf, formatSteps, load, problemsOf, read } from "../helpers.ts";

/** Each item holds the fields of one server. */
const servers = (...fields: string[]) =>
  `servers:\n${fields.map((own, at) => `- { sid: ${at + 1}, ${own} }\n`).join("")}`;
const three = "servers: 3\n";
const led = `${three}leader: 3\n`;

function testFaults(cases: readonly (readonly [text: string, ...faults: string[]])[]): void {
  sampleEach(cases.map(([text, ...faults]) => [text, faults] as const))(
    "%j has the errors %j",
    async (text, faults) => {
      expect(await faultsOf(() => read(text))).toEqual(faults);
    },
  );
}

describe("disks", () => {
  testFaults([
    [servers("history: [[1, 1], [2, 5]]")],
    [servers("history: [[0, 5]]"), "servers[0].history[0] noTransaction"],
    [servers("history: [[1, 5], [5, 6]]"), "servers[0].history[1] logDescends"],
    [servers("history: [[5, 4]]"), "servers[0].history[0] logDescends"],
    [servers('history: [[1, "1:4"]]'), "servers[0].history[0] rangeSpansEpochs"],
    [servers("history: [[1, 4]], log: [4]"), "servers[0].log logAndHistory"],
    [servers("history: [[1, 4]], zxid: 4")],
    [servers("history: [[1, 4]], zxid: 5"), "servers[0].zxid otherThanLog"],
    [servers('history: [[1, 4]], snapshot: "3:0", zxid: "3:0"')],
    [servers('history: [["3:1", "3:4"]], snapshot: "3:0", zxid: "3:4"')],
    [servers("history: [[1, 4]], snapshot: 5"), "servers[0].snapshot snapshotAhead"],
    [servers('log: ["2:1"], snapshot: "1:5"')],
    [servers('log: ["2:2"], snapshot: "1:5"'), "servers[0].snapshot snapshotGap"],
    [servers("log: [3, 4], snapshot: 2")],
    [servers("zxid: 4, snapshot: 4")],
  ]);

  const ranges = servers("history: [[2, 4], [7, 8]]");
  testFaults([
    ...[0, 2, 4, 7].map((zxid) => [`${ranges}committed: ${zxid}`] as const),
    ...[1, 5, 9].map((zxid) => [`${ranges}committed: ${zxid}`, "committed committedNowhere"] as const),
    [`${servers("log: [3, 4]")}committed: 2`],
    [`${servers("zxid: 8", "zxid: 8", "zxid: 7")}committed: 8\nleader: 1`],
    [`${servers("zxid: 8, group: 1, weight: 5", "zxid: 0, group: 1", "zxid: 0, group: 1")}committed: 8`],
    [`${servers("zxid: 7", "zxid: 7", "zxid: 8, members: [3]")}committed: 8`],
    [
      `${servers("zxid: 8, members: [1]", "zxid: 7", "zxid: 7")}committed: 8\nleader: 2\ndown: [1]`,
      "committed committedShort",
    ],
    ["servers: x\ncommitted: 8", "servers expected"],
  ]);
});

describe("leaders and servers that are down", () => {
  testFaults([
    [`${three}down: [1, 2, 3]`, "down allDown"],
    [`${led}down: [1, 2, 3]`],
    [`${servers("group: 1, weight: 0", "group: 1")}leader: 1`, "leader leaderWeightless"],
    [`${led}steps: [{ pause: [3] }]\nexpect: { leader: 3 }`],
    [`${led}steps: [{ fail: [3] }]\nexpect: { leader: 3 }`, "expect.leader leaderDown"],
    [`${three}steps: [{ start: [1, 2] }]\nexpect: { leader: 3 }`, "expect.leader leaderDown"],
    [`${three}expect: { leader: null }`],
    [`${led}steps: [{ fail: leader }, { fail: [9] }]`, "steps[1].fail noServer"],
    [`${three}steps: [{ start: [1], failed: [2] }, { restart: [2] }]`],
    [`${three}steps: [{ start: [1], failed: [1] }]`, "steps[0].failed[0] notFailedAtStart"],
    [`${three}steps: [{ start: [1] }, { start: [2], failed: [3] }]`, "steps[1].failed[0] notFailedAtStart"],
  ]);
});

describe("member lists", () => {
  testFaults([
    [`${three}members: [1, 2]`, "members notInOwnList"],
    [`${three}members: [1, 2]\ndown: [3]`],
    [`${three}members: [1, 2]\ndown: [3]\nleader: 1`],
    [`${servers("members: [1, 2]", "", "")}leader: 3`, "servers[0].members leaderUnlisted"],
    [`${servers("members: [1, 2]", "", "")}leader: 3\ndown: [1]`],
    [`${servers("members: [1, 2]", "", "")}leader: 3\nsteps: [{ start: [1] }]`],
    [`${servers("members: [1, 2]", "", "")}leader: 9`, "leader noServer"],
    [`${servers("members: [2]", "")}leader: 1`, "servers[0].members notInOwnList"],
    [servers("", "role: observer, members: [2]"), "servers[1].members onlyObservers"],
    [servers("", "role: observer, members: [1, 2]")],
    [servers("group: 1, members: [1, 2]", "role: observer"), "servers[0].members membersWithGroups"],
    [`${three}members: x`, "members expected"],
    [`${three}protocol: raft\nsteps: [{ start: [1], members: [1] }]`, "members notIn"],
  ]);

  test.each([
    [`${three}steps: [{ start: [1, 2], members: [2, 1] }, { start: [3] }]`, "1,2 1,2 1,2,3"],
    [`${three}steps: [{ start: [1] }, { fail: [1] }, { restart: [1], members: [1] }]`, "1,2,3 1,2,3 1,2,3"],
    [`${servers("members: [1, 3]", "", "")}leader: 3\ndown: [1]`, "1,3 1,2,3 1,2,3"],
    [
      `${servers("members: [1, 2]", "members: [2, 3]", "")}leader: 3\ndown: [1]\nsteps: [{ restart: [1] }]`,
      "1,2,3 2,3 1,2,3",
    ],
    [`${three}steps: [{ start: [1], members: [3, 2, 1] }]`, "  "],
  ])("in %j, the servers first run with the lists %j", async (text, lists) => {
    expect((await read(text)).servers.map(({ members }) => members).join(" ")).toBe(lists);
  });

  test.each([
    ["--start 1 --members 1,2,3 --start 2", "start 1; start 2"],
    [
      "--start 1 --members 2,1 --start 2 --fail 2 --restart 2",
      "start 1; start 2 members 1,2; fail 2; restart 2 members 1,2",
    ],
    ["--start 1 --members 1,2 --then --start 2", "start 1; start 2 members 1,2"],
  ])("%s has the steps %j", async (flags, steps) => {
    expect(formatSteps((await load(three, flags)).cluster)).toBe(steps);
  });
});

describe("steps, network and timing", () => {
  testFaults([
    [`${led}steps: [{ write: { n: 1, via: 1 } }]`],
    [`${led}steps: [{ write: { n: 1, via: 9 } }]`, "steps[0].write.via noServer"],
    [`${led}protocol: raft\nsteps: [{ write: { n: 1, via: 1 } }]`, "steps[0].write.via notIn"],
    [`${three}protocol: raft\nsteps: [{ write: 1 }, { write: { n: 1, via: 1 } }]`, "steps[1].write.via notIn"],
    [`${led}steps: [{ fail: [1], at: acknowledged }]`],
    [`${led}steps: [{ fail: [1, 2], at: acknowledged }]`, "steps[0].at momentOfMany"],
    [`${led}steps: [{ fail: leader, at: acknowledged }]`, "steps[0].at momentOfLeader"],
    [`${led}steps: [" fail 1-5000"]`, "steps[0] tooManyItems"],
    [`${led}steps: [{ fail: 1@2 }]`, "steps[0].fail failureInRound"],
    [`${led}steps: [{ fail: [{ node: 1, round: 2 }] }]`, "steps[0].fail[0] failureInRound"],
    [`${led}steps: [{ pause: [{ node: 1, round: 2 }] }]`, "steps[0].pause[0] expected"],
    [`${led}steps: [{ fail: [1], round: 2 }]`, "steps[0] failureInRound"],
    [`${led}steps: [{ write: { n: 1, round: 2 } }]`, "steps[0].write unknownOf"],
    [`${led}steps: [{ partition: [[all], [1]] }]`, "steps[0].partition[0][0] expected"],
    [`${led}steps: [{ start: "1,2" }]`, "steps[0].start startUnclear"],
    [`${led}steps: [{ start: x }]`, "steps[0].start expected"],
    [`${led}steps: [{ for: 5, members: [1] }]`, "steps[0] noAction"],
    [`${led}steps: [{ command: {} }]`, "steps[0].command expected"],
    [`${led}steps: [{ command: { a: 1, b: 2 } }]`, "steps[0].command severalActions"],
    [`${led}steps: [{ cut: [{ between: [1, 2, 3] }] }]`, "steps[0].cut[0].between expected"],
    ["servers: x\nsteps: [{ cut: [{ from: 1 }] }]\nnetwork: { cut: [{ from: 1 }] }", "servers expected"],
    [`${three}network: { latency: [5, 5] }`],
    [`${three}network: { slow: [{ from: 1, loss: 0 }, { to: 1, latency: 0 }] }`],
    [`${three}timing: { minNotificationInterval: 60000 }`],
    [`${three}timing: { minNotificationInterval: 60001 }`, "timing.minNotificationInterval intervalsReversed"],
    [`${three}timing: { maxNotificationInterval: 199 }`, "timing.maxNotificationInterval intervalsReversed"],
    [`${three}command: 1`, "unknownField"],
    [`${three}leader: fail 1-5000`, "leader expected"],
    [`${three}timing: { loss: 1 }`, "timing unknownOf"],
    [`${three}protocol: raft\npreset: etcd`],
    [`${three}protocol: zookeeper\npreset: etcd`, "protocol expected"],
  ]);

  test("only a server that Kafka shuts down while it runs can restart", async () => {
    const kafka = `${three}protocol: kafka-controller\n`;
    const shutDown = "{ command: { shut-down: [1] } }";
    expect(await faultsOf(() => read(`${kafka}steps: [${shutDown}, { restart: [1] }]`))).toEqual([]);
    expect(await faultsOf(() => read(`${kafka}steps: [{ start: [2] }, ${shutDown}, { restart: [1] }]`))).toEqual([
      "steps[2].restart[0] startInstead",
    ]);
  });
});

test("only a start that gives a member list has the field `members`", async () => {
  const { steps } = await read("servers: 3\nsteps: [{ start: [1, 2], members: [1, 2] }, { start: [3] }]");
  expect(steps.map(({ action }) => "members" in action)).toEqual([true, false]);
});

describe("next to another error, a step is blamed only if the user wrote it", () => {
  testFaults([
    [`${servers("state: down")}epoch: x`, "epoch expected"],
    [
      `${servers("state: up", "state: down")}epoch: x\nsteps: [{ fail: [9] }]`,
      "epoch expected",
      "steps[0].fail[0] noServer",
    ],
  ]);
});

test.each([
  [100, []],
  [102, ["and 2 more problems"]],
])("of %i errors, the first 100 are listed, and then %j", async (count, rest) => {
  const steps = Array.from({ length: count }, () => ({ fail: [9] }));
  const problems = await problemsOf(JSON.stringify({ servers: 3, steps }), "f.json");
  expect(problems.filter((line) => line.includes("no server 9"))).toHaveLength(100);
  expect(problems.slice(100)).toEqual(rest);
});

test.each([
  [["apples", "pears", "plums"], false],
  [["apples", "pears", "plums", "quinces"], true],
])("an object with only the unknown fields %j is no scenario, and has more than are shown: %s", (names, hasMore) => {
  const { findings } = checkShape(Object.fromEntries(names.map((name) => [name, 1])), {});
  const found = ["objectWith", ['"apples"', '"pears"', '"plums"'], hasMore];
  expect(findings).toEqual([{ path: [], fault: ["expected", ["clusterDescription"], found] }]);
});

test("a server that starts later has not been through the leader's election", async () => {
  const cluster = await read(
    `${servers('zxid: "1:1"', 'zxid: "1:1"', 'zxid: "2:1"')}leader: 3\nsteps: [{ start: [1] }]`,
  );
  expect(cluster.servers.map(({ epoch, electionEpoch }) => `${epoch} ${electionEpoch}`)).toEqual(["1 0", "2 1", "2 1"]);
});

test("the default release and an empty title are left out", async () => {
  expect(await read(`${three}release: 3.8.0\ntitle: ""`)).toStrictEqual(await read(three));
});

test.each([
  ["", "zookeeper", { source: "here" }],
  ["", "etcd", { protocol: "raft", preset: "etcd" }],
  ["protocol: etcd", "etcd", { protocol: "raft", preset: "etcd", source: "here" }],
  ["protocol: etcd", "raft", { protocol: "raft" }],
])("switching %j to %s gives %j", async (fields, name, expected) => {
  const { protocol, preset, source } = switchProtocol(await read(`${three}source: here\n${fields}`), name);
  expect({ protocol, preset, source }).toEqual(expected);
});
