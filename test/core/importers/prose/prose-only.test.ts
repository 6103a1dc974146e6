import { expect, test, vi } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../../support/tiers.ts";
import { problemsOf } from "../../scenario/helpers.ts";
import { flagsOf } from "../helpers.ts";

test.each([
  ["There are five servers. S3 is the leader and crashes.", "5 --leader 3 --fail 3"],
  ["I have a 3 node cluster, node 2 is the leader. What happens if node 2 goes down?", "3 --leader 2 --fail 2"],
  ["Five servers start one after another. Which becomes the leader?", "5 --start 1,2,3,4,5"],
  ["Three servers have zxids 7, 9 and 8. Who becomes leader?", "3 --zxid 7,9,8"],
  ["There are 3 servers. Their zxids are 2:1, 1:9 and 1:8.", "3 --zxid 2:1,1:9,1:8"],
  ["Three servers. S3, S1 and S2 have zxids 1, 2 and 3, in that order.", "3 --zxid 2,3,1"],
  ["5 servers with zxids 8, 8, 8, 7, 7. Servers 3 and 4 crash.", "5 --zxid 8,8,8,7,7 --down 3,4"],
  ["Five servers, S3 was the leader. It crashed. We start it.", "5 --leader 3 --fail 3 --restart 3"],
  ["Five servers, S5 leads. S5 fails, and then the new leader fails.", "5 --leader 5 --fail 5 --fail leader"],
  ["5 servers, the network splits into 1,2 and 3,4,5.", "5 --partition 1,2/3,4,5"],
  ["5 servers, the network splits into 1,2 and 5,3,4.", "5 --partition 1,2/3,4,5"],
  ["Five servers. S3 leads. S3 goes down. Which server will be elected, and why?", "5 --leader 3 --fail 3"],
  ["An ensemble has five nodes. Three nodes fail. Can it still elect a leader?", "5 --fail 3,4,5"],
  ["S1, S2 and S3 start in turn.", "3 --start 1,2,3"],
  ["Five servers. S3 leads. S1 and S2 crash. They restart.", "5 --leader 3 --fail 1,2 --restart 1,2"],
  ["Five servers. S1 has zxid 9. S2 has zxid 8. S4 has zxid 8.", "5 --zxid 9,8,-,8,- --down 3,5"],
  ["Leader crash\nThree servers. S3 leads.", "3 --leader 3"],
  ["集群有5个节点，按1到5的顺序依次启动，最后谁是leader？", "5 --start 1,2,3,4,5"],
  ["五個節點，節點4是領導者，節點4當機，請問誰會當選？", "5 --leader 4 --fail 4"],
  ["3台服务器，SID分别为1、2、4，EPOCH分别为1、2、1，ZXID分别为9、8、7", "1,2,4 --zxid 9,8,7 --epoch 1,2,1"],
  ["5台服务器，5号是Leader，5号和4号先后宕机，谁当选？", "5 --leader 5 --fail 5 --fail 4"],
  ["5台服务器，2号是leader，2号宕机后又重启了，谁是leader？", "5 --leader 2 --fail 2 --restart 2"],
  ["7台服务器挂了3台，还能选出leader吗？", "7 --fail 5,6,7"],
])("%j is understood as --servers %s", async (text, flags) => {
  expect(await flagsOf(text)).toBe(`--servers ${flags}`);
});

const crashed = "Five servers. S3 leads. S3 crashes.";

/** Each text, with the only flags that would be right. */
sampleEach([
  [`${crashed} S5 fails the election.`, "5 --leader 3 --fail 3"],
  [`${crashed} S5 stops voting for itself.`, "5 --leader 3 --fail 3"],
  [`${crashed} Is S5 down?`, "5 --leader 3 --fail 3"],
  [`${crashed} S5 is down?`, "5 --leader 3 --fail 3"],
  [`${crashed} 5号停止投票。`, "5 --leader 3 --fail 3"],
  [`${crashed} If the leader fails, a new election begins.`, "5 --leader 3 --fail 3"],
  ["Three servers. S3 leads. S1 is cut off from S3.", "3 --leader 3 --partition 1,2/3,2"],
  ["三台服务器，3号是leader，1号与3号断开连接。", "3 --leader 3 --partition 1,2/3,2"],
  ["If there are five servers and S1, S2, S3 start, who wins?", "5 --start 1+2+3"],
  ["S1, S2 and S3 start in turn. Which of the five servers leads?", "5 --start 1,2,3"],
  ["集群规模为五，1号、2号、3号依次启动。", "5 --start 1,2,3"],
  ["Our five-node ensemble today\nS1, S2 and S3 start in turn.", "5 --start 1,2,3"],
  ["有4个客户端连接。1号、2号、3号依次启动。", "3 --start 1,2,3"],
  ["Five servers, S4 and S5 are observers, all start together.", "5 --observers 4,5 --start 1+2+3+4+5"],
  ["Five servers, S4 and S5 are observers, start one by one.", "5 --observers 4,5 --start 1,2,3,4,5"],
  ["Four servers, S4 is an observer, start them one by one.", "4 --observers 4 --start 1,2,3,4"],
  ["Five servers. S5 leads. S5 pauses. S5 continues.", "5 --leader 5 --pause 5 --resume 5"],
  ["Five servers, leader 5. Server 5 crashes after server 4 crashes.", "5 --leader 5 --fail 4 --fail 5"],
  ["Five servers, leader 5. Server 5 crashes. Server 4 crashes first.", "5 --leader 5 --fail 4 --fail 5"],
  ["Five servers, leader 5. S5 crashes. S4 crashes at the same time.", "5 --leader 5 --fail 5,4"],
  ["Five servers. Server 5 crashes, followed by server 3.", "5 --fail 5 --fail 3"],
  ["三台服务器，2号是leader，1号宕机，2号没有宕机。", "3 --leader 2 --fail 1"],
  ["三台服务器，2号后启动，1号和3号先启动。", "3 --start 1+3,2"],
  ["Five servers start in reverse order.", "5 --start 5,4,3,2,1"],
  ["Three servers. All have zxid 5 except server 1, which has zxid 6.", "3 --zxid 6,5,5"],
  ["Three servers. S3 was the leader. Who wins?", "3 --leader 3 --fail 3"],
  [`${crashed} S3 recovers and rejoins.`, "5 --leader 3 --fail 3 --restart 3"],
  ["Three servers. S3 leads. S3 is cut off. S3 comes back.", "3 --leader 3 --partition 3/1,2 --heal"],
  ["三台服务器，3号是leader，3号暂停，3号恢复。", "3 --leader 3 --pause 3 --resume 3"],
  ["Three servers. S3 leads. S3 almost crashes.", "3 --leader 3"],
  ["三台服务器，3号是leader，2个客户端断开连接。", "3 --leader 3"],
])("%j is read rightly or refused", async (text, flags) => {
  expect([`--servers ${flags}`, undefined]).toContain(await flagsOf(text));
});

sampleEach([
  "S3 pauses for 100 ms and then resumes.",
  "One crashes.",
  "With two down, who leads?",
  "Three started.",
  "Failed: 3",
  "A follower crashes.",
  "Server 4 or server 5 crashes.",
  "S3 crashes after 5 writes.",
  "Stop S1, S2, S3 and S4 crash.",
  "The network splits into 3 and 2.",
  "The network splits into {1, 2, 3} and {3, 4, 5}.",
  "其中两台宕机。",
  "集群同步了2次更新。",
  "leader与1号、2号失联。",
])("%j has no single meaning in flags, and is refused", async (sentence) => {
  expect(await problemsOf(`Five servers. S3 leads. ${sentence}`, "f")).toEqual([expect.stringMatching(/^f:1:25: "/)]);
});

test.each([
  ["Three servers. S4 crashes.", "S4 crashes", "state the whole size once"],
  ["Three servers. There are five servers.", "There are five servers", "state the whole size once"],
  [`${crashed} The leader is down.`, "The leader is down", "name each server"],
  ["Five servers. Two fail. S5 has zxid 9.", "Two fail", "name each server"],
  ["Five servers. S3 leads, both crash.", "both crash", "tell each event once"],
  ["Five servers. S3 leads. All are cut off.", "All are cut off", "name each server"],
  ["Five servers. S1 and S2 start, zxid 5.", "zxid 5", "name each server"],
  [`${crashed} S5 leads.`, "S5 leads", "name only the first leader"],
  ["Three servers. Their zxids are 1, 2.", "Their zxids are 1, 2", "give each server one value"],
  ["Three servers start in turn. S3 never starts.", "S3 never starts", "tell each event once"],
  ["Two servers. S1 crashes at the same time.", "S1 crashes at the same time", "tell each event once"],
  ["Three servers. S1 starts in turn.", "S1 starts in turn", "tell each event once"],
  ["Five servers. What if S1 fails? What if S2 fails?", "What if S2 fails", "tell each event once"],
  ["Five servers. S3 leads. S1 is cut off. S2 is cut off.", "S2 is cut off", "heals before the next one"],
])("in %j, the phrase %j does not fit, and the error says why", async (text, clause, advice) => {
  const place = `f:1:${text.lastIndexOf(clause) + 1}`;
  expect(await problemsOf(text, "f")).toEqual([expect.stringMatching(`^${place}: "${clause}" .*${advice}`)]);
});

sampleEach([
  ["S3 goes belly-up.", "--fail"],
  ["S3 is started last.", "--start"],
  ["S3 pauses briefly.", "--pause"],
  ["S3 cannot reach S1.", "--partition"],
])("the refusal of %j shows one story with %s, in phrases and in flags", async (sentence, flag) => {
  for (const language of ["en", "zh-CN", "zh-TW"]) {
    const { code, out, err } = await run(["simulate", `Three servers, S3 leads, ${sentence}`, "--lang", language]);
    expect({ code, out }).toEqual({ code: 2, out: "" });
    expect(err).toContain(`"${sentence}"`);
    const [, story = "", flags = ""] =
      /(?:such as: |[“「])(.*)(?: Or use|[”」]).*zk-elect .*simulate (.*)\n$/.exec(err) ?? [];
    expect(flags).toContain(flag);
    expect(await flagsOf(story)).toBe(flags);
    expect((await run(["simulate", ...flags.split(" ")])).code).toBe(0);
  }
});

test.each(["S1 starts.", "S1 has zxid 8."])("%j alone does not say how many servers there are", async (text) => {
  expect(await problemsOf(text, "f")).toEqual([expect.stringContaining("how many servers there are")]);
});

test("a sentence that can be cut in two ways is refused", async () => {
  expect(await problemsOf("Five servers. Stop S1, S2, S3 and S4 pause.", "f")).toEqual([
    expect.stringContaining('"Stop S1, S2, S3 and S4 pause." is not understood'),
  ]);
});

test("the end of a list of zxids is not taken for servers", async () => {
  expect(await problemsOf("Three servers with zxids 3, 2 and 1 start together.", "f")).toHaveLength(1);
  expect(await problemsOf("Three servers with zxids 3, 2, 1 start together.", "f")).toHaveLength(1);
  expect(await flagsOf("Three servers with zxid 3, S2 and S1 start.")).toBe("--servers 3 --zxid 3 --start 2+1");
});

test("a running server may restart, but cannot come back", async () => {
  expect(await flagsOf("Three servers. S2 leads. S1 restarts.")).toBe("--servers 3 --leader 2 --restart 1");
  expect(await problemsOf("Three servers. S2 leads. S1 comes back.", "f")).toEqual([
    expect.stringContaining('"S1 comes back" does not fit'),
  ]);
});

const story = "Five servers. S3 leads. S3 crashes.";

test.each([
  " Which side elects a leader?",
  " Describe the election, and explain your answer.",
  " Who wins, and in how many rounds?",
  " Show the votes of each round. Why does the winner win?",
  " 请写出选举过程。",
  " 哪一台会当选？",
  " 請畫出每一輪的投票，並說明原因。",
])("the closing words %j change nothing", async (closing) => {
  expect(await flagsOf(story + closing)).toBe("--servers 5 --leader 3 --fail 3");
});

test.each([
  " Who would replace it?",
  " Describe the election after the leader fails.",
  " Describe the election of a new leader.",
  " Describe the election. S3 restarts.",
  " The winner wins a vote.",
  " 请写出逐台开机的选举过程。",
  " 请写出一台一台的选举过程。",
  " 请写出重新选举的过程。",
])(
  "the words %j are refused, because they may imply an event, ask nothing, or do not close the text",
  async (closing) => {
    expect(await problemsOf(story + closing, "f")).toEqual([expect.stringContaining("is not understood")]);
  },
);

test("a question that is typed as the argument is no pattern of files", async () => {
  for (const text of ["3 servers. Who wins?", "Four servers. The network splits into {1,2} and {3,4}. Who wins?"]) {
    expect((await run(["explain", text])).code).toBe(0);
  }
});

test.each([
  ["Three servers. S3 explodes, S2 crashes. Does it lead again?", "S3 explodes", false],
  ["Three servers. Then, S1, S2 explode, who wins?", "Then, S1, S2 explode", false],
  ["Three servers. S3 crashes, does it lead again?", "does it lead again?", true],
  [
    "当前场景为 server1 ,server2 出现故障 , server3 的 zxid = 9 , server4 和 server5 的 zxid 为 8",
    "当前场景为 server1 ,server2 出现故障",
    false,
  ],
])("the refusal of %j quotes only %j", async (text, clause, blamesQuestion) => {
  const [problem] = await problemsOf(text, "f");
  expect(problem).toContain(`"${clause}" is not understood`);
  expect(problem?.includes("leave out the question")).toBe(blamesQuestion);
});

test.each([
  ["想象有三台机器在开会", "en", /such as: (有3台服务器.*) Or use/],
  ["Picture 3 servers in a shed.", "zh-CN", /“(There are 3 servers.*)”/],
  ["想象有三台機器在開會", "zh-TW", /「(有 ?3 ?[台臺]伺服器.*)」/],
])(
  "the refusal of %j with --lang %s shows phrases in the text's language, which run",
  async (text, language, example) => {
    const [, phrases = ""] = example.exec((await run(["simulate", text, "--lang", language])).err) ?? [];
    expect(await flagsOf(phrases)).toBe("--servers 3 --zxid 8,7,8 --leader 3 --fail 3 --restart 3");
  },
);

test.each([
  "S1 crashes. S1 crashes.",
  "S1 resumes.",
  "S1 leads. S1 observes.",
  "S3 leads. S3 starts.",
  "S3 has epoch 1:2.",
  "S3 has zxid 99999999999999999999999.",
  "S1 starts. The leader crashes.",
])("the refusal of %j blames no flag", async (sentences) => {
  const { code, err } = await run(["simulate", `Three servers. ${sentences}`]);
  expect([code, err.replace(/Or use flags.*/, "")]).toEqual([2, expect.not.stringContaining("--")]);
});

test("a flag that is typed next to sentences keeps its error", async () => {
  expect((await run(["simulate", story, "--fail", "9"])).err).toContain("--fail: no server 9");
});

test("unlisted servers are not taken as down if that leaves no quorum", async () => {
  const text = "There are 5 servers. S1 has zxid 9. S2 has zxid 8.";
  expect(await problemsOf(text, "f")).toEqual([expect.stringContaining("give their zxids, or say that they are down")]);
  expect(await flagsOf(`${text} S3, S4 and S5 are down.`)).toContain("--down 3,4,5");
  expect(await flagsOf(`${text} The others have zxid 7.`)).toBe("--servers 5 --zxid 9,8,7,7,7");
  expect(await flagsOf(`${text} S4 and S5 are observers.`)).toContain("--down 3,4,5");
});

slowTest.each(["There are 5 servers.", "sid,zxid\n1,8\n2,8\n3,8\n"])(
  "after %j, reading stops at the limit of clauses",
  async (start) => {
    const line = `S3 crashes${" and restarts and crashes".repeat(35)}.\n`;
    const countAttempts = async (lineCount: number) => {
      // Each attempt at a phrase normalizes its text.
      using normalize = vi.spyOn(String.prototype, "normalize");
      const problems = await problemsOf(`${start}\n${line.repeat(lineCount)}`, "f");
      expect(problems).toEqual([expect.stringContaining("more than 200 clauses")]);
      return normalize.mock.calls.length;
    };
    expect(await countAttempts(100)).toBeLessThan(3 * (await countAttempts(10)));
  },
);

test("a text without a size is asked for one", async () => {
  const { code, err } = await run(["simulate", "3号是leader，3号宕机"]);
  expect([code, err]).toEqual([2, expect.stringMatching(/cannot tell from ".*" how many servers there are/)]);
});

test("a title above sentences is refused if it tells an event of a named server", async () => {
  expect(await problemsOf("After S2 crashed\nThree servers. S3 leads.", "f")).toEqual([
    expect.stringMatching(/^f:1:1: "After S2 crashed" is not understood, and may change the result/),
  ]);
});

slowTest("a text may have 200 clauses, and one sentence the zxids of 99 servers", async () => {
  const write = (count: number) => `Three servers.${" Who wins?".repeat(count - 1)}`;
  expect(await flagsOf(write(200))).toBe("--servers 3");
  expect(await problemsOf(write(201), "f")).toEqual([expect.stringContaining("more than 200 clauses")]);
  const zxids = Array.from({ length: 99 }, (_, at) => at).join();
  expect(await flagsOf(`99 servers. Their zxids are ${zxids}.`)).toBe(`--servers 99 --zxid ${zxids}`);
});
