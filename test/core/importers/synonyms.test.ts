import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";
import { problemsOf, read } from "../scenario/helpers.ts";

const meant = await read("title: Lab\nzxids: [6, 7, 5]\nleader: 2\nfail: [2]");

test.each([
  "cluster:\n  name: Lab\n  nodes: { S1: 6, S2: 7, S3: 5 }\n  currentLeader: S2\n  failures: [S2]",
  '{"ensemble": {"name": "Lab", "nodes": 3, "zxids": [6, 7, 5], "leader": 2, "failures": [2]}}',
  "集群:\n  名称: Lab\n  节点: { 1: 6, 2: 7, 3: 5 }\n  当前领导者: 2\n  挂掉的服务器: [2]",
  "标题: Lab\n节点数: 3\n事务ID:\n  1: 6\n  2: 7\n  3: 5\n领导者: 2\n失效节点: 2",
])("%j is read like the documented names", async (text) => {
  expect(await read(text)).toEqual(meant);
});

test.each([
  ["servers: 5\nfailures: 2", /unknown field "failures"/],
  ["servers: 3\nzxids: { 1: 6, 3: 5, 4: 7 }", /zxids: expected a list of zxids/],
  ["sids: [2, 1]\nzxids: { 1: 6, 2: 5 }", /zxids: expected a list of zxids/],
  ["cluster:\n  nodes: 3\n  failures: [4]", /^f:3:14: cluster\.failures\[0\]: no server 4/],
])("%j is refused", async (text, problem) => {
  expect(await problemsOf(text, "f")).toEqual([expect.stringMatching(problem)]);
});

test("a column 周期 is the epoch", async () => {
  expect(await read("编号,zxid,周期\n1,3,2\n2,9,1\n")).toEqual(await read("zxids: [3, 9]\nepochs: [2, 1]"));
});

test.each(["leader", "down"])("a server that is %s and has no sid gets only that error", async (role) => {
  const text = `servers: [{ sid: 1 }, { zxid: 4, role: ${role} }, { sid: 3 }]`;
  expect(await problemsOf(text, "f")).toEqual([expect.stringContaining("servers[1].sid: no value")]);
});

sampleEach([
  ["sid,zxid,选举轮次\n1,4,2\n2,6,1\n3,5,1\n", true],
  ["servers: [{ sid: 1, logicalClock: 2 }, { sid: 2, logicalClock: 1 }]", true],
  ["sid,zxid,选举轮次\n1,4,2\n2,6,2\n3,5,2\n", false],
  ["sid,zxid,选举轮次,epoch\n1,4,2,1\n2,6,1,1\n3,5,1,1\n", false],
  ["sid,zxid,electionEpoch\n1,4,2\n2,6,1\n3,5,1\n", false],
])("%j keeps its leader; note that rounds are no epochs: %s", async (stdin, hasNote) => {
  const { out, err } = await run(["simulate", "-"], { stdin });
  expect(out).toContain("S2 becomes the leader");
  expect(err.includes("does not decide the vote")).toBe(hasNote);
});
