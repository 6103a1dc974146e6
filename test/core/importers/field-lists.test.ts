import { expect, test } from "vitest";
import { run, runAndGetErrors } from "../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { problemsOf, read } from "../scenario/helpers.ts";

const meant = await read("servers: [{ sid: 1, zxid: 8 }, { sid: 2, zxid: 9 }, { sid: 3, zxid: 7 }]\nepoch: 1\nfail: 2");

test.each([
  '{"sids": [1, 2, 3], "zxids": [8, 9, 7], "epochs": [1, 1, 1], "fail": [2]}',
  "zxid: 8,9,7\nepoch: 1,1,1\nfailed: [2]\nobservers: []",
  'servers: 3\nzxids: ["0x8", "9", 7.0]\nepochs: 1\ncrashed: S2',
  "sids: S1-S3\nzxids: [8, 9, 7]\nepoch: 1\nfail: 2\n---\n# the end\n",
  "编号: [1, 2, 3]\n事务ID: [8, 9, 7]\n纪元: [1, 1, 1]\n故障节点: [2]",
])("%j is read like the flags", async (text) => {
  expect(await read(text)).toEqual(meant);
});

sampleEach([
  ["sid: 1 2 3\nzxid: 8 ? 9\nleader: 3", "sid,zxid,state\n1,8,follower\n2,?,follower\n3,9,leader"],
  ["sid: 1 2 3\nzxid: ? 8 9\nleader: 3", "sid,zxid,state\n1,?,follower\n2,8,follower\n3,9,leader"],
  ["sid: 1 2 3\nzxid: 8.0 8.0 9.0", "sid,zxid\n1,8\n2,8\n3,9"],
  ["sid: 1 2 3\nzxid: 8 8 9\nepoch: 第2届 第1届 第1届", "sid,zxid,epoch\n1,8,2\n2,8,1\n3,9,1"],
  ...["10 9 11", "10, 9, 11", "[10, 9, 11]", "[0x10, 0x9, 0x11]"].map((zxids) => [
    `sid: 1 2 3\nzxid (hex): ${zxids}`,
    "sid,zxid\n1,16\n2,9\n3,17",
  ]),
  ["zxid (hex): 10 9 11", "sid,zxid\n1,16\n2,9\n3,17"],
  ['{"zxid (hex)": [10, 9, 11]}', "sid,zxid\n1,16\n2,9\n3,17"],
])("%j is read like the table %j", async (text, table) => {
  expect(await read(text)).toEqual(await read(table));
});

test.each([
  "sid: 1 2 3\nzxid: 7 8 9\nstate: up up up\nleader: 3",
  "id: 1 2 3\nzxid: 7 8 9\nstate: up up up\nleader: 3\n",
  "sid 1 2 3\nzxid 7 8 9\nstate up up up\n\nS3 is the leader.",
])("a phrase below rows with spaces leaves them a table: %j", async (rows) => {
  expect(await read(rows)).toEqual(await read("sid,zxid,state\n1,7,follower\n2,8,follower\n3,9,leader"));
});

test("the articles' example as lists elects S2, and keeps its title and expect", async () => {
  const stdin =
    '{"title":"Mine","sids":[1,2,3,4,5],"zxids":[8,8,8,7,7],"epochs":[1,1,1,1,1],"fail":[3,5],"expect":{"leader":4}}';
  const { code, out } = await run(["simulate", "-"], { stdin });
  expect([code, out.split("\n")[0]]).toEqual([1, "Mine: S2 becomes the leader."]);
});

sampleEach([
  ["zxids: [8, x, 7]", /^f:1:12: zxids\[1\]: expected a zxid/],
  ["zxids: [8, 1.10]", /^f:1:12: zxids\[1\]: expected a zxid/],
  ["servers: 5\nzxids: [8, 8, 7]", /^f:2:8: zxids: 3 values for 5 servers .* - for an unknown zxid$/],
  ["zxids: [8, -, 7]", /^f:1:12: a value that begins with - must be quoted$/],
  ["servers: [{ sid: 1, zxid: - }]", /^f:1:27: a value that begins with - must be quoted$/],
  ["servers: 5\nsids: [1, 2, 4]", /^f:2:7: sids: 3 ids for 5 servers/],
  ["servers: [{ sid: 1, zxid: 9 }, { sid: 2 }]\nzxid: 8", /^f:2:7: zxid: a server also has the field "zxid"/],
  ["zxids: [8, 9]\nfailed: [3]", /^f:2:10: failed\[0\]: no server 3/],
  ["servers: [{ sid: 1, zxid: 1.000 }]", /^f:1:27: servers\[0\]\.zxid: 1\.000 could mean 1 or 1000/],
  ["sid;zxid\n1;12.000\n2;8.0", /^f:2:3: zxid: 12\.000 could mean 12 or 12000/],
  ["servers: 5\nobservers: 2", /^f:2:12: observers: expected a list of server ids such as \[2\]/],
  ["sids: [1, 2, 3]\nzxids: { 1: 8, 2: 9, 3: 7 }", /^f:2:8: zxids: expected a list of zxids .*, found an object$/],
  ["servers: 3\nzxids: []", /^f:2:8: zxids: expected a list of zxids .*, found an empty list$/],
  ["servers: 3\nzxid: [1, 2, 3]\nzxids: [1, 2, 3]", /^f:3:8: zxids: this cannot be used with "zxid"$/],
  ["servers: [{ sid: 1, observer: maybe }]", /^f:1:31: servers\[0\]\.observer: expected true or false/],
  ["servers: [{ sid: 1, role: leader }]\nleader: { a: 1 }", /^f:2:9: leader: expected a server id/],
  ["servers: 3\n---\nservers: 5", /second YAML document/],
])("%j is refused", async (text, problem) => {
  expect(await problemsOf(text, "f")).toEqual([expect.stringMatching(problem)]);
});

test.each([
  ["zxid: 8,9,7\nepoch: 102,101,101", [102, 101, 101]],
  ["servers: 3\nepoch: 102,101,101", [102, 101, 101]],
  ["servers: [4, 5, 6]\nepoch: 99 100 100", [99, 100, 100]],
  ["servers: 3\nepoch: 1,234", [1234, 1234, 1234]],
  ["servers: 2\nepoch: 1,000", [1000, 1000]],
  ["zxids: [8, 9]\nepoch: 1,000", [1000, 1000]],
])("%j has the epochs %j", async (text, epochs) => {
  expect((await read(text)).servers.map(({ epoch }) => epoch)).toEqual(epochs);
});

test("1.000 is still a number where it cannot mean a thousand", async () => {
  expect((await read("servers: 3\nnetwork: { loss: 1.000 }")).network.loss).toBe(1);
});

sampleEach([
  ["servers: 3\ncolour: red", (example: string) => example],
  ["colour: red", (example: string) => example],
  ["servers: [{ sid: 1, colour: red }]", (example: string) => `{"servers": [${example}, {"sid": 2}]}`],
])("the error for %j has an example that works", async (stdin, toScenario) => {
  const [error = ""] = await runAndGetErrors(["simulate", "-"], { stdin });
  const [example = ""] = /\{.*?\}/.exec(error) ?? [];
  expect((await run(["simulate", "-"], { stdin: toScenario(example) })).code).toBe(0);
});

slowTest("a table with too many servers in its columns is refused", async () => {
  const sids = Array.from({ length: 2001 }, (_, at) => at + 1);
  expect(await problemsOf(`sid,${sids}\nzxid,${sids}\n`, "f")).toEqual([expect.stringContaining("too many servers")]);
});

slowTest("a table with too many servers is refused without reading its other rows", async () => {
  const rows = Array.from({ length: 2001 }, (_, at) => `${at + 1},8\n`).join("");
  expect(await problemsOf(`sid,zxid\n${rows}x,y\n`, "f")).toEqual([
    "f:1:1: the table has too many servers; expected at most 2000",
  ]);
});

test.each([
  ["zxid: S1=8, S2=9, S3=7", ""],
  ["Servers: [(1,8),(2,9),(3,7)]", ""],
  ["sid: 1 2 3\nzxid: 8 9 7\nleader: - x -", "leader: 2"],
  ["sid: 1 2 3\nzxid: 8 9 7\nleader: no yes no", "leader: 2"],
])("%j is left to the readers of votes and tables", async (text, leader) => {
  expect(await read(text)).toEqual(await read(`zxids: [8, 9, 7]\n${leader}`));
});
