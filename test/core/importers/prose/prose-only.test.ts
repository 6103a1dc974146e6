import { expect, test } from "vitest";
import { readDescription } from "../../../../src/core/importers/read-scenario-text.ts";
import { findNotice } from "../../../../src/core/scenario/model/import-notice.ts";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { problemsOf } from "../../scenario/helpers.ts";
import { leaderOf } from "./sample-texts.ts";

sampleEach([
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
])(
  "the events are simulated in order, and the first note shows how the text was read: %s",
  async (stdin, flags, leader) => {
    const { out, err } = await run(["simulate", "-", "--json"], { stdin });
    expect(err.split("\n")[0]).toBe(`zk-elect: note: your text was understood as: ${flags}`);
    expect(JSON.parse(out.trim().split("\n").at(-1) ?? "").leader).toBe(leader);
  },
);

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
  "S1 (1, 8), S2 (2, 9), S3 (3, 9). Who wins among S1 and S2?",
  "5台服务器，3号是leader，其中两台宕机，谁是leader？",
  "5台服务器，3号是leader，半数以上的服务器宕机，谁是leader？",
  "5台服务器，3号是leader，某台服务器宕机，谁是leader？",
  "5台服务器，5号是leader，5号宕机，又有一台宕机，谁是leader？",
  "5台服务器，5号是leader，5号宕机，4号先宕机，谁是leader？",
  "5台服务器，从5号开始依次启动，谁是leader？",
  "三台服务器，1号启动之前2号已经启动，谁是leader？",
  "三台服务器，3号是leader，3号无响应，谁是leader？",
  "三台服务器，3号是leader，3号或2号宕机，谁是leader？",
  "5台服务器，3号是leader，3号宕机，4号的zxid比5号大，谁是leader？",
])("a text is rejected if an event, number, negation or order in it is not understood: %s", async (text) => {
  expect(await problemsOf(text, "f")).toEqual([expect.stringContaining("is not understood")]);
});

test("a count of started servers is refused, with the advice to name them", async () => {
  const problems = await problemsOf("5台服务器，启动了3台，谁是leader？", "f");
  expect(problems).toEqual([expect.stringContaining("name each server")]);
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
