import { expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach } from "../../../../support/tiers.ts";
import { read } from "../../../scenario/helpers.ts";
import { flagsOf } from "../../helpers.ts";

sampleEach([
  ["Five servers. S5 is the leader. Stop the S1, S2 containers.", "--fail 1,2"],
  ["Five servers. S5 is the leader. Kill S1, S2 and S3 processes.", "--fail 1,2,3"],
  ["五台服务器，5号是leader，停掉5号，4号随后宕机", "--fail 5 --fail 4"],
  ["五台服务器，5号是leader，停掉5号，4号随后宕机。", "--fail 5 --fail 4"],
  ["五台服务器，5号是leader，停掉1号，2号随后重启", "--fail 1,2 --restart 1,2"],
  [
    "五台服务器，5号是leader，网络分区为{1号}和{2号、3号、4号、5号}，2号和3号同时挂了",
    "--partition 1/2,3,4,5 --fail 2,3",
  ],
  ["Five servers. S5 leads. The network splits into {1} and {2, 3, 4, 5}, S5 leads.", "--partition 1/2,3,4,5"],
  ["Five servers, S5 is the leader, the admin stops S3.", "--fail 3"],
])("a list after a verb ends where the next clause begins: %s", async (text, steps) => {
  expect(await flagsOf(text)).toBe(`--servers 5 --leader 5 ${steps}`);
});

sampleEach([
  ["Start S1, S2 and S3 that have zxid 8", "--servers 3 --zxid 8"],
  ["Four servers S1, S2, S3 and S4, start them in turn.", "--servers 4 --start 1,2,3,4"],
  ["五台服务器，同时启动1号、2号和3号，之后2号宕机，谁会胜出？", "--servers 5 --start 1+2+3 --fail 2"],
  [
    "3 servers. S3 leads. S3 crashes, followed by S2, the zxid of S1 is 8.",
    "--servers 3 --zxid 8,-,- --leader 3 --fail 3 --fail 2",
  ],
  [
    "S1 has epoch 1 and zxid 9. S2 has epoch 2 and zxid 8. S3 has zxid 4 and epoch 3. They start in the order 1, 3, 2.",
    "--servers 3 --zxid 9,8,4 --epoch 1,2,3 --start 1,3,2",
  ],
])("a value or a start belongs to the servers of its own clause: %s", async (text, flags) => {
  expect(await flagsOf(text)).toBe(flags);
});

test.each([
  "Five servers, S2 is the leader, the admin stops S3 and S5, S1 holds zxid 7.",
  "The three servers are S1, S2 and S3, we start only S2 and S3, S3 crashes.",
  "三台服务器，3号的zxid是1，只启动了1号和3号，3号挂了。",
  "Five servers, S5 is the leader. Kill S1, S2 processes the requests.",
])("a text is refused if a number or a verb could go to the wrong server: %s", async (text) => {
  expect(await flagsOf(text)).toBeUndefined();
});

test.each([
  ["Three servers start. The order is 3, 1, 2. Then S3 crashes.", "--servers 3 --start 3,1,2 --fail 3"],
  ["Three servers. The order is 3, 1, 2. They start one by one.", "--servers 3 --start 3,1,2"],
  ["三台服务器启动，顺序是3、1、2，谁是leader？", "--servers 3 --start 3,1,2"],
  ["三台服务器，依次启动3号、1号和2号", "--servers 3 --start 3,1,2"],
  ["Three servers, in the order 3, 1, 2.", undefined],
  ["三台服务器，顺序是3、1、2", undefined],
  ["Five servers have the ids 1, 2, 3, 4, 5 in that order.", undefined],
  ["Five servers start. They have the ids 1, 2, 3, 4, 5 in that order.", undefined],
  ["三台服务器同时启动，依次是1号、2号、3号。", undefined],
  ["Three servers. The crash order is 3, 1, 2.", undefined],
  ["Three servers start. S1 and S2 crash. The order is 2, 1.", undefined],
  ["Three servers. In the order 3, 1, 2, they crash.", undefined],
  ["三台服务器，投票顺序是3、1、2", undefined],
  ["三台服务器，按3、1、2的顺序投票。", undefined],
  ["三台服务器，编号依次为1、2、3。谁是leader？", undefined],
  ["Three servers start. They become leader in the order 3, 1, 2.", undefined],
])("an order is that of the starts only if the text says that servers start: %s", async (text, flags) => {
  expect(await flagsOf(text)).toBe(flags);
});

test.each([
  ["S1, S2: zxid 7; S3: zxid 8", [7n, 7n, 8n]],
  ["S1 S2 zxid=7 S3 zxid=8", [7n, 7n, 8n]],
  ["S1: zxid 9\nS2, S3, S4: zxid 7\nS5: zxid 8", [9n, 7n, 7n, 7n, 8n]],
])("the names before a zxid share it: %j", async (text, zxids) => {
  expect((await read(text, "f")).servers.map(({ zxid }) => zxid)).toEqual(zxids);
});

sampleEach([
  ["三台服务器，zxid依次为3、2、1。", "--servers 3 --zxid 3,2,1"],
  ["三台服务器，myid依次为1、2、3，zxid依次为9、8、9。", "--servers 3 --zxid 9,8,9"],
  ["三台服务器，启动顺序是3、1、2，zxid依次为9、8、7。", "--servers 3 --zxid 9,8,7 --start 3,1,2"],
  ["三台服务器按myid顺序3、1、2启动。", "--servers 3 --start 3,1,2"],
  ["Three servers start in id order.", "--servers 3 --start 1,2,3"],
  ["Three servers start one by one. The order is 3, 1, 2.", "--servers 3 --start 3,1,2"],
  ["Three servers. S3, S1 and S2 have zxids 1, 2 and 3, in that order.", undefined],
  ["Three servers, the zxid is 1 on server 2, the zxid is 3 on server 3, server 3 is the leader.", undefined],
  ["三台服务器。服务器2：ZXID为6。", "--servers 3 --zxid -,6,-"],
  ["Five servers start together. Then S3 is cut off.", "--servers 5 --start 1+2+3+4+5 --partition 3/1,2,4,5"],
  ["S3 is cut off. Five servers start together.", "--servers 5 --partition 3/1,2,4,5"],
])("a list belongs to the noun before it: %s", async (text, flags) => {
  expect(await flagsOf(text)).toBe(flags);
});

sampleEach([
  ["Five servers, S5 is the leader and the others are followers, kill the leader, the rest vote.", "--fail 5"],
  ["Five servers, S5 is the leader, kill S1, S2 and S4 immediately.", "--fail 1,2,4"],
  ["Five servers. Leader: S5, S1 goes offline.", "--fail 1"],
  ["Five servers, S5 leads, S1 crashes, then S2, next, S4 crashes.", "--fail 1 --fail 2 --fail 4"],
  ["Five servers. S5 leads. S1 crashes, then S2, a follower, pauses.", "--fail 1 --pause 2"],
  ["Five servers. S5 leads. S5 has a GC pause.", "--pause 5"],
  ["五台服务器，5号是leader，1号卡住2号也卡住。", "--pause 1 --pause 2"],
  ["五台服务器，5号是leader，1号和2号相继宕机。", "--fail 1 --fail 2"],
  ["五台服务器，5号是leader，1号宕机，2号也相继宕机。", "--fail 1 --fail 2"],
  ["五台服务器，5号是leader。1号、2号与3号都失联了。", "--partition 1,2,3/4,5"],
  ["Five servers, S5 is the leader, kill S5, S4 will win.", "--fail 5"],
  ["Five servers, S5 is the leader, kill S5, S4 and S3.", "--fail 5,4,3"],
  ["五台服务器，5号是leader，停掉5号，3号和4号重新选举。", "--fail 5"],
  ["五台服务器，5号是leader，停掉5号，4号也挂了。", "--fail 5 --fail 4"],
  ["Five servers. S5 leads. We stop S1, S2 and S5 for an upgrade.", "--fail 1,2,5"],
  ["五台服务器，5号是leader。停掉zk1，zk2，zk3服务。", "--fail 1,2,3"],
  ["Five servers. S5 leads. The network splits into {4,5} and {1,2,3}, and S3 wins.", "--partition 4,5/1,2,3"],
])("an event happens only to the servers that its clause names: %s", async (text, steps) => {
  expect(await flagsOf(text)).toBe(`--servers 5 --leader 5 ${steps}`);
});

test("a state after a shared zxid is refused, because it may be for one server or for all", async () => {
  await expect(read("S1, S2: zxid 8 (down); S3: zxid 7; S4: zxid 7; S5: zxid 7", "f")).rejects.toThrow(/S2/);
});

sampleEach([
  ["服务器1、服务器2：zxid=8；服务器3：zxid=7。谁是leader？", "--servers 3 --zxid 8,8,7"],
  ["S1 S2 zxid=8 S3 zxid=7", "--servers 3 --zxid 8,8,7"],
  ["There are 5 servers. S1, S2: zxid 8; S3: zxid 9. Who wins?", "--servers 5 --zxid 8,8,9,-,-"],
  ["S1, S2: zxid 8; S3: zxid 9, leader. S3 crashes.", "--servers 3 --zxid 8,8,9 --leader 3 --fail 3"],
])("a note shows which servers got a shared zxid: %s", async (text, flags) => {
  expect(await flagsOf(text)).toBe(flags);
});

test("a list with a shared zxid stays a list under a heading, and so gets the note on its gap", async () => {
  const { err } = await run(["simulate", "-"], { stdin: "服务器状态如下：\nS1, S2: zxid 8; S4: zxid 9" });
  expect(err).toContain("assumed to be the whole ensemble");
});

test("the names before an epoch share it", async () => {
  const { servers } = await read("S1, S2: zxid 7 epoch 2; S3: zxid 8 epoch 1", "f");
  expect(servers.map(({ epoch }) => Number(epoch))).toEqual([2, 2, 1]);
});
