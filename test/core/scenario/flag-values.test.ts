/** The forms that a flag's value may take, and the way back from a cluster to flags. */
import { describe, expect, test } from "vitest";
import { type FlagValues, parseFlags, parseStepFlag } from "../../../src/core/scenario/flags/parse-flags.ts";
import { flagsFromCluster, flagsToArgv } from "../../../src/core/scenario/flags/to-flags.ts";
import { findEquivalentRelease } from "../../../src/core/scenario/model/cluster.ts";
import {
  applyProtocolOptions,
  findProtocolSettings,
  normalize,
  readDescription,
} from "../../../src/wiring/protocols/parse-scenario.ts";
import { planScenario } from "../../../src/wiring/protocols/plan-scenario.ts";
import { sampleEach } from "../../support/tiers.ts";
import { faultsOf, load, refusal, toFlags } from "./helpers.ts";

test.each<[string, FlagValues]>([
  ["--zxid 9 - 7", { zxid: [9, "-", 7] }],
  ["--zxid 1 - 8,7", { zxid: ["1:8", 7] }],
  ["--zxid 8 8 7", { zxid: [8, 8, 7] }],
  ["--zxid 1.8,9007199254740993", { zxid: ["1:8", 9007199254740993n] }],
  ["--epoch e1 e2", { epoch: [1, 2] }],
  ["--servers S1", { servers: [1] }],
  ["--down [ 1 - 3 ]", { down: [1, 2, 3] }],
  ["--down 1-2 4", { down: [1, 2, 4] }],
  ["--leader S3", { leader: 3 }],
  ["--loss 10%", { loss: 0.1 }],
  ["--latency 1 - 2s", { latency: [1, 2000] }],
])("%s is read as %o", (line, values) => {
  expect(parseFlags(toFlags(line))).toEqual(values);
});

test.each([
  ["partition", "S1 S2 | S3", [[[1, 2], [3]]]],
  ["restart", "the old leader", [["leader"]]],
  ["fail", "the old leader", undefined],
  ["fail", "2,follower", [[2, "follower"]]],
  ["fail", "2 follower", undefined],
  ["fail", "2 leader", [[2, "leader"]]],
  ["start", "1-3", undefined],
  ["heal", "", [true]],
  ["write", "2", [2]],
] as const)("--%s %j has the arguments %j", (flag, text, stepArguments) => {
  expect(parseStepFlag(flag, text)).toEqual(stepArguments);
});

test.each([
  ["--down 1-2000", undefined],
  ["--down 1-2001", "tooManyItems"],
  [`--down ${Array(10).fill("1-2000")}`, undefined],
  [`--down ${Array(11).fill("1-2000")}`, "tooManyItems"],
  ["--down 2-2", "expected"],
  ["--down 3-1", "expected"],
  ["--start 1-5000", "expected"],
  ["--epoch 1-5000", "expected"],
  ["--seed S3", "expected"],
  ["--write S3", "expected"],
  ["--servers S3", "expected"],
  ["--fail 5@2", "failureInRound"],
  ["--stop 5@2", "failureInRound"],
  ["--pause 5@2", "expected"],
  ["--fail 5@", "expected"],
  ["--fail followers", "roleAsServer"],
  ["--stop observers", "roleAsServer"],
  ["--fail looking", "roleAsServer"],
  ["--leader leader", "expected"],
])("%s has the error %s", async (line, code) => {
  expect((await refusal(() => parseFlags(toFlags(line))))?.faults[0]?.fault[0]).toBe(code);
});

test.each([
  ["--partition all", ["roleAsServer", '"all"', "--partition follower,follower", false]],
  ["--servers 3 --fail observers", ["roleAsServer", '"observers"', "--fail follower,follower", true]],
  ["--servers 3 --zxid 8,7 --fail 2", ["zxidsOfRunning", 2, 3, "8,-,7"]],
  ["--servers 4 --zxid 8,7 --down 1,3 --write 2", ["zxidsOfRunning", 2, 4, "-,8,-,7"]],
  ["--servers 3 --zxid 8,(1,7) --fail 2", ["tooFewZxids", 2, 3, expect.anything()]],
  ["--servers 3 --zxid 8,7 --pause 2", ["tooFewZxids", 2, 3, expect.anything()]],
  ["--servers 2 --zxid 8,7,7", ["valueCount", 3, 2, expect.anything()]],
  [
    "--servers 3 --leader 3 --restart 1,2",
    ["failFirst", [1, 2], "--fail 1,2 --restart 1,2", "--restart 1 --restart 2"],
  ],
  ["--servers 3 --leader 3 --pause 1 --restart 1", ["resumeInstead", 1, "--resume"]],
  ["--servers 3 --leader 3 --fail 1 --resume 1", ["restartDown", 1, "--restart"]],
  ["--servers 3 --start 1,2 --fail 3", ["notInStart", 3]],
  ["--servers 3 --down 3 --fail 3", ["notStarted", 3]],
  ["--start 1", ["noServers"]],
  ["--start 1,3", ["noServers"]],
  ["--fail 1,2", ["noServers"]],
  ["--partition 1,2/leader", ["noServers"]],
  ["--leader 1 --fail 1", ["noServers"]],
])("%s is refused with %j", async (line, fault) => {
  expect((await refusal(() => load("", line)))?.faults.map((one) => one.fault)).toEqual([fault]);
});

const steps = "servers: 3\nleader: 3\nsteps: [{ write: 1 }]";
const listed = "servers: [{ sid: 1 }, { sid: 2 }]\n";

sampleEach([
  ["", "--servers 2000", []],
  ["", "--servers 2001 --zxid 8", ["--servers expected"]],
  ["servers: 1.5", "--zxid 8", ["servers expected"]],
  ["", "--members 1,2,3", []],
  ["", "--servers 3 --members 1,2,3,4", ["--members noServer"]],
  ["servers: 3\nmembers: [1, 2, 3, 4]", "--write 1", ["members[3] noServer"]],
  ["servers: 3", "--start 1,2 --members 1,2,3 --start 3", []],
  ["servers: 3", "--start 1,2 --members 1,2,3 --then --start 3", []],
  ["servers: 3", "--fail 1 --members 1,2,3 --write 1 --restart 1", []],
  ["servers: 3", "--start 1,2 --members 1,2,3 --fail 1", ["--members membersUnused"]],
  ["servers: 3", "--start 1,2 --members 1,2 --members 1,2,3 --start 3", ["--members membersUnused"]],
  ["servers: 3", "--start 1,2 --members 3,4 --start 3", ["--members noServer"]],
  [steps, "--restart 1", []],
  [steps, "--restart 1,2", ["--restart stepsReplaced"]],
  [steps, "--fail 9 --wipe 1", ["--fail noServer", "--wipe stepsReplaced"]],
  ["servers: 3\nleader: 3", "--pause 1 --start 1", ["--pause notStarted", "--start alreadyUp"]],
  [steps, "--resume 1", ["--resume stepsReplaced"]],
  [steps, "--wipe leader", ["--wipe stepsReplaced"]],
  [steps, "--start 1 --restart 9 --pause 1 --pause 1", ["--restart noServer", "--pause alreadyPaused"]],
  ["servers: 3\nleader: 3", "--restart 1,3 --wipe 2", ["--restart failFirst", "--wipe failFirst"]],
  ["servers: 3\nleader: 3\nsteps: [{ restart: [1, 2] }]", "", ["steps[0].restart[0] isUp", "steps[0].restart[1] isUp"]],
  [listed, "--zxid x", ["--zxid expected"]],
  [listed, "--epoch 4294967296", ["--epoch expected"]],
  ["servers: [{ sid: 1, role: x }]", "--zxid 8 --epoch 1", ["servers[0].role expected"]],
  ["servers: [{ sid: 1, weight: x }]", "--zxid 8 --epoch 1 --servers 2", ["servers[0].weight expected"]],
  [`${listed}network: { loss: 2 }`, "--seed 3 --latency 1", ["network.loss expected"]],
  [`${listed}network: 5`, "--seed 3", ["network expected"]],
  [`${listed}leader: 3`, "--down 3", ["--down noServer", "leader noServer"]],
  [`${listed}steps: [{ wait: x }]`, "--servers 3 --seed 1", ["steps[0].wait expected"]],
])("%j with %s has the errors %j", async (file, line, faults) => {
  expect(await faultsOf(() => load(file, line))).toEqual(faults);
});

test.each([
  ["--epoch 2", 4],
  ["--epoch 5", 5],
  ["--zxid 5:1", 5],
  ["--zxid 3:1", 4],
])("with an acceptedEpoch of 4, %s makes it %i", async (line, acceptedEpoch) => {
  const { cluster } = await load("servers: [{ sid: 1, acceptedEpoch: 4 }]", line);
  expect(cluster.servers[0]?.acceptedEpoch).toBe(acceptedEpoch);
});

test("an acceptedEpoch that the file itself contradicts is refused", async () => {
  const file = "servers: [{ sid: 1, epoch: 5, acceptedEpoch: 4 }]";
  expect(await faultsOf(() => load(file, "--seed 2"))).toEqual(["servers[0].acceptedEpoch acceptedBehind"]);
});

test.each([
  ["", "--servers 3 --observers 1", "role", "--observers"],
  ["servers: [1, 2, 3]", "--observers 1", "role", "--observers"],
  ["", "--servers 3", "role", "--servers"],
  ["", "--servers 3 --zxid 8", "zxid", "--zxid"],
  ["", "--servers 3 --zxid 8", "epoch", "--servers"],
])("with %j and %s, an error in the %s of S1 is blamed on %s", async (file, line, field, path) => {
  const { description } = await load(file, line);
  expect(description.place(["servers", 0, field])).toEqual({ path });
});

describe("a cluster as flags", () => {
  async function toLine(file: string, line: string): Promise<string | undefined> {
    const flags = flagsFromCluster((await load(file, line)).cluster);
    return flags && flagsToArgv(flags, {}).join(" ");
  }

  test.each([
    "--servers 3",
    "--servers 1,2,4 --zxid 8 --observers 4",
    "--servers 3 --zxid 0,0,8 --leader 3 --fail 3 --restart 3",
    "--servers 3 --zxid 0,0,1:8 --epoch 1",
    "--servers 3 --latency 1-20 --loss 0.1 --seed 7",
    "--servers 3 --latency 0-1",
    "--servers 3 --start 1+2,3 --pause 1 --resume 1",
    "--servers 3 --start 1 --write 2 --start 2",
    "--servers 3 --leader 3 --propose 2 --fail 3 --write 1",
    "--servers 3 --partition 1,2/3 --start 1+2+3 --heal",
    "--servers 3 --fail 3 --wipe 3",
    "--servers 3 --zxid 8,8,7 --fail 3",
    "--servers 3 --zxid 8,8,7 --write 1",
    "--servers 3 --zxid 8,8,7 --start 1+2+3 --fail 3",
  ])("%s is written as it was typed", async (line) => {
    expect(await toLine("", line)).toBe(line);
  });

  test.each([
    "network: { cut: [{ from: 1 }] }",
    "network: { slow: [{ from: 1, latency: 5 }] }",
    "steps: [{ start: [1, 2], members: [1, 2] }]",
    "steps: [{ fail: [3], for: 5 }]",
    "steps: [{ fail: [3], at: acknowledged }]",
    "steps: [{ write: { n: 1, reach: [1] } }]",
    "steps: [{ write: { n: 1, via: 1 } }]",
    "steps: [{ wait: 5 }]",
  ])("no flags can say %j", async (fields) => {
    expect(await toLine(`servers: 3\n${fields}`, "")).toBeUndefined();
  });

  test("the later steps, the protocol and the settings follow the other flags", () => {
    const flags = { ...toFlags("--servers 3 --fail 1 --then --heal"), zxid: undefined };
    expect(flagsToArgv(flags, { protocol: "raft", set: ["raft.preVote=true"] }).join(" ")).toBe(
      "--servers 3 --fail 1 --then --heal --protocol raft --set raft.preVote=true",
    );
  });
});

describe("--protocol and --set", () => {
  const describeWith = async (fields: string, options: { protocol?: string; set?: string[] }) =>
    applyProtocolOptions(await readDescription(`servers: 3\n${fields}`, "f"), options);

  test.each([
    ["", "zookeeper", true],
    ["", "raft", false],
    ["protocol: raft", "raft", true],
    ["preset: etcd", "etcd", true],
    ["preset: etcd", "raft", false],
  ])("%j with --protocol %s keeps its source and expect: %s", async (fields, protocol, keeps) => {
    const { data } = await describeWith(`${fields}\nsource: here\nexpect: { leader: 3 }`, { protocol });
    expect(data).toEqual({ servers: 3, protocol, ...(keeps && { source: "here", expect: { leader: 3 } }) });
  });

  test.each([
    ["", "timing.tickTime=2s", { timing: { tickTime: 2000 } }],
    ["timing: { initLimit: 3 }", "timing.tickTime=5", { timing: { initLimit: 3, tickTime: 5 } }],
    ["", "raft.heartbeat=2s", { raft: { heartbeat: 2000 } }],
    ["", "raft.x=3.8.4", { raft: { x: "3.8.4" } }],
    ["", "raft.seed=1", { raft: { seed: 1 } }],
    ["raft: { x: [1, 2] }", "raft.x[1]=null", { raft: { x: [1, null] } }],
    ["raft: { x: [1, 2] }", "raft.x[7]=3", { raft: { x: [1, 2, 3] } }],
    ["raft: { x: [1, 2] }", "raft.x.y=3", { raft: { x: { y: 3 } } }],
    ["", "release=3.8.4", { release: "3.8.0" }],
  ])("%j with --set %s has %j", async (fields, setting, expected) => {
    const { data } = await describeWith(fields, { set: [setting] });
    expect(data).toEqual({ servers: 3, ...expected });
  });

  test.each([
    ["", "seed=1", ["--set unknownNear"]],
    ["", "network.seed=1", ["--set unknownNear"]],
    ["", "seed", ["--set expected"]],
    ["", "timing=1", ["--set expected"]],
    ["", "timing.tickTime", ["--set expected"]],
    ["", "network.cut=1", ["--set network.cut unknownOf"]],
    ["", "timing.tickTime=0", ["--set timing.tickTime expected"]],
    ["", "timing.tickTime.x=1", ["--set timing.tickTime.x expected"]],
    ["", "timing.tickTim=1", ["--set timing.tickTim unknownNear"]],
    ["timing: { initLimit: 0 }", "timing.tickTime=5", ["timing.initLimit expected"]],
  ])("%j with --set %s has the errors %j", async (fields, setting, faults) => {
    const check = async () => normalize(await planScenario(await describeWith(fields, { set: [setting] })));
    expect(await faultsOf(check)).toEqual(faults);
  });

  test("--protocol is blamed only for its own value", async () => {
    const check = async () => normalize(await planScenario(await describeWith("leader: x", { protocol: "rafd" })));
    expect(await faultsOf(check)).toEqual(["--protocol unknownNear", "leader expected"]);
  });

  test("timing and release belong to no protocol", () => {
    expect(findProtocolSettings(["timing.tickTime=5", "release=3.9.4", "raft.preVote=true"])).toEqual([
      { protocol: "raft", name: "raft.preVote" },
    ]);
  });

  test.each([
    ["3.8.0", ["3.7.9", "3.8.4", " 3.9.1 "]],
    ["3.8.5", ["3.8.5", "3.8.6", "3.8.8", "3.8.20", "3.9.2"]],
    ["3.9.3", ["3.9.3", "3.9.20", "3.10.0"]],
    ["3.9", ["3.9"]],
    [3.9, [3.9]],
  ])("the release %s stands for %j", (release, versions) => {
    expect(versions.map(findEquivalentRelease)).toEqual(versions.map(() => release));
  });
});
