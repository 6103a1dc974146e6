import { expect, test } from "vitest";
import { read } from "../../../scenario/helpers.ts";
import { flagsOf } from "../../helpers.ts";

test.each([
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

test.each([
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
  "3 servers, S3 leads. The network splits S3 from the other two.",
  "Five servers, S2 is the leader, the admin stops S3 and S5, S1 holds zxid 7.",
  "The three servers are S1, S2 and S3, we start only S2 and S3, S3 crashes.",
  "三台服务器，3号的zxid是1，只启动了1号和3号，3号挂了。",
])("a text is refused if a number or a verb could go to the wrong server: %s", async (text) => {
  expect(await flagsOf(text)).toBeUndefined();
});

test.each([
  ["Three servers, in the order 3, 1, 2.", "--servers 3 --start 3,1,2"],
  ["三台服务器，顺序是3、1、2", "--servers 3 --start 3,1,2"],
  ["Three servers. The order is 3, 1, 2. Then S3 crashes.", "--servers 3 --start 3,1,2 --fail 3"],
  ["Three servers. Their zxids differ. The order is 3, 1, 2.", undefined],
  ["Three servers. The crash order is 3, 1, 2.", undefined],
  ["Three servers start. S1 and S2 crash. The order is 2, 1.", undefined],
  ["Three servers. In the order 3, 1, 2, they crash.", undefined],
  ["三台服务器，投票顺序是3、1、2", undefined],
])("an order without a verb is that of the starts, unless it may order something else: %s", async (text, flags) => {
  expect(await flagsOf(text)).toBe(flags);
});

test.each([
  ["S1, S2: zxid 7; S3: zxid 8", [7n, 7n, 8n]],
  ["S1 S2 zxid=7 S3 zxid=8", [7n, 7n, 8n]],
  ["S1: zxid 9\nS2, S3, S4: zxid 7\nS5: zxid 8", [9n, 7n, 7n, 7n, 8n]],
])("the names before a zxid share it: %j", async (text, zxids) => {
  expect((await read(text, "f")).servers.map(({ zxid }) => zxid)).toEqual(zxids);
});
