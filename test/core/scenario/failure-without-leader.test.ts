import { expect, test } from "vitest";
import { readScenario, simulate } from "../../../src/index.ts";
import { planLab } from "../../../src/real-ensembles/lab/plan.ts";
import { applyChange, clusterToYaml, toCluster } from "../../../src/teaching/page/edit-scenario.ts";
import { clusterToArguments } from "../../../src/wiring/input/to-command-line.ts";
import { run } from "../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { readPageData } from "../../teaching/page/page-data.ts";

const data = "--servers 5 --zxid 8,8,8,7,7 --epoch 1";
const article = `${data} --fail 3,5`;
const servers = [8, 8, 8, 7, 7].map((zxid, at) => ({ sid: at + 1, zxid, epoch: 1 }));
const afterFailure = { start: [1, 2, 4], failed: [3, 5] };
const firstElection = [{ start: [1, 2, 3, 4, 5] }, { fail: [3, 5] }];

const files = {
  "top.json": JSON.stringify({ servers, fail: [3, 5] }),
  "steps.json": JSON.stringify({ servers, steps: [{ fail: [3, 5] }] }),
  "failed.txt": "5 servers with zxids 8, 8, 8, 7, 7. S3 and S5 fail.",
  "started.txt": "5 servers with zxids 8, 8, 8, 7, 7. All servers start. Then S3 and S5 fail.",
  "no-data.txt": "5 servers. All servers start. Then S3 and S5 fail.",
};
const command = (line: string) => run(line.split(" "), { files });

async function traceOf(args: string) {
  const { out, err } = await command(`simulate ${args} --json`);
  if (out === "") throw new Error(err);
  const lines = out.trimEnd().split("\n");
  return { out, cluster: JSON.parse(lines[0] ?? "").cluster, leader: JSON.parse(lines.at(-1) ?? "").leader };
}

sampleEach([
  [article, [afterFailure], 2],
  ["top.json", [afterFailure], 2],
  ["top.json --seed 2", [afterFailure], 2],
  ["steps.json --fail 3,5", [afterFailure], 2],
  [`${article} --members 5,4,3,2 --restart 3`, [afterFailure, { restart: [3], members: [2, 3, 4, 5] }], 2],
  ["--epoch 2,1,2,1,1 --fail 3,5", [afterFailure], 1],
  [`${article} --restart 3 --fail 2`, [afterFailure, { restart: [3] }, { fail: [2] }], 4],
])("%s elects with the given zxids and epochs", async (args, steps, leader) => {
  expect(await traceOf(args)).toMatchObject({ cluster: { steps }, leader });
});

sampleEach([
  [`--start 1+2+3+4+5 ${article}`, firstElection],
  ["--servers 5 --zxid 8 --fail 3,5", firstElection],
  ["steps.json", firstElection],
  ["started.txt", firstElection],
  ["no-data.txt --zxid 8,8,8,7,7", firstElection],
  ["failed.txt", [{ start: [1, 2, 4] }]],
  ["top.json --leader 3", [{ fail: [3, 5] }]],
  [`${data} --down 5 --fail 3`, [{ start: [1, 2, 3, 4] }, { fail: [3] }]],
  [`${data} --write 1 --fail 3,5`, [firstElection[0], { write: 1 }, firstElection[1]]],
  [`${data} --fail 1-5`, [firstElection[0], { fail: [1, 2, 3, 4, 5] }]],
])("%s runs its steps as written", async (args, steps) => {
  expect((await traceOf(args)).cluster.steps).toEqual(steps);
});

test.each([
  ["simulate started.txt", "--start 1+2+3+4+5 --fail 3,5"],
  [`simulate ${data} --fail 1-5`, "elect one before --fail"],
])("%s has a note with %s", async (line, note) => {
  expect((await command(line)).err).toContain(note);
});

test("a file with a top-level fail gets the same note as the flags, and the note's advice works", async () => {
  const { err } = await command("simulate top.json");
  expect(err).toContain("the failure comes before any election");
  expect(err).toBe((await command(`simulate ${article}`)).err);
  const [advice] = /--start .*/.exec(err) ?? [];
  expect((await traceOf(`top.json ${advice}`)).cluster.steps).toEqual(firstElection);
  expect((await command("simulate top.json --leader 3")).err).toBe("");
});

sampleEach([
  ["explain", /^S2 leads.*S3 and S5 fail\.\n.*S1, S2 and S4 start/s],
  ["explain --full", /S3 and S5 fail\..*S3 {2}down\n/s],
  ["explain --why-not 3", /--what-if "3\.up"/],
  ["explain --what-if 3.up", /S3 would lead\. Without this change, S2 leads/],
  ["explain --what-if 4.zxid=9 --restart 3", /S4 would lead\. Without this change,\sS2 leads/],
  ["explain --what-if start=1,2,4 --restart 3", /S2 would still lead/],
  ["explain --what-if start=1+2+3+4+5", /S4 would lead\./],
  ["simulate --messages", /down: S3 and S5/],
  ["simulate --lang zh-CN", /^S3、S5 宕机/],
  ["simulate --protocol raft", /S3 and S5 fail +waits +waits +down/],
  ["check", /only S2 can win/],
  ["compare", /S3 and S5 fail.*zookeeper +│ S2/s],
  ["quiz", /round 1 +\(1, 8\) +\(2, 8\) +down +\(4, 7\)/],
])("%s keeps the zxids", async (line, expected) => {
  const { out, code } = await command(line.replace(/^\w+/, `$& ${article}`));
  expect([code, out]).toEqual([0, expect.stringMatching(expected)]);
});

slowTest("simulate -f html keeps the zxids", async () => {
  const { out } = await command(`simulate ${article} -f html`);
  expect(JSON.stringify(readPageData(out))).toContain("S3 and S5 fail: S2 becomes the leader");
});

test("the library and the lab's plan keep the zxids", async () => {
  expect(simulate({ servers, fail: [3, 5] }).leader).toBe(2);
  expect(planLab(await readScenario(files["top.json"])).simulatedLeaders).toEqual([[], [2]]);
});

test("the page can restart a failed server, and export the result", async () => {
  const cluster = await readScenario(files["top.json"]);
  const edited = applyChange(cluster, { kind: "restart", sids: [3], at: { steps: 1 } });
  expect(edited).toEqual(toCluster({ servers, steps: [afterFailure, { restart: [3] }] }));
  expect(edited && (await readScenario(clusterToYaml(edited)))).toMatchObject({ steps: { length: 2 } });
});

test.each([`${article} --restart 3`, `--start 1+2+3+4+5 ${article}`])(
  "%s can be run again from its trace's header, and as a command line",
  async (args) => {
    const { out, cluster } = await traceOf(args);
    const stdin = JSON.stringify(cluster);
    expect((await run(["simulate", "-", "--json"], { stdin })).out).toBe(out);
    const again = clusterToArguments(await readScenario(stdin));
    expect((await run(["simulate", ...again, "--json"])).out).toBe(out);
  },
);

test.each([
  [[{ start: [1, 2], failed: [2] }], /failed\[0\]: .*server 2/],
  [[{ start: [1, 2], failed: [9] }], /failed\[0\]: .*9/],
  [[{ start: [1] }, { start: [2], failed: [3] }], /first step/],
])("the steps %j are refused", async (steps, message) => {
  const { code, err } = await run(["simulate", "-"], { stdin: JSON.stringify({ servers: 3, steps }) });
  expect([code, err]).toEqual([2, expect.stringMatching(message)]);
});

sampleEach([
  { steps: [{ fail: [3, 5] }] },
  { steps: [{ write: 1 }, { fail: [3, 5] }] },
  { down: [5], fail: [3] },
  { servers: servers.map((server) => ({ ...server, failed: server.sid === 5 })), fail: [3] },
])("a file with %j is told that the first election evens out its zxids", async (fields) => {
  const { err } = await run(["simulate", "-"], { stdin: JSON.stringify({ servers, ...fields }) });
  expect(err).toMatch(/^zk-elect: note: no leader was given, so the servers elect one before fail .* with leader:\n$/);
  expect(err).not.toContain("--");
});

sampleEach([
  { leader: 3, steps: [{ fail: [3, 5] }] },
  { title: "Started on purpose", steps: firstElection },
  { until: "elected", steps: [{ fail: [3, 5] }] },
  { down: [1, 2, 5], steps: [{ fail: [3] }] },
  { servers: 5, epoch: 1, steps: [{ fail: [3, 5] }] },
])("a file with %j gets no note", async (fields) => {
  expect((await run(["simulate", "-"], { stdin: JSON.stringify({ servers, ...fields }) })).err).toBe("");
});
