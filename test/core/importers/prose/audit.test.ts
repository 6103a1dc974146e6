import fc from "fast-check";
import { expect, test } from "vitest";
import { InputError, readScenario } from "../../../../src/index.ts";
import { run } from "../../../cli/fake-io.ts";
import { seededBy } from "../../../support/property-runs.ts";
import { sampleRuns } from "../../../support/tiers.ts";
import { problemsOf } from "../../scenario/helpers.ts";
import { flagsOf } from "../helpers.ts";

const table = "sid,zxid,role\n1,7,follower\n2,8,follower\n3,9,leader\n";

/** Each opening says that S3 leads. Alone, it takes the path of its key. */
const openings = {
  sentences: ["S3 is the leader.", "Their zxids are all 8. S3 leads.", "3号是leader。"],
  "sentences beside a list": [
    table,
    "S1 (1, 7), S2 (2, 8), S3 (3, 9) leader.",
    "S1 has zxid 7, S2 has zxid 8. S3 leads.",
  ],
  "sentences as a list": ["S2 has zxid 7. S3 is the leader.", "S1 has zxid 7. S3 is the leader."],
};
const sizes = ["N servers.", "There are N nodes.", "We run N instances.", "有N台服务器。", "部署了N个实例。"];

/** Each event, with the step that it means. No run is right for `undefined`. */
const events = [
  ["", ""],
  ["S3 crashes.", "fail 3"],
  ["The leader crashes.", "fail 3"],
  ["3号宕机。", "fail 3"],
  ["S3 pauses.", "pause 3"],
  ["S3 is cut off.", "partition 3"],
  ["S3 crashes, we kill the new leader.", "fail 3,fail"],
  ["The network splits into two groups: S1, S2 and S3.", "partition 1,2"],
  ["The network splits into {1, 2} and {2, 3}.", undefined],
] as const;

const pick = <Item>(items: readonly Item[]) => fc.constantFrom(...items);

test.each(
  Object.entries(openings),
)("the stated size and each event run, or the text is refused: %s", async (path, texts) => {
  const title = pick(["", "Leader crash and restart\n"]);
  const parts = fc.tuple(title, pick(sizes), pick([3, 4, 5]), pick(texts), pick(events), pick([" ", "\n"]));
  const sample = fc.sample(parts, { ...seededBy(path), ...sampleRuns(300) });
  let runCount = 0;
  for (const [heading, size, count, opening, [event, step], joint] of sample) {
    const text = heading + [size.replace("N", String(count)), opening, event].join(opening === table ? "\n" : joint);
    const cluster = await readScenario(text, "-").catch((error: unknown) => {
      if (!(error instanceof InputError)) throw error;
    });
    if (!cluster) continue;
    runCount++;
    expect(cluster.servers.length, text).toBe(count);
    // The servers that a list leaves out go down too.
    const steps = cluster.steps.flatMap(({ action }) => {
      if (action.kind === "partition") return `partition ${action.groups[0]}`;
      return "sids" in action && action.sids.includes(3) ? `${action.kind} 3` : [];
    });
    expect(steps.join(), text).toBe(step);
  }
  expect(runCount / sample.length).toBeGreaterThan(0.2);
});

test("the law's openings reach all three paths", async () => {
  const notesOn = async (stdin: string) => (await run(["simulate", "-"], { stdin })).err;
  // Only sentences need a size. A list has its own, and adds a step only for a sentence beside it.
  for (const text of openings.sentences) expect(await notesOn(text), text).toContain("how many servers");
  for (const text of openings["sentences beside a list"])
    expect(await flagsOf(`${text}\nS3 crashes.`), text).toMatch(/--fail 3$/);
  for (const text of openings["sentences as a list"]) {
    expect((await readScenario(text, "-")).servers, text).toHaveLength(2);
    expect(await notesOn(text), text).not.toContain("understood as");
  }
});

test("sentences that would be a list of two servers run with their stated size", async () => {
  expect(await flagsOf("Three servers. S2 has zxid 7. S3 is the leader and crashes.")).toBe(
    "--servers 3 --zxid -,7,- --leader 3 --fail 3",
  );
});

test.each([
  ["Five servers. Only two are started. Who leads?", "Only two are started.", 5],
  ["5台服务器，前三台启动了，谁是leader？", "5台服务器，前三台启动了，谁是leader？", 5],
  [`Two servers\n${table}`, "Two servers", 3],
  ["Server 1 starts. Server 2 starts, and there are 5 servers.", "Server 2 starts, and there are 5 servers.", 2],
  ["ZooKeeper集群规模为五，依次启动1、2、3号", "ZooKeeper集群规模为五，依次启动1、2、3号", 3],
  ["We need four servers. S1, S2 and S3 start in turn.", "We need four servers.", 3],
  ["S1, S2 and S3 start in turn. S4 votes for S3.", "S4 votes for S3.", 3],
])("a number that contradicts the size is refused: %j", async (text, quoted, size) => {
  expect(await problemsOf(text, "f")).toEqual([
    expect.stringContaining(`"${quoted}" does not match the rest of the text, which gives ${size} servers`),
  ]);
});

test.each([
  "We need three servers. S1, S2 and S3 start in turn.",
  "There are 3 servers. We need five servers. S1, S2 and S3 start in turn.",
  "S1 starts and votes (1, 8). S2 starts and votes (2, 8). S3 starts.",
])("a number that is not larger, a value, and advice beside a stated size all run: %j", async (text) => {
  expect(await flagsOf(text)).toBe("--servers 3 --start 1,2,3");
});

test.each([
  ["An ensemble needs five servers.", `\n${table}`],
  ["A cluster of 5.", `\n${table}`],
  ["集群规模为五", `\n${table}`],
  ["A cluster of five:", " S1 (1, 8), S2 (2, 9), S3 (3, 7)"],
  ["We need five servers.", " S2 has zxid 7. S3 is the leader."],
])("beside a list, a note quotes the larger number in %j", async (words, list) => {
  const { code, err } = await run(["simulate", "-"], { stdin: words + list });
  expect([code, err]).toEqual([0, expect.stringContaining(`ignoring the number of servers in "${words}"`)]);
});

test.each([
  `Results of 12 May\n${table}`,
  "sid,zxid,rack\n1,7,5 nodes\n2,8,\n3,9,",
  "node 1 zxid 8 node 2 zxid 9 node 3 zxid 7",
])("other numbers in and beside a list get no such note: %j", async (stdin) => {
  const { code, err } = await run(["simulate", "-"], { stdin });
  expect([code, err]).toEqual([0, expect.not.stringContaining("number of servers")]);
});

test.each([
  ["Five servers start one by one.", "The whole cluster restarts."],
  ["Five servers. S1 starts.", "Start the others."],
  ["Five servers. S3 leads. S1 crashes.", "Kill a follower."],
  ["Five servers. S3 leads. S3 crashes.", "Start the cluster."],
  ["We have 4 nodes. S2 leads.", "It crashes, we kill the new leader."],
  [table, "Start it."],
  [table, "Start all servers one by one."],
  ["Three servers. S3 leads.", "The network splits S3 from the other two."],
  ["Five servers. S3 leads.", "The network splits into 3 and 2."],
  ["Five servers. S3 leads.", "The network splits into 3 and 2, then it heals."],
  ["Three servers. S3 leads.", "The network splits into 2 groups: S1 and S3."],
])("after %j, the refusal quotes %j, and suggests no step for it", async (text, sentence) => {
  const [problem] = await problemsOf(`${text}\n${sentence}\nWho leads?`, "f");
  expect(problem).toContain(`"${sentence}" is not understood`);
  expect(problem).not.toContain("--partition");
});

test.each([
  ["Three servers. S3 leads. The network splits into 1 and 2, 3.", "--servers 3 --leader 3 --partition 1/2,3"],
  ["Five servers. The start order is 3, 1, 2.", "--servers 5 --start 3,1,2"],
  ["Five servers start together. S3 is the leader. S3 crashes.", "--servers 5 --leader 3 --fail 3"],
  ["Leader crash and restart\nThree servers. S3 is the leader. Who wins?", "--servers 3 --leader 3"],
  ["Leader宕机与重启\n三台服务器，3号是leader，3号宕机。", "--servers 3 --leader 3 --fail 3"],
  ["Leader crash: three servers, S3 is the leader and crashes.", "--servers 3 --leader 3 --fail 3"],
  ["The leader crashes: three servers, S3 is the leader.", "--servers 3 --leader 3 --fail 3"],
  ["同时启动：三台服务器，zxid分别是7、8、9", "--servers 3 --zxid 7,8,9"],
  [`# Leader crash and restart\n${table}S1 crashes.`, "--servers 3 --zxid 7,8,9 --leader 3 --fail 1"],
  [`# The leader crashes\n${table}`, "--servers 3 --zxid 7,8,9 --leader 3 --fail 3"],
  [`leader宕机。\n${table}`, "--servers 3 --zxid 7,8,9 --leader 3 --fail 3"],
])("a sentence gives its steps, and a title gives none: %j", async (text, flags) => {
  expect(await flagsOf(text)).toBe(flags);
});

test.each([
  "Leader crash and restart: three servers, S3 is the leader.",
  "Leader宕机与重启：三台服务器，3号是leader。",
])("words that may be a title or a step are refused: %j", async (text) => {
  const [problem] = await problemsOf(text, "f");
  expect(problem).toContain(`"${text}" is not understood`);
  expect(problem).not.toContain("--restart");
});

test.each(["Leader crashes.", "Kill leader.", "Leader宕机。"])("%s is a sentence, and no title", async (opening) => {
  expect(await flagsOf(`${opening} Three servers, S3 is the leader.`)).toBe("--servers 3 --leader 3 --fail 3");
});

test.each([
  ["Leader crashes", "--fail 3"],
  ["# Leader crashes", "--fail 3"],
  ["Kill the leader", "--fail 3"],
  ["Leader宕机", "--fail 3"],
  ["Leader crashes and restarts", "--fail 3 --restart 3"],
  ["Kill leader and restart", "--fail 3 --restart 3"],
  ["Crash and restart the leader", "--fail 3 --restart 3"],
  ["Followers crash", "--fail 1,2"],
  ["Leader与其他节点断开", "--partition 3/1,2"],
  ["Leader crash", ""],
  ["Leader當機與重啟", ""],
])("an opening line with a verb gives its steps, and one with only nouns is a title: %s", async (opening, steps) => {
  expect(await flagsOf(`${opening}\nThree servers. S3 is the leader.`)).toBe(`--servers 3 --leader 3 ${steps}`.trim());
});

test.each([
  "Leader crash: N servers",
  "Failover drill with N nodes",
  "N节点集群故障演练",
])("an unclear title is skipped only if it counts no more servers than the table has: %s", async (title) => {
  const simulate = (count: string) => run(["simulate", "-"], { stdin: `${title.replace("N", count)}\n${table}` });
  expect(await simulate("3")).toMatchObject({ code: 0, err: expect.stringContaining("ignoring the title") });
  expect(await simulate("5")).toMatchObject({ code: 2, err: expect.stringContaining(title.replace("N", "5")) });
});

test("a title's count may have full-width digits, and a year is not a count", async () => {
  const simulate = (title: string) => run(["simulate", "-"], { stdin: `${title}\n${table}` });
  expect((await simulate("５节点集群故障演练")).code).toBe(2);
  expect(await simulate("2024 cluster outage")).toMatchObject({ code: 0, err: expect.stringContaining("ignoring") });
});

test.each(["实例", "副本", "进程", "容器"])("5个%s is a size", async (noun) => {
  expect(await flagsOf(`5个${noun}，3号是leader，进程挂了`)).toBe("--servers 5 --leader 3 --fail 3");
});

test("a title with a full stop is refused, because it may tell the first steps", async () => {
  const [problem] = await problemsOf("Leader crash and restart. Three servers. S3 is the leader.", "f");
  expect(problem).toContain('"Leader crash and restart." is not understood');
});

test("a note quotes a title only if the text lacks its event", async () => {
  const notesOn = async (story: string) => (await run(["simulate", `Leader crash\nThree servers. ${story}`])).err;
  expect(await notesOn("S3 leads.")).toContain('no step was added for "Leader crash"');
  expect(await notesOn("S3 leads and crashes.")).not.toContain("no step");
});

test("a crash is not lost in silence beside a list whose servers are all up", async () => {
  const { err } = await run(["simulate", "-"], { stdin: "Kill it\nS2 has zxid 7. S3 is the leader." });
  expect(err).toContain('"Kill it"');
});

test.each([
  "One crashes.",
  "Suppose that one crashes.",
  "With two down, who leads?",
  "After these two crashes, who leads?",
  "With two paused, who leads?",
  "One is cut off.",
  "Three restarts.",
  "One is an observer.",
])("a number in letters may be a count, so it is not taken for a sid: %s", async (sentence) => {
  const [problem] = await problemsOf(`Five servers. S3 leads. S3 and S5 crash. ${sentence}`, "f");
  expect(problem).toContain(`"${sentence}" is not understood`);
});

test.each(["Server one crashes.", "1 crashes."])("%s names a server", async (sentence) => {
  expect(await flagsOf(`Five servers. S3 leads. ${sentence}`)).toBe("--servers 5 --leader 3 --fail 1");
});
