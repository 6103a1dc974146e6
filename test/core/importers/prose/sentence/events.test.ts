import { expect, test } from "vitest";
import { sampleEach } from "../../../../support/tiers.ts";
import { problemsOf } from "../../../scenario/helpers.ts";
import { leaderOf, list } from "../sample-texts.ts";

test("an event that does not name its servers is refused", async () => {
  const which = '"Two followers crash." does not say which servers are meant; name each server, as in S3';
  expect(await problemsOf(`${list} leader. Two followers crash.`, "f")).toEqual([
    `f:1:41: ${which}. Understood so far: zk-elect simulate --servers 3 --zxid 8,9,9 --leader 3`,
  ]);
});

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
