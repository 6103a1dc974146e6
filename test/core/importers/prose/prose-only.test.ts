import { expect, test } from "vitest";
import { flagExample } from "../../../../src/core/errors/error-catalog.ts";
import { readDescription } from "../../../../src/core/importers/read-scenario-text.ts";
import { findNotice } from "../../../../src/core/scenario/model/import-notice.ts";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { problemsOf } from "../../scenario/helpers.ts";

test.each([
  ["配置了三台服务器。3号一直没启动。只启动了1号和2号，谁是leader？", "只启动了1号和2号", "--servers 3 --start 1+2"],
  [
    "Three servers. Server 1 starts with zxid 9. Then server 2 starts with zxid 5. Who is the leader?",
    "Server 1 starts with zxid 9",
    "--servers 3",
  ],
  ["三台服务器。1号和2号先启动，zxid都是5；3号后启动，zxid是9。谁是leader？", "zxid都是5", "--servers 3 --start 1+2,3"],
  [
    "Five servers, S3 is the leader. Before S3 crashes, S5 crashes and recovers. Who is elected?",
    "Before S3 crashes",
    "--servers 5 --leader 3",
  ],
  ["Five nodes. Node 3 leads, and every node except 1 and 2 crashes.", "except 1 and 2", "--servers 5 --leader 3"],
  ["Five servers, S3 is the leader, S3 crashes, twice.", "twice", "--servers 5 --leader 3 --fail 3"],
  ["一共5台服务器。除了4号和5号，其余都启动了，谁是leader？", "除了4号和5号", "--servers 5"],
  ["三台服务器，2号是leader。2号没有宕机，宕机的是1号。现在谁是leader？", "2号没有宕机", "--servers 3 --leader 2"],
  ["Five servers, S3 leads. S1 crashes. S2 explodes. S4 crashes.", "S2 explodes", "--servers 5 --leader 3 --fail 1"],
  ["Five servers, S3 leads. S1 crashes. Start it. S4 crashes.", "Start it", "--servers 5 --leader 3 --fail 1"],
  [
    "Five servers, S3 leads. S1 crashes. The power goes out. S4 crashes. Who leads?",
    "The power goes out",
    "--servers 5 --leader 3 --fail 1",
  ],
  [
    "sid,zxid,role\n1,8,follower\n2,9,follower\n3,9,leader\nS2 crashes. S3 explodes.",
    "S3 explodes",
    "--servers 3 --zxid 8,9,9 --leader 3 --fail 2",
  ],
  ["sid,zxid\n1,8\n2,9\n3,9\nS4 crashes twice.", "S4 crashes twice", "--servers 3 --zxid 8,9,9"],
  ["Three servers. S3 starts. S2 crashes. S3 explodes.", "S3 explodes", "--servers 3 --start 3"],
  ["Three servers. The leader crashes. S3 explodes.", "S3 explodes", "--servers 3 --fail leader"],
])("the error quotes the part that is not understood, and shows the flags for the text before it: %s", async (stdin, part, flags) => {
  const { code, out, err } = await run(["simulate", "-"], { stdin });
  expect({ code, out }).toEqual({ code: 2, out: "" });
  expect(err).toContain(part);
  expect(err).toContain(`Understood so far: zk-elect simulate ${flags}\n`);
  expect((await run(["simulate", ...flags.split(" ")])).err).not.toMatch(/^zk-elect: (?!note)/m);
});

test.each([
  "3 voters and 2 observers",
  "3台服务器，2台观察者。",
  "S1 starts. S2 starts. There are 3 voters and 2 observers.",
])("no flag comes from a size that is in doubt: %s", async (stdin) => {
  const { code, err } = await run(["simulate", "-"], { stdin });
  expect(code).toBe(2);
  expect(err).toContain(`looks like this: zk-elect ${flagExample}`);
});

test("the error shows an example instead, if no flags give the table", async () => {
  const stdin = "sid,zxid,weight\n1,8,1\n2,9,1\n3,9,3\nS3 explodes.";
  expect((await run(["simulate", "-"], { stdin })).err).toContain(`looks like this: zk-elect ${flagExample}`);
});

test("the error for a long sentence quotes the clause that is not understood", async () => {
  const text = "There are five servers, the current leader is server 3, server 1 crashes, and server 2 crashes twice.";
  expect(await problemsOf(text, "f")).toEqual([expect.stringMatching(/^f:1:75: "and server 2 crashes twice." is not/)]);
});

test.each([
  [
    "Three servers. The leader is server 3. When it crashes, server 1 has zxid 5 and server 2 has zxid 4. Who is elected?",
    "zk-elect simulate --servers 3 --zxid 5,4,- --leader 3 --fail 3",
    1,
  ],
  [
    "三台服务器，1号是leader。leader宕机时，2号的zxid是7，3号的zxid是6，谁当选？",
    "zk-elect simulate --servers 3 --zxid -,7,6 --leader 1 --fail 1",
    2,
  ],
  [
    "集群有3个节点，编号为1,2,3。先启动1，然后启动2。然后3启动后看到已经有leader了。",
    "zk-elect simulate --servers 3 --start 1,2,3",
    2,
  ],
])("the events are simulated in order, and the first note shows how the text was read: %s", async (stdin, flags, leader) => {
  const { out, err } = await run(["simulate", "-", "--json"], { stdin });
  expect(err.split("\n")[0]).toBe(`zk-elect: note: your text was understood as: ${flags}`);
  expect(JSON.parse(out.trim().split("\n").at(-1) ?? "").leader).toBe(leader);
});

sampleEach([
  [
    "There are three servers and server 3 is the leader. Server 3 goes down. Who takes over?",
    "--servers 3 --leader 3 --fail 3",
  ],
  ["Five servers start one after another. Which becomes the leader?", "--servers 5 --start 1,2,3,4,5"],
  [
    "A cluster has 5 nodes. Node 2 is the leader. Nodes 2 and 5 fail at the same time. Who is elected?",
    "--servers 5 --leader 2 --fail 2,5",
  ],
  ["Three servers have zxids 7, 9 and 8. Who becomes leader?", "--servers 3 --zxid 7,9,8"],
  [
    "Five servers, leader 5. After server 4 crashes, server 5 crashes. Who leads?",
    "--servers 5 --leader 5 --fail 4 --fail 5",
  ],
  [
    "Five servers, leader 3. The leader crashes and later comes back. Who leads?",
    "--servers 5 --leader 3 --fail 3 --restart 3",
  ],
  ["Of three servers, only server 1 is started. Is a leader elected?", "--servers 3 --start 1"],
  ["Three servers. Server 3 starts first, then server 1, then server 2. Who leads?", "--servers 3 --start 3,1,2"],
  [
    "Five servers, S2 is the leader. S2 is cut off from the rest. Who leads?",
    "--servers 5 --leader 2 --partition 2/1,3,4,5",
  ],
  [
    "Five servers, S2 is the leader. S2 is isolated, then the network heals. Who leads?",
    "--servers 5 --leader 2 --partition 2/1,3,4,5 --heal",
  ],
  ["Four servers, server 4 is an observer. Who is elected?", "--servers 4 --observers 4"],
  ["Three servers, S2 is the leader. S2 stops responding. Who leads?", "--servers 3 --leader 2 --fail 2"],
  [
    "Five servers with zxids 3, 3, 4, 4, 2. Server 4 is down. Who wins?",
    "--servers 5 --zxid 3,3,4,4,2 --start 1+2+3+5",
  ],
  ["Seven servers, leader 7. Servers 5, 6 and 7 crash. Who is elected?", "--servers 7 --leader 7 --fail 5,6,7"],
  [
    "Five servers, S4 is the leader. S4 pauses and then resumes. Who leads?",
    "--servers 5 --leader 4 --pause 4 --resume 4",
  ],
  ["Five servers. Server 5 is never started. Who is elected?", "--servers 5 --start 1+2+3+4"],
  ["三台服务器，3号是leader，3号宕机了，谁当选？", "--servers 3 --leader 3 --fail 3"],
  ["五台服务器同时启动，谁是leader？", "--servers 5"],
  ["5台服务器，leader是4号，4号和5号同时挂了，谁当选？", "--servers 5 --leader 4 --fail 4,5"],
  ["三台服务器的zxid分别是3、5、4，谁会成为leader？", "--servers 3 --zxid 3,5,4"],
  ["三台服务器，先启动3号，再启动1号，最后启动2号，谁是leader？", "--servers 3 --start 3,1,2"],
  ["5台服务器，2号是leader，2号宕机后又重启了，谁是leader？", "--servers 5 --leader 2 --fail 2 --restart 2"],
  ["4台服务器，4号是观察者，谁当选？", "--servers 4 --observers 4"],
  ["5台服务器，leader是1号，网络分区成1、2和3、4、5，谁是leader？", "--servers 5 --leader 1 --partition 1,2/3,4,5"],
  ["5台服务器，5号没有启动，谁当选？", "--servers 5 --start 1+2+3+4"],
  ["7台服务器挂了3台，还能选出leader吗？", "--servers 7 --fail 5,6,7"],
  ["三台服务器依次启动，之后2号宕机，谁是leader？", "--servers 3 --start 1,2,3 --fail 2"],
  [
    "三台服务器，zxid分别为5、6、7，按1、2、3的顺序启动，然后2号宕机，谁是leader？",
    "--servers 3 --zxid 5,6,7 --start 1,2,3 --fail 2",
  ],
  [
    "5台服务器，5号是leader，5号宕机，随后4号宕机，最后5号恢复，谁是leader？",
    "--servers 5 --leader 5 --fail 5 --fail 4 --restart 5",
  ],
  ["5台服务器，leader是3号，leader和4号都宕机了，谁当选？", "--servers 5 --leader 3 --fail 4,3"],
  [
    "A ZooKeeper ensemble consists of 5 servers. The current leader is server 3. Server 3 suddenly crashes. Which server becomes the new leader?",
    "--servers 5 --leader 3 --fail 3",
  ],
  [
    "Suppose we have three servers with zxids 10, 12 and 11. All of them start at the same time. Who wins? Explain your answer.",
    "--servers 3 --zxid 10,12,11",
  ],
  [
    "In a 3-node ensemble the leader, node 3, is shut down for maintenance. Who leads?",
    "--servers 3 --leader 3 --fail 3",
  ],
  ["Five servers. Server 4 is the leader. The leader node crashes. Who is next?", "--servers 5 --leader 4 --fail 4"],
  [
    "Five servers. Server 4 is the leader. Servers 1 and 2 both go offline. Does the cluster still work?",
    "--servers 5 --leader 4 --fail 1,2",
  ],
  ["Three servers start up for the first time, in the order 1, 2, 3. Who is elected?", "--servers 3 --start 1,2,3"],
  [
    "Three servers, S3 is the leader. S3 crashes and after a while restarts. Who leads?",
    "--servers 3 --leader 3 --fail 3 --restart 3",
  ],
  [
    "Three servers, S3 is the leader. S3 crashes. S2 becomes the leader. Then S3 comes back. Who leads?",
    "--servers 3 --leader 3 --fail 3 --restart 3",
  ],
  ["Three servers, S3 is the leader. All followers crash. Who leads?", "--servers 3 --leader 3 --fail 1,2"],
  [
    "Three servers, S3 is the leader, S1 and S2 are followers. S3 has just crashed. Who leads after the crash?",
    "--servers 3 --leader 3 --fail 3",
  ],
  ["Five servers, S5 leads. First S5 crashes, then S4 crashes. Who leads?", "--servers 5 --leader 5 --fail 5 --fail 4"],
  ["Five servers, S5 leads. S5 cannot reach S1. Who leads?", "--servers 5 --leader 5 --partition 5,2,3,4/1,2,3,4"],
  [
    "一个ZooKeeper集群有5台服务器，当前leader是3号，3号突然宕机，请问谁会成为新的leader？",
    "--servers 5 --leader 3 --fail 3",
  ],
  ["假设有三台服务器，myid分别为1、2、3，按顺序依次启动，哪台会成为leader？", "--servers 3 --start 1,2,3"],
  ["现有5台服务器，2号为leader，由于断电2号宕机，谁当选？", "--servers 5 --leader 2 --fail 2"],
  ["5台服务器，leader是3号。运行一段时间后，3号挂了。谁当选？请说明理由。", "--servers 5 --leader 3 --fail 3"],
  ["三台服务器第一次启动，启动顺序为2、1、3，谁是leader？", "--servers 3 --start 2,1,3"],
  ["5台服务器，3号是leader，其余是follower，leader节点宕机，谁当选？", "--servers 5 --leader 3 --fail 3"],
  ["5台服务器，3号是leader，3号因故障宕机，谁当选？", "--servers 5 --leader 3 --fail 3"],
  ["三台服务器，zxid分别是5、5、6，同时启动，谁当选？", "--servers 3 --zxid 5,5,6"],
  ["5台服务器，3号是leader，如果3号宕机，集群还能正常工作吗？", "--servers 5 --leader 3 --fail 3"],
  ["5台服务器，5号是leader，5号先宕机，然后4号也宕机了，谁当选？", "--servers 5 --leader 5 --fail 5 --fail 4"],
  ["三台服务器，3号是leader，把3号停掉，谁当选？", "--servers 3 --leader 3 --fail 3"],
  [
    "三台服务器，3号是leader，3号宕机，过了一会儿3号恢复了，谁是leader？",
    "--servers 3 --leader 3 --fail 3 --restart 3",
  ],
  ["Five servers, leader 5. Server 5 crashes before server 4 crashes.", "--servers 5 --leader 5 --fail 5 --fail 4"],
  ["Three servers. Server 1 starts, then server 2 starts. Server 3 starts. Who leads?", "--servers 3 --start 1,2,3"],
  ["Five servers, S3 leads. S3 crashes. S1 votes for S2. Who leads?", "--servers 5 --leader 3 --fail 3"],
])("an ordinary exercise is converted to the equivalent flags: %s", async (text, flags) => {
  const { notices } = await readDescription(text, "f");
  expect(findNotice(notices, "read-as")?.args.join(" ")).toBe(`simulate ${flags}`);
});

sampleEach([
  "Five servers, leader 5. Server 5 crashes after server 4 crashes. Who leads?",
  "Five servers, leader 3. A follower crashes. Is there still a leader?",
  "Five servers. Servers 1 and 2 start, server 2 crashes, and then server 3 starts. Who leads?",
  "Five nodes, node 4 leads. The node with the highest id crashes. Who leads?",
  "Three servers. Server 1 has the highest zxid. Who is elected?",
  "Five servers, S5 is the leader. S5 crashes, but S4 had crashed earlier. Who is elected?",
  "Three servers, S3 leads. S3 crashes twice. Who leads?",
  "Five servers, S1 is the leader. Neither S1 nor S2 crashes, but S3 does. Who leads?",
  "Five servers, S5 is the leader. S5 crashes and restarts. Then the leader crashes. Who leads?",
  "Three servers, S3 is the leader. S3 does not answer. Who is elected?",
  "Five servers, leader 3. Half of the followers crash. Who leads?",
  "Three servers. All have zxid 5 except server 1, which has zxid 6. Who wins?",
  "Three servers, S2 was elected. Then S1 crashes. Who leads?",
  "Three servers, leader 1. The leader has zxid 9 and the others have zxid 8. The leader dies. Who wins?",
  "Five servers, S3 is the leader. S1 crashes, and then one more server crashes. Who leads?",
  "5台服务器，5号是leader。5号宕机之前，4号已经宕机了。谁当选？",
  "5台服务器，3号是leader，一台follower宕机了，谁是leader？",
  "5台服务器，只启动了1号和2号，能选出leader吗？",
  "5台服务器，先启动1号，再启动2号，有leader吗？",
  "三台服务器，1号的zxid最大，谁当选？",
  "5台服务器，2号是leader，2号以外的服务器都挂了，还有leader吗？",
  "三台服务器，2号是leader，1号宕机，2号没有宕机，谁是leader？",
  "三台服务器，3号比1号先启动，2号最后启动，谁是leader？",
  "5台服务器，3号是leader，3号在5号之后宕机，谁当选？",
  "三台服务器，1号zxid为8，其余两台zxid为7，谁当选？",
  "三台服务器，3号是leader，3号的数据丢失了，谁是leader？",
  "三台服务器，2号后启动，1号和3号先启动，谁是leader？",
  "5台服务器，3号是leader，3号宕机了两次，谁是leader？",
  "Three servers, leader 3. Server 1 never votes for server 3. Who leads?",
  "Five servers, leader 5. Server 5 crashes. Server 4 crashes first.",
  "Five servers, leader 5. Server 5 crashes. Before that, server 4 crashed.",
  "Five servers, leader 5. Server 5 crashes. Another one follows. Who leads?",
  "Five servers, leader 5. Server 5 crashes, and so does its successor.",
  "Five servers, leader 5. Server 5 crashes. The winner crashes.",
  "Five servers, leader 5. Server 4 or server 5 crashes.",
  "Five servers, leader 5. Server 5 crashes during the vote of server 4.",
  "Three servers. Server 1 starts. Server 2 joins. Server 3 starts. Who leads?",
  "三台服务器，3号后启动，谁是leader？",
  "Five servers, leader 5. Not all servers crash.",
  "Five servers, leader 5. Some followers crash. Who leads?",
  "Five servers, leader 5. Most servers fail. Who leads?",
  "Five servers, leader 5. A majority fails. Who leads?",
  "Five servers, leader 5. A sixth server joins. Who leads?",
  "Five servers. A new server joins. Who leads?",
  "Five servers. Only two are started. Who leads?",
  "Five servers. Three of them start. Who leads?",
  "Five servers start in reverse order. Who leads?",
  "Five servers start one by one, beginning with server 3. Who leads?",
  "Five servers start one by one, from the highest id to the lowest. Who leads?",
  "Three servers. Server 1 starts after server 3. Who leads?",
  "Three servers. Server 1 starts after server 3 has started. Who leads?",
  "Three servers. Server 1 starts. Server 2 starts. Server 3 had started first. Who leads?",
  "Five servers, S3 leads. S3 is slow to vote. Who leads?",
  "Five servers, S3 leads. The power goes out. Who leads?",
  "Five servers, S3 leads. The network fails. Who leads?",
  "Five servers, S3 leads. S3 and two followers crash. Who leads?",
  "Five servers, S3 leads. S3 crashes, and a follower too. Who leads?",
  "Five servers, S3 leads. S1 crashes, then the rest. Who leads?",
  "Five servers, S3 leads. S1 and S2 crash, then one of them restarts. Who leads?",
  "Five servers, S3 leads. S3 crashes after 5 writes. Who leads?",
  "Five servers, S3 leads. S3 crashes. S4 has a higher epoch. Who leads?",
  "Three servers with zxid 5. S1 has the highest zxid. Who leads?",
  "There are 3 servers. Their zxids are 0x100000000000002, 0x100000000000001 and 0x100000000000001. Who wins?",
  "Server 1 starts. Server 2 starts, and there are 5 servers. Server 3 starts.",
  "S1 (1, 8), S2 (2, 9), S3 (3, 9). Who wins among S1 and S2?",
  "5台服务器，3号是leader，其中两台宕机，谁是leader？",
  "5台服务器，3号是leader，半数以上的服务器宕机，谁是leader？",
  "5台服务器，3号是leader，某台服务器宕机，谁是leader？",
  "5台服务器，5号是leader，5号宕机，又有一台宕机，谁是leader？",
  "5台服务器，5号是leader，5号宕机，4号先宕机，谁是leader？",
  "5台服务器，从5号开始依次启动，谁是leader？",
  "5台服务器，前三台启动了，谁是leader？",
  "5台服务器，启动了3台，谁是leader？",
  "三台服务器，1号启动之前2号已经启动，谁是leader？",
  "三台服务器，3号是leader，3号无响应，谁是leader？",
  "三台服务器，3号是leader，3号或2号宕机，谁是leader？",
  "5台服务器，3号是leader，3号宕机，4号的zxid比5号大，谁是leader？",
])("a text is rejected if an event, number, negation or order in it is not understood: %s", async (text) => {
  expect(await problemsOf(text, "f")).toEqual([expect.stringContaining("is not understood")]);
});

test("a zxid written as epoch:counter keeps its epoch", async () => {
  const stdin = "There are 3 servers. Their zxids are 2:1, 1:9 and 1:8. Who wins?";
  const { out } = await run(["simulate", "-", "--json"], { stdin });
  const [header, ...lines] = out
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
  expect(header.cluster.servers).toMatchObject([
    { zxid: "0x200000001" },
    { zxid: "0x100000009" },
    { zxid: "0x100000008" },
  ]);
  expect(lines.at(-1)).toMatchObject({ type: "result", leader: 1 });
});
