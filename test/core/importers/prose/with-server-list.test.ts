import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { problemsOf, read } from "../../scenario/helpers.ts";
import { list, plainScenario, scenarioWithCrash, scenarioWithLeader, table } from "./sample-texts.ts";

sampleEach([
  [`${list}. Which one is elected?`, plainScenario],
  [`${list}\n\nWho wins?`, plainScenario],
  ["S1(myid=1, zxid=8)，S2(myid=2, zxid=9)，S3(myid=3, zxid=9)，谁会成为 Leader？", plainScenario],
  ["(1, 8), (2, 9), (3, 9): who becomes the new leader?", plainScenario],
  ["| sid | zxid |\n|--|--|\n| 1 | 8 |\n| 2 | 9 |\n| 3 | 9 |\n\n最后哪台服务器当选？", plainScenario],
  ["S1(1, 8)，S2(2, 9)，S3(3, 9) 是 Leader", scenarioWithLeader],
  ["S1(1, 8)，S2(2, 9)，S3(3, 9) 为Leader。", scenarioWithLeader],
  [`${list}. The leader is S3.`, scenarioWithLeader],
  [`${list}. The leader was S3 and has just crashed. Which server is elected?`, scenarioWithCrash],
  [`${list} leader. S3 crashes.`, scenarioWithCrash],
  [`${list} was the leader`, scenarioWithCrash],
  [`${list} is the leader, it crashes`, scenarioWithCrash],
  [`${list}. S3 is the leader and fails. Who is next?`, scenarioWithCrash],
  [`${list} leader. What happens if the leader dies?`, scenarioWithCrash],
  ["sid,zxid,role\n1,8,follower\n2,9,follower\n3,9,leader\n\nThe leader crashes.", scenarioWithCrash],
  [
    "服务器1 (1, 8)，服务器2 (2, 9)，服务器3 (3, 9)，其中服务器3是Leader，突然宕机，请问谁是新的Leader？",
    scenarioWithCrash,
  ],
  [`${list} leader. S3 crashes. Who leads?`, scenarioWithCrash],
  // The number after "all" is no sid.
  [`${list}. Note: all three start at the same time`, plainScenario],
  [`${list}. All 3 start together.`, plainScenario],
  // "It" refers to the server that was named last.
  [`${list} leader. S2 crashes. After it crashes, who is the leader?`, `${scenarioWithLeader}steps: [{ fail: [2] }]`],
  [`${list} leader. S3 and S1 both fail`, `${scenarioWithLeader}steps: [{ fail: [3, 1] }]`],
  [`${list} leader. S1 fails. Then S3 fails.`, `${scenarioWithLeader}steps: [{ fail: [1] }, { fail: [3] }]`],
  [`${list}. S2 is down, who wins?`, `${plainScenario}steps: [{ start: [1, 3] }]`],
  // A server that has only a state is still part of the list.
  ["S1 zxid=8\nS2 zxid=9\nS3 zxid=9 leader\nS4 zxid=9\nS5 down\nS3 crashes", undefined],
])("a server list with sentences is read: %j", async (text, meant) => {
  const whole =
    "servers: [{ sid: 1, zxid: 8 }, { sid: 2, zxid: 9 }, { sid: 3, zxid: 9 }, { sid: 4, zxid: 9 }, { sid: 5, zxid: 9, assumed: [zxid] }]\nleader: 3\nsteps: [{ fail: [5] }, { fail: [3] }]";
  expect(await read(text, "-")).toEqual(await read(meant ?? whole));
});

sampleEach([
  "What happens when S2 restarts?",
  "Who wins if the network is split?",
  "The leader crashes.",
  "S3 explodes.",
  "S3 is the leader and loses its rack.",
  "Leader S3 sleeps.",
  "S3 is the leader and explodes.",
  "服务器3是leader，炸了。",
  "Two of the servers crash.",
  "S3 is the leader. S3 crashes. S3 is up. S2 crashes.",
  Array.from({ length: 60 }, (_, at) => `server ${at + 1}`).join(" and "),
])("a sentence that is not fully understood is rejected: %j", async (question) => {
  expect(await problemsOf(`${list}. ${question}`, "f")).toHaveLength(1);
});

const fiveServerTable = `${table}| 4 | 7 |\n| 5 | 7 |\n`;

sampleEach([
  [`${table}\nServer 3 is an observer.`, 2],
  [`Servers 2 and 3 crash. Who is elected?\n\n${fiveServerTable}`, 1],
  [`服务器2和3宕机\n${table}`, null],
  [`${table}\nThe leader, server 3, crashes.`, 2],
  ["sid,zxid\n1,8\n2,9\n3,9\n服务器3是leader。leader宕机后谁当选？", 2],
  [`${table}Server 3 starts last.`, 2],
  [`${table}Server 3 is cut off from the others`, 2],
  // Servers that are down count for the quorum even if the list omits them.
  ["The ensemble has 5 servers; 3, 4 and 5 are down\nS1 (1, 8), S2 (2, 9)", null],
  [`${table}集群共有5台服务器`, 3],
  ["5台服务器：(3, 9), (4, 8), (5, 8)", 3],
  ["Server 2 has failed: (1, 8), (2, 8), (3, 7)", 1],
  [`${table}\nleader: 1`, 1],
  [`${table}\nServer 4 was the leader and has crashed.`, 3],
])("sentences next to a list affect the result: %j", async (stdin, leader) => {
  const { out } = await run(["simulate", "-", "--json"], { stdin });
  expect(JSON.parse(out.trim().split("\n").at(-1) ?? "").leader).toBe(leader);
});

test.each([
  "Server 3 explodes.",
  "The rack of server 3 loses its power.",
  "The network is down between them.",
])("%j next to a table is rejected and quoted", async (sentence) => {
  expect(await problemsOf(`${table}\n${sentence}`, "f")).toEqual([
    expect.stringMatching(new RegExp(`^f:7:1: "${sentence}" is not understood; reword it`)),
  ]);
});

sampleEach([
  ["Server 1: zxid=8. Server 2: zxid=9. Server 3: zxid=9.", plainScenario],
  ["Server 1 has zxid 8, server 2 has zxid 9, server 3 has zxid 9.", plainScenario],
  ["服务器1的zxid是8，服务器2的zxid是9，服务器3的zxid是9。", plainScenario],
  ["S1:8, S2:9, S3:9", plainScenario],
  ["<zxid, myid>: (8, 1), (9, 2), (9, 3)", plainScenario],
  ["(sid, zxid)\n(1, 8) [未当选]\n(2, 9)\n(3, 9) [当选为新Leader]", plainScenario],
  ["Which vote wins, (3, 9) or (2, 9)?", "servers: [{ sid: 2, zxid: 9 }, { sid: 3, zxid: 9 }]"],
  [
    "group.1=1:2\ngroup.2=3\nweight.3=5\n",
    "servers: [{ sid: 1, group: 1 }, { sid: 2, group: 1 }, { sid: 3, group: 2, weight: 5 }]\ntiming: { tickTime: 3000 }",
  ],
])("informal server lists are read: %j", async (text, meant) => {
  expect(await read(text, "-")).toEqual(await read(meant));
});

test("three-number votes without a heading get a note about the assumed order", async () => {
  const noted = async (stdin: string) => (await run(["simulate", "-"], { stdin })).err;
  expect(await noted("(1, 8, 1), (1, 9, 2), (1, 9, 3)")).toContain("(1, 8, 1) is read as (epoch, zxid, sid).");
  expect(await noted("S1 (1, 8, 2), S2 (2, 9, 2), S3 (3, 9, 2)")).toContain("is read as (sid, zxid, epoch).");
  expect(await noted("(epoch, zxid, sid): (1, 8, 1), (1, 9, 2), (1, 9, 3)")).toBe("");
});

test("the error quotes the sentence that prevents a list from being read", async () => {
  expect(await problemsOf(`${list}. Server 3 is a bit slow today.`, "f")).toEqual([
    expect.stringMatching(/^f:1:34: "Server 3 is a bit slow today." is not understood/),
  ]);
});

sampleEach([
  "S3 wins the election and is the leader, S1 and S2 are followers.",
  "S3 gets three votes and is elected as the leader, S1 and S2 follow.",
  "选举结果：S3 成为 Leader，S1、S2 成为 Follower。",
  "服务器3票数过半，于是它是 Leader，服务器1、2是 Follower。",
  "The winner is S3.",
])("servers named after the word leader do not become the leader: %s", async (outcome) => {
  for (const text of [`${table}\n${outcome}`, `${list}. ${outcome}`]) {
    const { out } = await run(["simulate", "-", "--json"], { stdin: text });
    expect(JSON.parse(out.trim().split("\n").at(-1) ?? "").leader).toBe(3);
  }
});

test("an overlong line next to a table is rejected", async () => {
  expect(await problemsOf(`${table}\n${"word ".repeat(300)}`, "f")).toEqual([
    expect.stringContaining("more than 1000 characters"),
  ]);
});
