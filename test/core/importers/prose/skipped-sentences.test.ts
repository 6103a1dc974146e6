import fc from "fast-check";
import { expect, test } from "vitest";
import { InputError } from "../../../../src/core/errors/input-error.ts";
import { readDescription } from "../../../../src/core/importers/read-scenario-text.ts";
import { findNotice } from "../../../../src/core/scenario/model/import-notice.ts";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach, sampleRuns, slowTest } from "../../../support/tiers.ts";
import { problemsOf } from "../../scenario/helpers.ts";
import { flagsOf } from "../helpers.ts";

const led = "Five servers. S3 is the leader.";
const table = "sid,zxid,role\n1,8,follower\n2,9,follower\n3,9,leader\n";

async function notesOn(stdin: string, ...options: string[]): Promise<string[]> {
  const { err } = await run(["simulate", "-", ...options], { stdin });
  return err.split("\n").filter((line) => /no step was added|添加步骤/.test(line));
}

// None of these has an event that a sentence below would only repeat.
const stories = [
  ["Five servers start one by one."],
  ["Five servers.", "S3 is the leader."],
  ["Five servers.", "S3 is the leader.", "S4 crashes.", "Who leads?"],
  ["Five servers with zxids 8, 8, 8, 7, 7.", "S3 is the leader.", "S3 is cut off from the rest."],
  ["Five servers.", "Server 3 starts and votes for itself.", "Server 4 starts."],
  ["5台服务器，3号是leader。", "4号宕机。", "谁是leader？"],
  [table],
  ["S1 (1, 8), S2 (2, 9), S3 (3, 9) leader.", "Who leads?"],
];

const combine = (...parts: string[][]) =>
  fc.tuple(...parts.map((words) => fc.constantFrom(...words))).map((chosen) => chosen.join(""));

const englishEvent = combine(
  ["", "Then ", "After ", "If ", "When ", "Usually "],
  ["S2 ", "the leader ", "a follower ", "a client ", "a new server ", "the last one ", "the network "],
  [
    "crashes",
    "goes down",
    "restarts",
    "joins",
    "is isolated",
    "splits",
    "pauses",
    "writes a value",
    "creates a znode",
    "is added",
  ],
  [".", ", the others elect a new one.", " and the others vote."],
);
const chineseEvent = combine(
  ["", "然后", "如果", "当"],
  ["2号", "leader", "一台follower", "客户端", "新节点", "网络"],
  ["宕机", "挂掉", "重启", "加入", "被隔离", "分区", "暂停", "写入数据", "写了一条数据", "扩容"],
  ["。", "后，剩下的服务器重新选举。", "时，集群可以继续工作。"],
);

slowTest("a sentence about an event changes the command, is quoted in a note, or is refused", async () => {
  const property = fc.asyncProperty(
    fc.constantFrom(...stories),
    fc.oneof(englishEvent, chineseEvent),
    fc.nat(),
    async (story, event, place) => {
      const text = story.toSpliced(place % (story.length + 1), 0, event).join("\n");
      const before = await flagsOf(story.join("\n"));
      const after = await readDescription(text, "f").catch((error: unknown) => {
        if (!(error instanceof InputError)) throw error;
      });
      if (!after || after.faults.length > 0 || (await flagsOf(text)) !== before) return;
      const { sentences = [] } = findNotice(after.notices, "skipped-sentences") ?? {};
      const { unread = [] } = findNotice(after.notices, "unread-fields") ?? {};
      const quoted = [...sentences, ...unread].flatMap(({ text }) => text?.normalize("NFKC") ?? []);
      expect(
        quoted.filter((part) => event.normalize("NFKC").includes(part)),
        text,
      ).not.toEqual([]);
    },
  );
  await fc.assert(property, sampleRuns(1000));
});

test.each([
  ["Five servers start one by one.", "After the leader crashes, the others elect a new one.", "--fail"],
  ["三台服务器的 zxid 分别是 6、5、20。", "机房断电后，集群重新选举。", "--fail"],
  [led, "A client creates a znode.", "--write"],
  [led, "There are no writes at first, then a client writes.", "--write"],
  [led, "A write is not committed.", "--write"],
  [led, "客户端不断写入数据。", "--write"],
  [led, "If the network splits, only one side can lead.", "--partition"],
  [led, "A new server is added.", "--members"],
  [table, "写入数据", "--write"],
  [table, "Five servers may start one by one.", "--start"],
])("the note quotes a skipped sentence, and names its flag: %j, then %j", async (text, sentence, flag) => {
  expect(await notesOn(`${text}\n${sentence}`)).toEqual([
    `zk-elect: note: no step was added for "${sentence}"; to simulate such an event, use ${flag}`,
  ]);
});

test.each([
  [`${led} S2 crashes and a client writes a value.`, "and a client writes a value."],
  ["5台服务器，3号是leader，客户端写入一条数据，然后3号宕机。", "客户端写入一条数据，"],
])("the note does not quote the clauses that added steps: %s", async (text, clause) => {
  expect(await notesOn(text)).toEqual([expect.stringContaining(`for "${clause}";`)]);
});

sampleEach([
  ["Three servers. S1 starts, but it cannot reach a majority. S2 starts.", "--servers 3 --start 1,2"],
  ["Three servers. S1 starts but cannot reach a quorum.", "--servers 3 --start 1"],
  ["Four servers. S1 starts. S2 starts but cannot reach a majority.", "--servers 4 --start 1,2"],
  ["Three servers. S1 and S2 start, but they cannot reach a majority.", "--servers 3 --start 1+2 --partition 1,2/3"],
  ["Three servers. S1 starts. S2 starts but cannot reach a majority.", "--servers 3 --start 1,2 --partition 2/1,3"],
  [
    "Three servers. S1, S2 and S3 start, and then S3 cannot reach a majority.",
    "--servers 3 --start 1+2+3 --partition 3/1,2",
  ],
  ["Three servers. S1 starts and S2 cannot reach a majority.", "--servers 3 --start 1 --partition 2/1,3"],
  ["Three servers. S3 is the leader. It cannot reach a majority.", "--servers 3 --leader 3 --partition 3/1,2"],
  ["Three servers. S1 starts, but it cannot reach the others.", "--servers 3 --start 1 --partition 1/2,3"],
])("a server without a majority is cut off, unless too few have started: %s", async (text, flags) => {
  expect(await flagsOf(text)).toBe(flags);
  expect(await notesOn(text)).toEqual([]);
});

test("the note quotes an event in unknown words", async () => {
  expect(await notesOn(`${led} The power goes out.`)).toEqual([
    expect.stringContaining('for "The power goes out."; if'),
  ]);
  expect(await notesOn(`${table}The power goes out.`, "--lang", "zh")).toEqual([expect.stringContaining("goes out")]);
});

test("in an article, the note quotes three sentences, those with events first, and counts the rest", async () => {
  const article = `${led} It is a nice day. Servers may crash. Clients write data. A server is added. Links can split.`;
  expect(await notesOn(article.replace("It is a nice day", "The sun shines"))).toEqual([
    'zk-elect: note: no step was added for "Servers may crash.", "Clients write data.", "A server is added." and 2 more; to simulate such events, use --fail, --write, --members and --partition',
  ]);
});

test.each([
  ["五台服务器，3号是leader。", "今天天气很好！", "如果网络分区，少数派无法选举。"],
  ["五台服务器……３号是leader。", "客户端写入数据（两条）。", "如果Ｌｅａｄｅｒ宕机，其他服务器会重新投票。"],
  [table, "If the leader fails, the others vote.", "写入数据"],
])("the note quotes sentences as they are written, and in their order: %j, %j, %j", async (text, first, second) => {
  expect(await notesOn(`${text}\n${first}\n${second}`)).toEqual([
    expect.stringContaining(`for "${first}" and "${second}";`),
  ]);
});

test("an error quotes a sentence as it is written", async () => {
  expect(await problemsOf("五台服务器。３号着火了，谁当选？", "f")).toEqual([
    expect.stringContaining('"３号着火了，谁当选？" is not understood'),
  ]);
});

test("the note hides a secret in full-width characters", async () => {
  expect(await notesOn(`${led} A client writes password＝hush.`)).toEqual([expect.not.stringContaining("hush")]);
});

test("the note quotes a repeated sentence once", async () => {
  expect(await notesOn(`${led} A client writes. A client writes.`)).toEqual([
    expect.stringContaining('for "A client writes."; to'),
  ]);
});

test("the flags in a refusal have the size that the text gives later", async () => {
  expect(await problemsOf("S1 starts. S2 starts. S2 explodes. There are five servers.", "f")).toEqual([
    expect.stringContaining("Understood so far: zk-elect simulate --servers 5 --start 1,2"),
  ]);
});

test("the note shows the event in a long sentence, but no secret", async () => {
  const opening = "Much later on that very long and rather rainy day in the office,";
  expect(await notesOn(`${led} ${opening} a client writes.`)).toEqual([expect.stringContaining('"a client writes."')]);
  expect((await notesOn(`${led} ${opening} we use password=top,write,hush now.`)).join()).not.toContain("top");
  expect((await notesOn(`${led} S1 crashes, we use password=top,write,hush.`)).join()).not.toContain('"write,"');
});

test.each([
  "An exercise for today\nFive servers start together. Who leads at startup? Explain your answer.",
  `${led} S3 crashes. After it crashes, who leads?`,
  `${led} S3 crashes. Who leads after the crash?`,
  `${led} S3 crashes and the others do not fail. Each server votes.`,
  `${led} If the leader fails, the others vote. Who leads?`,
  "Five servers. S5 never starts.",
  `${led} There are no writes. S3 crashes.`,
  `${led} No client writes anything. Nothing is written. Clients do not write.`,
  "五台服务器依次启动，没有数据写入，3号宕机。",
  "五台服务器依次启动。期间没有任何写操作。客户端不写数据。",
  "Five servers. Start all servers.",
  "三台服务器依次启动，谁是leader？请写出理由。",
  "三台服务器依次启动。谁是leader？请写一下过程。",
  "Three servers start one by one. Write your answer in the table.",
  `${led} S3 crashes. The zxid is the id of the last committed transaction.`,
  `${led} S3 crashes. S5 crashes. They are both down.`,
  `Data stored on each server\n${table}`,
  `The servers of our test lab\n${table}`,
  "sid,zxid,last write\n1,8,today\n2,9,today\n3,9,today",
])("a text whose events are all simulated gets no such note: %j", async (text) => {
  expect(await problemsOf(text, "f")).toEqual([]);
  expect(await notesOn(text)).toEqual([]);
});

test.each([
  `${led} The last one crashes.`,
  `${led} The first crashes.`,
  `${led} The other one is cut off.`,
  `${led} Kill the last server.`,
  `${led} Kill a follower.`,
  `${led} We kill a follower.`,
  "Three servers start one at a time.",
  `${led} S4 is an observer. Kill a follower.`,
  `${led} Stop the other server.`,
  `${led} Stop the servers.`,
  `${led} 1/2 crash.`,
  `${led} Kill half of the followers.`,
  `${led} Start half of the servers.`,
  `${led} S4 is a follower. That one crashes.`,
  `${led} S1 and S2 crash. That one restarts.`,
  "5台服务器，3号是leader，停掉半数的服务器。",
  "5台服务器，3号是leader，半数follower被隔离。",
  "Three servers. S1 starts. S2 starts. Kill a follower.",
  "Three servers. S1 starts. The other two start.",
  "Five servers. The leader is the last one.",
  "Five servers start in the order 3, 1, 5, 2, 4. The last two crash.",
  `${led} Kill 1-2.`,
  `${led} S1 and S2 are followers. They crash.`,
  `${led} S1 and S2 crash. Restart a server.`,
  `${led} Stop S3, then start the others.`,
  `${led} S3 crashes and a server starts.`,
  `${led} Stop S3. Start S3 and S4.`,
  `${led} Stop S1 and S2. Start S1. S2 starts first.`,
  "Five servers. The first two crash.",
  "Five servers. The first three start.",
  "Five servers. The last one is the leader.",
  "Five servers. The last server has zxid 9.",
  "Three servers. S3 has zxid 9. The other two have zxid 8.",
  "5台服务器。最早的两台宕机。",
])("a text is refused if the parser would pick other servers than it means: %s", async (text) => {
  expect(await problemsOf(text, "f")).toEqual([expect.stringContaining("is not understood")]);
});

sampleEach([
  ["Five servers. The last two crash.", "--servers 5 --fail 4,5"],
  ["Five servers start one by one. The last one crashes.", "--servers 5 --start 1,2,3,4,5 --fail 5"],
  ["Five servers. S2 is the first server to crash.", "--servers 5 --fail 2"],
  ["Five servers start in the order 3, 1, 5, 2, 4. The last one crashes.", "--servers 5 --start 3,1,5,2,4 --fail 4"],
  ["Five servers start in the order 3, 1, 5, 2, 4. The first one crashes.", "--servers 5 --start 3,1,5,2,4 --fail 3"],
  ["Three servers start one by one. The last one is the leader. It crashes.", "--servers 3 --start 1,2,3 --fail 3"],
  ["Five servers. The first one is the leader. It crashes.", "--servers 5 --leader 1 --fail 1"],
  ["Three servers. S2 and S3 start. The other one starts later.", "--servers 3 --start 2+3,1"],
  ["Three servers. S2 is the leader. S1 crashes. The other one crashes.", "--servers 3 --leader 2 --fail 1 --fail 3"],
  ["Five servers. At first two servers crash.", "--servers 5 --fail 4,5"],
  ["三台服务器，最后的zxid分别是8、9、7。", "--servers 3 --zxid 8,9,7"],
  [`${led} S4 crashes. That one restarts.`, "--servers 5 --leader 3 --fail 4 --restart 4"],
  [`${led} Stop that node. Start it again.`, "--servers 5 --leader 3 --fail 3 --restart 3"],
  [`${led} 停掉1号和2号服务器。`, "--servers 5 --leader 3 --fail 1,2"],
  [`${led} Kill a server in the cluster.`, "--servers 5 --leader 3 --fail 3"],
  [`${led} When it crashes they elect a new leader.`, "--servers 5 --leader 3 --fail 3"],
  [`${led} S1 crashes. Restart a follower. Kill a follower.`, "--servers 5 --leader 3 --fail 1 --restart 1 --fail 1"],
  [`${led} S3 crashes. S3 restarts. Kill a follower.`, "--servers 5 --leader 3 --fail 3 --restart 3 --fail 3"],
  ["Three servers. S1 starts. S2 starts. S3 starts. Kill a follower.", "--servers 3 --start 1,2,3 --fail 3"],
  [`${led} Stop all servers. Restart them.`, "--servers 5 --leader 3 --fail 1,2,3,4,5 --restart 1,2,3,4,5"],
  [`${led} Kill the followers.`, "--servers 5 --leader 3 --fail 1,2,4,5"],
  [`${led} S1 crashes. Stop the others.`, "--servers 5 --leader 3 --fail 1 --fail 2,3,4,5"],
  ["Two servers. The network splits into servers 1/2.", "--servers 2 --partition 1/2"],
  [`${led} Server one crashes.`, "--servers 5 --leader 3 --fail 1"],
  [`${led} S1 and S2 crash. Restart the servers.`, "--servers 5 --leader 3 --fail 1,2 --restart 1,2"],
  [`${led} S1 crashes. S2 crashes. After they crash, who leads?`, "--servers 5 --leader 3 --fail 1 --fail 2"],
  [`${led} Servers 1/2/4 crash.`, "--servers 5 --leader 3 --fail 1,2,4"],
  ["3台服务器，myid为1/2/4，同时启动。", "--servers 1,2,4"],
  ["3台服务器，myid为1/2/3，1号是leader。", "--servers 3 --leader 1"],
  ["Two servers with zxids 9/8.", "--servers 2 --zxid 9,8"],
  ["Three servers. The network splits into servers 1/2,3.", "--servers 3 --partition 1/2,3"],
  [`${led} Stop S3. Start S3.`, "--servers 5 --leader 3 --fail 3 --restart 3"],
  [
    `${led} Stop the leader. Start S3. Stop S2. Start S2.`,
    "--servers 5 --leader 3 --fail 3 --restart 3 --fail 2 --restart 2",
  ],
  [`${led} Stop S2. Stop S3, then start S2.`, "--servers 5 --leader 3 --fail 2 --fail 3 --restart 2"],
  ["Three servers. S1 starts. S2 starts. Stop S2. Start S2.", "--servers 3 --start 1,2 --fail 2 --restart 2"],
  [`${led} Stop S1 and S2. S2 and S1 start in turn.`, "--servers 5 --leader 3 --fail 1,2 --restart 2 --restart 1"],
  ["注: 共5个节点, 3号是leader, 3号宕机", "--servers 5 --leader 3 --fail 3"],
  ["Q: three servers.", "--servers 3"],
])("the servers are read as they are meant: %s", async (text, flags) => {
  expect(await flagsOf(text)).toBe(flags);
});

test("a mistyped field is not taken for the label of a sentence", async () => {
  expect((await problemsOf("titel: my test", "f")).join()).toContain('"titel"');
});
