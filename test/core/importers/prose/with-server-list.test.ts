import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../../support/tiers.ts";
import { problemsOf, read } from "../../scenario/helpers.ts";

const list = "S1 (1, 8), S2 (2, 9), S3 (3, 9)";
const plainScenario = "servers: [{ sid: 1, zxid: 8 }, { sid: 2, zxid: 9 }, { sid: 3, zxid: 9 }]\n";
const scenarioWithLeader = `${plainScenario}leader: 3\n`;
const scenarioWithCrash = `${scenarioWithLeader}steps: [{ fail: [3] }]\n`;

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
    "servers: [{ sid: 1, zxid: 8 }, { sid: 2, zxid: 9 }, { sid: 3, zxid: 9 }, { sid: 4, zxid: 9 }, { sid: 5, zxid: 9 }]\nleader: 3\nsteps: [{ fail: [5] }, { fail: [3] }]";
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

sampleEach([
  [
    "Five servers, ids 1 to 5 with zxids 8, 8, 8, 7 and 7. Server 3 is the leader and crashes.",
    "--servers 5 --zxid 8,8,8,7,7 --leader 3 --fail 3",
  ],
  [
    "5 nodes: 1, 2, 3, 4, 5 with zxids 8, 8, 8, 7, 7. Node 3 is the leader and fails.",
    "--servers 5 --zxid 8,8,8,7,7 --leader 3 --fail 3",
  ],
  [
    "假设 ZooKeeper 由 5 台服务器组成，ZXID 分别为 9、9、9、8、8，此时 SID 为 2 的服务器是 Leader。某一时刻，2 和 4 所在的机器出现故障，因此开始进行 Leader 选举。",
    "--servers 5 --zxid 9,9,9,8,8 --leader 2 --fail 2,4",
  ],
  ["三台服务器依次启动，谁是 Leader？", "--servers 3 --start 1,2,3"],
  ["三台服务器全部重启，zxid 分别为 4、6、6，谁是 Leader？", "--servers 3 --zxid 4,6,6"],
  ["整个集群重启后谁当选？4台服务器，zxid 分别为 4、6、6、5", "--servers 4 --zxid 4,6,6,5"],
  ["4 servers with zxids 4, 6, 6, 5. The whole cluster restarts. Who leads?", "--servers 4 --zxid 4,6,6,5"],
  ["3 servers, S2 leads. The cluster is restarted. Who leads?", "--servers 3 --leader 2 --fail 1,2,3 --restart 1,2,3"],
  ["3台服务器，leader是2，集群全部重启，谁是leader？", "--servers 3 --leader 2 --fail 1,2,3 --restart 1,2,3"],
  ["3台服务器，leader是2，服务器都挂了，谁是leader？", "--servers 3 --leader 2 --fail 1,2,3"],
  ["5台服务器，5号是Leader，5号和4号宕机，后来都重启了，谁当选？", "--servers 5 --leader 5 --fail 5,4 --restart 5,4"],
  [
    "有Server1、Server2、Server3三台服务器，当前Leader是Server2，Leader挂了。Server1的ZXID为123，Server3的ZXID为122",
    "--servers 3 --zxid 123,-,122 --leader 2 --fail 2",
  ],
  ["3台服务器，SID分别为1、2、4，EPOCH分别为1、2、1，ZXID分别为9、8、7", "--servers 1,2,4 --zxid 9,8,7 --epoch 1,2,1"],
  [
    "集群由5台服务器组成，其中4和5是Observer，ZXID分别为8、8、7、9、9，Leader 1宕机",
    "--servers 5 --zxid 8,8,7,9,9 --observers 4,5 --leader 1 --fail 1",
  ],
  ["5台服务器按 3、1、5、2、4 的顺序启动，谁是 Leader？", "--servers 5 --start 3,1,5,2,4"],
  ["5 servers start in the order 3, 1, 5, 2, 4. Who leads?", "--servers 5 --start 3,1,5,2,4"],
  [
    "5 servers with zxids 8, 8, 8, 7, 7. Servers 3 and 4 are down. Who wins?",
    "--servers 5 --zxid 8,8,8,7,7 --start 1+2+5",
  ],
  ["5 servers, the network splits into 1,2 and 3,4,5. Who leads?", "--servers 5 --partition 1,2/3,4,5"],
  ["5 servers, leader 3. Servers 1 and 2 are cut off from the others.", "--servers 5 --leader 3 --partition 1,2/3,4,5"],
  [
    "5 servers, the leader is server 5. Server 5 crashes, then server 4 crashes.",
    "--servers 5 --leader 5 --fail 5 --fail 4",
  ],
  ["A cluster of 4 nodes loses 2. Is there a leader?", "--servers 4 --fail 3,4"],
  [
    "Five servers with zxids 4, 6, 5, 6 and 3. Server 2 is the leader and loses power. Who is next?",
    "--servers 5 --zxid 4,6,5,6,3 --leader 2 --fail 2",
  ],
  ["5台服务器，5号是Leader，5号和4号先后宕机，谁当选？", "--servers 5 --leader 5 --fail 5 --fail 4"],
  ["5台服务器，3号是Leader，3和5服务器出现故障，谁当选？", "--servers 5 --leader 3 --fail 3,5"],
  [
    "服务器1、2、3的zxid分别为10、12、12。服务器3是Leader，它与其他服务器断开连接，谁会当选？",
    "--servers 3 --zxid 10,12,12 --leader 3 --partition 3/1,2",
  ],
  ["S1、S2、S3 的 zxid 分别是 8、9、9，S3 是 leader", "--servers 3 --zxid 8,9,9 --leader 3"],
  [
    "5 servers with zxids 9, 9, 9, 8, 8. Leader 2 and server 1 crash.",
    "--servers 5 --zxid 9,9,9,8,8 --leader 2 --fail 2,1",
  ],
  [
    "5台服务器，ZXID分别为1、2、3、4、5，Leader是5号，5号宕机，3秒后恢复",
    "--servers 5 --zxid 1,2,3,4,5 --leader 5 --fail 5 --restart 5",
  ],
])("a question in prose is simulated, with a note that shows the flags: %s", async (stdin, flags) => {
  const { code, err, out } = await run(["simulate", "-"], { stdin });
  expect(err).toContain(`zk-elect: note: your text was understood as: zk-elect simulate ${flags}\n`);
  expect(code).toBe(0);
  expect(out).toBe((await run(["simulate", ...flags.split(" ")])).out);
});

const table = "| sid | zxid |\n|--|--|\n| 1 | 8 |\n| 2 | 9 |\n| 3 | 9 |\n";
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

const generalStatements = [
  "If the leader dies, the rest choose another one.",
  "A quorum of 2 is required.",
  "With 2n+1 servers, n of them may fail.",
  "A follower that restarts asks who leads.",
  "Observers never vote.",
  "The high 32 bits of a zxid are the epoch.",
  "There are three roles: leader, follower and observer.",
  "一旦 Leader 宕机，剩下的服务器会重新选举。",
  "5台服务器最多允许2台宕机。",
  "zxid 大的优先；如果 zxid 相同，则 myid 大的胜出。",
  "奇数台服务器最合适，例如3台、5台。",
];

sampleEach(generalStatements)("a general statement about elections does not change the scenario: %s", async (rule) => {
  const known = await read(plainScenario);
  expect(await read(`${rule}\n\n${table}`)).toEqual(known);
  expect(await read(`${table}\n${rule}`)).toEqual(known);
  expect(await read(`${list}. ${rule}`)).toEqual(known);
});

test("a general statement supplies the leader's crash only if the text asks a question", async () => {
  const text = `${list} leader. ${generalStatements[0]}`;
  expect(await read(text)).toEqual(await read(scenarioWithLeader));
  expect(await read(`${text} Who is it?`)).toEqual(await read(scenarioWithCrash));
});

test.each([
  "After the election the leader fails.",
  "所有服务器启动后，一个 follower 宕机。",
  "More than half of the servers crash.",
])("%j is not treated as a general statement", async (event) => {
  expect(await problemsOf(`${table}\n${event}`, "f")).toHaveLength(1);
});

test("a text with more than 200 statements is rejected", async () => {
  const story = Array.from({ length: 101 }, () => "S3 fails.\nS3 restarts.").join("\n");
  const problem = "has more than 200 statements about the servers";
  expect(await problemsOf(`${table}S3 is the leader.\n${story}`, "f")).toEqual([expect.stringContaining(problem)]);
  expect(await problemsOf(`5 servers, leader 3.\n${story}`, "f")).toEqual([expect.stringContaining(problem)]);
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

test.each([
  [
    "服务器1启动，投自己一票，没有其他机器响应，所以它一直是LOOKING状态。服务器2启动，与服务器1交换选票，两台服务器都投给2，但没有过半。服务器3启动，三票过半，当选Leader。服务器4启动，只能当Follower。服务器5启动，同上，当小弟。",
    "--servers 5 --start 1,2,3,4,5",
  ],
  [
    "Three servers. (1) Server 2 starts, and votes for itself. (2) Server 1 starts: both vote for 2, which has a majority. (3) Server 3 starts, and follows server 2. Then server 2 crashes.",
    "--servers 3 --start 2,1,3 --fail 2",
  ],
])("a step-by-step narrative starts the servers in that order: %s", async (stdin, flags) => {
  const { err, out } = await run(["simulate", "-"], { stdin });
  expect(err).toContain(`your text was understood as: zk-elect simulate ${flags}\n`);
  expect(out).toBe((await run(["simulate", ...flags.split(" ")])).out);
});

test("three-number votes without a heading get a note about the assumed order", async () => {
  const noted = async (stdin: string) => (await run(["simulate", "-"], { stdin })).err;
  expect(await noted("(1, 8, 1), (1, 9, 2), (1, 9, 3)")).toContain("(1, 8, 1) is read as (epoch, zxid, sid).");
  expect(await noted("S1 (1, 8, 2), S2 (2, 9, 2), S3 (3, 9, 2)")).toContain("is read as (sid, zxid, epoch).");
  expect(await noted("(epoch, zxid, sid): (1, 8, 1), (1, 9, 2), (1, 9, 3)")).toBe("");
});

test("an event that does not name its servers is refused", async () => {
  const which = '"Two followers crash." does not say which servers are meant; name each server, as in S3';
  expect(await problemsOf(`${list} leader. Two followers crash.`, "f")).toEqual([
    `f:1:41: ${which}. Understood so far: zk-elect simulate --servers 3 --zxid 8,9,9 --leader 3`,
  ]);
});

const markdownWithLeader = "| sid | zxid |\n|---|---|\n| 1 | 12 |\n| 2 | 11 |\n| 3 | 12 |\n\nLeader: 3\n";

sampleEach([
  [markdownWithLeader, "Failed: ", 3],
  [markdownWithLeader, "Failed: ", 2],
  [markdownWithLeader, "Down: ", 1],
  [markdownWithLeader, "Kill ", 3],
  [markdownWithLeader, "宕机:", 3],
  ["sid=1 zxid=123\nsid=2 zxid=122\nsid=3 zxid=123\nleader=3\n", "fail=", 3],
  ["There are 3 servers. S3 is the leader.\n", "Failed: ", 3],
])("a number that could be a count or a sid is refused, and the advice works: %j %s%i", async (above, label, sid) => {
  const problem = `the number in "${label}${sid}" could be a server id or a count; name each server, as in S${sid}`;
  expect(await problemsOf(`${above}${label}${sid}`, "f")).toEqual([
    expect.stringContaining(`f:${above.split("\n").length}:1: ${problem}. Understood so far`),
  ]);
  expect(await read(`${above}${label}S${sid}`, "f")).toEqual(await read(`${above}S${sid} crashes.`, "f"));
});

test.each([
  `${markdownWithLeader}Failed: 3 servers`,
  `${markdownWithLeader}The cluster loses three.`,
  "sid,zxid\n11,8\n12,8\n13,8\nLeader: 13\nFailed: 3",
])("a count that cannot be a sid still crashes all servers: %j", async (text) => {
  expect(await leaderOf(text)).toBeNull();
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

async function leaderOf(stdin: string): Promise<number | null | undefined> {
  const { code, out } = await run(["simulate", "-", "--json"], { stdin });
  return code === 2 ? undefined : JSON.parse(out.trim().split("\n").at(-1) ?? "").leader;
}

const fiveWithLeader = "5 servers with zxids 6, 6, 6, 5, 5. Server 3 is the leader.";
const fiveWithLeaderInChinese = "5台服务器的ZXID分别为6、6、6、5、5，3号是Leader。";

sampleEach([
  "Its process is killed.",
  "Somebody unplugs it.",
  "The machine is switched off.",
  "The admin kills the leader.",
  "It exits.",
  "The leader is taken out of service.",
  "Then it is gone.",
  "Server 5 crashes, followed by server 3.",
  "Server 5 crashes and then the leader.",
  "Server 5 crashes, and so does the leader.",
  "Server 5 crashes, the leader too.",
  "Server 3 crashes; server 1 notices it first.",
  "它的进程被杀掉了。",
  "运维把leader停了。",
  "5号宕机，接着是3号。",
  "5号先宕机，然后是leader。",
  "leader没了。",
])("other wordings of a leader's crash are understood: %s", async (event) => {
  const text = /\p{Script=Han}/u.test(event) ? fiveWithLeaderInChinese : fiveWithLeader;
  expect(await leaderOf(`${text} ${event}`)).toBe(2);
});

sampleEach([
  "A rat gnaws through its cable.",
  "A fire destroys server 3.",
  "Server 3 almost crashes.",
  "Server 3 explodes during the election.",
  "Its fan burns out.",
  "Server 5 crashes with the leader's rack.",
  "leader炸了。",
  "3号着火了。",
  "3号差点宕机。",
])("an event in unknown words is rejected: %s", async (event) => {
  const text = /\p{Script=Han}/u.test(event) ? fiveWithLeaderInChinese : fiveWithLeader;
  expect(await leaderOf(`${text} ${event}`)).toBeUndefined();
  expect(await leaderOf(`S1 (1, 6), S2 (2, 6), S3 (3, 6). S3 is the leader. ${event}`)).toBeUndefined();
});

sampleEach([
  "The others notice it after a while.",
  "Servers 1, 2 and 4 are still running.",
  "So three servers are left, which is a majority.",
  "Server 1 compares the votes and changes its own.",
  "Server 4 lags behind.",
  "There is no leader any more.",
  "服务器1、2、4还活着。",
  "还剩3台服务器，超过半数。",
  "服务器4的数据较旧。",
  "触发新一轮选举。",
])("a statement that only repeats a consequence is ignored: %s", async (talk) => {
  expect(await leaderOf(`${fiveWithLeader} Servers 3 and 5 crash. ${talk}`)).toBe(2);
  const list = "S1 (1, 6), S2 (2, 6), S3 (3, 6), S4 (4, 5), S5 (5, 5)";
  expect(await leaderOf(`${list}. S3 is the leader. Servers 3 and 5 crash. ${talk}`)).toBe(2);
});

sampleEach([
  ["a list of participants", "5 servers with zxids 9, 8, 8, 7, 7. Only servers 2 to 5 take part in the election."],
  ["all servers but one start", "5 servers with zxids 9, 8, 8, 7, 7. All servers except server 1 start."],
  ["all servers but one start, in Chinese", "5台服务器的ZXID分别为9、8、8、7、7，除了服务器1都启动了。"],
  ["only followers are left", `${fiveWithLeader} Servers 4 and 5 are left.`],
  [
    "a crashed server is left",
    "3 servers with zxids 6, 6, 5. Server 3 is the leader. Server 3 crashes. Servers 1 and 3 are left.",
  ],
  ["newer data without zxids", "5 servers, leader 3. Server 3 crashes. Server 1 has newer data."],
  ["a zxid without a server", `${fiveWithLeader} Its zxid is 9.`],
])("a statement that flags cannot express is rejected: %s", async (_, text) => {
  expect(await leaderOf(text)).toBeUndefined();
});

sampleEach([
  [1, "Server 1 has a zxid of 100, server 2 one of 90, server 3 one of 95. Who leads?"],
  [
    1,
    "Three servers: A, B and C. B led when it crashed. A has seen transaction 52, C has seen transaction 51. Who is next?",
  ],
  [
    4,
    "You run 5 nodes. The leader (node 3) dies. The zxids are: node 1: 31, node 2: 62, node 4: 95, node 5: 88. Who wins?",
  ],
  [3, "An ensemble of five servers, ids 1 to 5, no data. They are started one by one. Who becomes the leader?"],
  [3, "5 nodes (myid 1-5) are booted in ascending order with an empty data directory. Which node ends up as leader?"],
  [2, "ZooKeeper 选举练习（Leader 宕机）\n5台服务器，ZXID分别为6、6、6、5、5。3号是Leader，它宕机了。谁会当选？"],
  [
    2,
    "假设ZooKeeper由5台服务器组成，SID分别为1、2、3、4、5，ZXID分别为8、8、8、7、7，并且此时SID为3的服务器是Leader。某一时刻，3和5服务器出现故障，因此开始进行Leader选举。",
  ],
  [
    2,
    "集群有5台服务器，ZXID分别为6、6、6、5、5，SID为3的是Leader。某一时刻3和5宕机。SID为1、2、4的投票情况（EPOCH，ZXID，SID）：（1，6，1），（1，6，2），（1，5，4）。\n规则：1. EPOCH大的胜出；2. EPOCH相同，事务id大的胜出；3. 事务id相同，服务器id大的胜出",
  ],
  [
    2,
    "集群有5台服务器，SID分别为1、2、3、4、5，SID为3的是Leader，某一时刻3和5宕机，1、2、4的数据如下表：\n\n| SID | ZXID | EPOCH |\n|--|--|--|\n| 1 | 6 | 1 |\n| 2 | 6 | 1 |\n| 4 | 5 | 1 |\n",
  ],
  [
    2,
    "由5台服务器组成，SID分别为1、2、3、4、5，ZXID分别为6、6、6、5、5，SID为3的是Leader。某一时刻3和5宕机。\n```\n（EPOCH，ZXID，SID ） （EPOCH，ZXID，SID ）\n投票： （1，6，1） （1，6，2） （1，5，4）\n```\n选举Leader规则：\n- EPOCH大的直接胜出\n- 事务id相同，服务器id大的胜出",
  ],
  [3, "Server 1 is down. Who wins?\n```\nsid,zxid\n1,9\n2,8\n3,8\n```"],
  [
    2,
    "起初服务器3当选为Leader，后来服务器3宕机，此时各台的zxid不同，server1为79，server2为82，server4为80，server5为81。",
  ],
  [
    4,
    "五台服务器（myid=1-5）正在运行，突然Leader服务器3挂了。假设服务1,2,4,5的zxid分别为11,22,44,33，则产生投票（1,11），（2,22），（4,44）和（5,33）。",
  ],
  [1, "有Server1、Server2、Server3三台服务器，Server2是Leader，后来宕机。假设Server1的ZXID为65，Server3的为62。"],
  [3, "五台服务器组成集群，id从1到5，没有历史数据，依序启动，会发生什么？"],
  [2, "3台机器的zk集群，先启动1，再启动2，最后启动3，谁是leader？"],
  [4, "一个5节点的ZK集群，leader是5号，5号挂了，其他节点数据一致，谁会成为新leader？"],
  [4, "叢集有五台伺服器，ZXID分別為7、8、8、8、6，伺服器3是Leader，後來當機了，誰會當選？"],
  [
    3,
    "現有5臺服務器。服務器1啓動，沒有響應，保持LOOKING。服務器2啓動，與服務器1交換選票，沒有過半。服務器3啓動，得到三票，成爲Leader。服務器4啓動，是Follower。服務器5啓動，和4一樣。",
  ],
  [
    3,
    "（1）服务器1启动\n服务器1投自己一票，不够半数（3票），状态保持LOOKING。\n（2）服务器2启动\n投票结果：服务器1为0票，服务器2为2票。\n（3）服务器3启动\n服务器1、2改投服务器3，服务器3当选Leader。\n（4）服务器4启动\n结果：服务器3为3票，服务器4为1票。\n（5）服务器5启动\n与服务器4一样投票给3。",
  ],
])("a pasted exercise elects server %i: %s", async (leader, text) => {
  expect(await leaderOf(text)).toBe(leader);
});

slowTest.each([
  ["words without a full stop", "server "],
  ["many semicolons", "a;"],
  ["empty lines", "x\n\n\n"],
  ["Chinese without punctuation", "服务器"],
  ["questions", "Who leads? "],
])("a very long text is rejected: %s", async (_, unit) => {
  const repeated = (length: number) => unit.repeat(length / unit.length);
  expect(await problemsOf(repeated(30_000), "f")).toHaveLength(1);
  expect(await problemsOf(repeated(400_000), "f")).toEqual([expect.stringContaining("more than 100000 characters")]);
});

test.each([
  ["Server 5 crashes. Server 3 is the leader. It crashes.", "--fail 5 --fail 3"],
  ["Server 3 is the leader. Server 5 is an observer. It crashes.", "--fail 5"],
])("a pronoun means the server that was last given a role: %s", async (sentences, steps) => {
  const { err } = await run(["simulate", "-"], { stdin: `5 servers with zxids 6, 6, 6, 5, 5. ${sentences}` });
  expect(err.match(/--fail \S+/g)?.join(" "), err).toBe(steps);
});

test("an overlong line next to a table is rejected", async () => {
  expect(await problemsOf(`${table}\n${"word ".repeat(300)}`, "f")).toEqual([
    expect.stringContaining("more than 1000 characters"),
  ]);
});
