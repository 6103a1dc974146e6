import { expect, test } from "vitest";
import { builtinScenarios } from "../../../src/core/importers/builtin-scenarios.ts";
import { sample } from "../../support/tiers.ts";
import { argumentsOf, run } from "../fake-io.ts";
import { expectToFit, screensOf, typeLines } from "./screens.ts";

const packed = (text = "") => text.replace(/\s/g, "");
/** Without the command at its end. */
const explain = async (flags: string) =>
  packed((await run(`explain ${flags}`.split(" "))).out.replace(/^ +zk-elect .*/m, ""));

test.each([
  ["why", "--brief"],
  ["Why?", "--brief"],
  ["who leads?", "--brief"],
  ["is there a leader", "--brief"],
  ["why did S2 win the election?", "--brief"],
  ["why 2", "--brief"],
  ["why not 4", "--why-not 4"],
  ["why 4", "--why-not 4"],
  ["Why didn't server 4 become the leader?", "--why-not 4"],
  ["why did S2 beat S4", "--why-not 4"],
  ["why can't S4 win?", "--why-not 4"],
  ["why does S4 follow S2?", "--why-not 4"],
  ["有没有leader", "--brief --lang zh-CN"],
  ["现在的leader是哪一台？", "--brief --lang zh-CN"],
  ["为什么5号不是leader？", "--why-not 5 --lang zh-CN"],
  ["S5怎么了", "--why-not 5 --lang zh-CN"],
  ["服务器4怎么没当选", "--why-not 4 --lang zh-CN"],
  ["why not S4 ?", "--why-not 4"],
  ["为什么", "--brief --lang zh-CN"],
  ["为什么不是４？", "--why-not 4 --lang zh-CN"],
  ["為什麼不是 S4 呢", "--why-not 4 --lang zh-TW"],
])("%s prints what explain %s prints, and the position stays", async (line, flags) => {
  const lang = / --lang .*/.exec(flags)?.[0] ?? "";
  const [, last = "", answered = "", next] = await typeLines(`simulate --play${lang}`, ["5", line, "b"]);
  expect(packed(answered)).toContain(await explain(`five-server-restart ${flags}`));
  expect(answered).not.toMatch(/--what-if|Nearest match|最接近/);
  expect(answered.split("\n").at(-1)).toBe(last.split("\n").at(-1));
  expectToFit(answered);
  expect(next).toMatch(/Row 4 of|第 4\//);
});

test("a question is about the run up to the step in view, with the typed steps", async () => {
  const lines = ["2", "why", "9", "why not 2", "fail 3", "why"];
  const [, , early, , loser = "", , typed] = await typeLines("simulate five-server-cold-start --play", lines);
  expect(packed(early)).toContain(await explain("--servers 5 --start 1 --brief"));
  expect(packed(typed)).toContain(await explain("--servers 5 --start 1,2,3 --fail 3 --brief"));
  expect(packed(loser)).toContain(await explain("--servers 5 --start 1,2,3 --why-not 2"));
});

test("a question at the result keeps the prompt, and is not about a later expectation", async () => {
  const [, , result = "", answered] = await typeLines("simulate --play", ["9", "", "why"]);
  expect(answered).toContain(result.split("\n").at(-1));
  const files = { "a.yaml": "servers: 3\nleader: 3\nsteps: [{ fail: 3 }]\nexpect: { leader: 2 }\n" };
  const { out } = await run(["simulate", "a.yaml", "--play"], { columns: 80, isTyped: true, stdin: "\nwhy\n", files });
  expect(out).toMatch(/\nS3 /);
  expect(out).not.toContain("expected");
});

test.each([
  ["five-server-restart", "why did S3 fail", "--why-not 3"],
  ["five-server-cold-start", "S5 has the biggest id, so why isn't it the leader?", "--why-not 5"],
  ["five-server-restart", "why not 1,4", "--why-not 1"],
  ["five-server-restart", "why 10 s later?", "--brief"],
  ["five-server-restart", "why did the leader give up?", "--brief"],
  ["five-server-restart", "what is the zxid of S4?", "--why-not 4"],
  ["five-server-restart", "what just happened?", "--brief"],
  ["five-server-restart", "what happens if S3 comes back?", "--why-not 3"],
  ["five-server-restart", "what if S3 had not failed?", "--why-not 3"],
  ["five-server-restart", "who was the leader?", "--brief"],
  ["five-server-restart", "谁输了", "--brief"],
  ["five-server-restart", "why was S3 elected?", "--why-not 3"],
  ["five-server-restart", "为什么3号赢了", "--why-not 3"],
  ["five-server-restart", "why did S2 lose?", "--brief"],
  ["five-server-restart", "why is there no leader?", "--brief"],
  ["five-server-restart", "S1选了谁", "--why-not 1"],
  ["five-server-restart", "will S3 be the leader again?", "--why-not 3"],
  ["five-server-restart", "which server has no leader?", "--brief"],
  ["grow-badly", "why not 2", "--brief"],
  ["grow-badly", "who leads?", "--brief"],
  ["raft-leader-fails", "why not 4", "--brief"],
])("in %s, %s gets explain %s, and is told that this may not be its answer", async (name, line, flags) => {
  const [, , answered] = await typeLines(`simulate ${name} --play`, ["99", line]);
  const doubt = packed("Nearest match (it may not cover your whole question):");
  expect(packed(answered)).toContain(doubt + (await explain(`${name} ${flags}`)));
});

test.each([
  ["what is an internal vote?", "Best match"],
  ["为什么每台服务器一开始都投给自己？", "Nearest match"],
])("a definition is a sure answer only if the question does not ask why: %s", async (line, heading) => {
  const [, , answered] = await typeLines("simulate --play", ["5", line]);
  expect(answered).toContain(heading);
  expect(packed(answered)).toContain(packed("starts by voting for itself"));
});

test.each([
  ["what is an epoch?", "one leader's time in office"],
  ["什么是脑裂", "a failure in which two leaders"],
  ["split brain", "a failure in which two leaders"],
  ["Why do we need a majority?", "Why more than half?"],
  ["why is there a leader?", "Why is there a leader?"],
  ["why do we have a leader?", "Why is there a leader?"],
  ["为什么有leader", "Why is there a leader?"],
  ["why only one leader?", "Why is there a leader?"],
  ["why 5 servers", "With 5 servers, 3 must be up"],
  ["why was there an election?", "When is there an election?"],
  ["为什么要重新选举", "When is there an election?"],
  ["why does S4 have zxid 1:0?", "the start of epoch 1"],
  ["what does (2, 8) mean?", "a proposal for who should lead"],
  ["can an observer become leader?", "It is never elected"],
  ["how is this different from Raft?", "How do Zab and Raft differ?"],
  ["zxid相同怎么办", "On a tie, the highest id won"],
  ["how does a new server find the leader?", "a late server uses them"],
  ["需要几票才能当选", "Five voters need three votes"],
  ["why do we need 3 votes when only 3 servers are alive?", "Five voters need three votes"],
  ["can a server vote for itself?", "starts by voting for itself"],
  ["为什么一开始都投给自己", "starts by voting for itself"],
  ["why are there two rounds?", "one exchange of votes"],
  ["只启动两台的时候为啥还没有leader", "Two servers work only while both are up"],
  ["现在还能写吗", "When is the service available?"],
  ["does the highest id always win?", '"The largest server id always wins."'],
])("%s gets the start of an entry of rules, and a command that prints it too", async (line, start) => {
  const [, , answered = ""] = await typeLines("simulate --play", ["99", line]);
  expect(packed(answered)).toContain(packed(start));
  expect(answered).not.toContain("may not apply");
  const [, command = ""] = /^More:\s+(.*)/m.exec(answered) ?? [];
  expect(packed((await run(argumentsOf(command))).out)).toContain(packed(start));
});

test.each([
  ["why is the zxid of S4 higher than the leader's?", "Step 4: S4 joined S3 late"],
  ["S4的zxid为什么比leader还大", "Step 4: S4 joined S3 late"],
  ["why did S4 lose with the higher zxid?", "S4 started only after"],
])("below a follower that is ahead of its leader, %s gets: %s", async (line, start) => {
  const [, , answered] = await typeLines("simulate five-server-cold-start --play", ["99", line]);
  expect(answered).toContain(`question):\n${start}`);
});

test.each([
  ["five-server-restart", "where does the 207 ms come from?", 1, "S2 has synchronized with a quorum"],
  ["five-server-restart", "why did S4 switch to S2?", 1, "S4 changes its vote to S2"],
  ["five-server-restart", "why does S1 vote for S2?", 1, "S1 changes its vote to S2"],
  ["five-server-restart", "S4的数据是怎么补上的", 1, "S4 lacked the write with zxid 8"],
  ["five-server-cold-start", "how did S5 learn that S3 is the leader?", 5, "S5 learns"],
])("in %s, %s gets an event of step %i from explain, with that step", async (name, line, step, start) => {
  const [, , answered = ""] = await typeLines(`simulate ${name} --play`, ["99", line]);
  const [, event = ""] = new RegExp(`question\\):\\nStep ${step}: (.*)\\n\\n`, "s").exec(answered) ?? [];
  expect(event).toContain(start);
  expect(await explain(`${name} --step ${step}`)).toContain(packed(event));
});

test("an answer quotes no event of a step that is not yet in view", async () => {
  const [, , answered] = await typeLines("simulate five-server-cold-start --play", ["2", "how did S5 find S3?"]);
  expect(answered).toContain("Nearest match");
  expect(answered).not.toContain("Step 5");
});

test.each([
  ["what is a vote?", "Best match"],
  ["is a vote a ballot?", "Nearest match"],
])("a definition surely answers only a request for one: %s gets a %s", async (line, match) => {
  const [, answered] = await typeLines("simulate --play", [line]);
  expect(answered).toMatch(new RegExp(`^${match}.*\\n  vote `, "m"));
});

test.each([
  "what is the zxid now?",
  "how many servers are up?",
  "原来的leader是谁",
])("%s may ask about the run, so an entry of rules is only its nearest match", async (line) => {
  const [, , answered] = await typeLines("simulate --play", ["99", line]);
  expect(answered).toMatch(/^Nearest match.*^More: /ms);
});

test("a question on why a server has one vote does not pass for one on the size of a quorum", async () => {
  const [, answered] = await typeLines("simulate --play", ["为什么只投一票"]);
  expect(answered).not.toContain("Best match");
});

test("a question that assumes the run's outcome gets no doubt", async () => {
  const [, , ...answers] = await typeLines("simulate --servers 3 --leader 3 --fail 2,3 --play", [
    "99",
    "why is there no leader?",
    "为什么选不出leader",
  ]);
  for (const answered of answers.slice(0, 2)) expect(answered).toContain("\n\nThere is no leader: only 1 of 3");
});

test("a misconception is called one, and an answer of rules does not pass for one about Raft", async () => {
  const [, answered] = await typeLines("simulate raft-leader-fails --play", ["does the highest id always win?"]);
  expect(answered).toMatch(/^Misconception: "The largest.*not ZooKeeper's own election/ms);
});

test("the command for the rest of an answer has no secret", async () => {
  const [, answered] = await typeLines("simulate --play", ["what is a zxid with password=hunter2 ?"]);
  expect(answered).toContain("password=***");
  expect(answered).not.toContain("hunter2");
});

const split = "simulate --servers 4 --leader 2 --partition 2/1,3,4 --fail 1 --play";

test.each(sample(["en", "zh-CN"], 1))("in %s, the longest answers leave the last step on the screen", async (lang) => {
  const lines = ["why not 2", "why not 4", "what is 1:0?", "can clients read without a quorum?", "数据会丢吗", "help"];
  const [, , ...screens] = await typeLines(`${split} --lang ${lang}`, ["99", ...lines]);
  for (const screen of screens.slice(0, lines.length)) {
    expect(screen).toMatch(/S2 \| S1 S3 S4\n.* 2\. S1 /s);
    expectToFit(screen);
  }
});

test("a long answer takes the lines that are kept for a reply, rather than a row of the last step", async () => {
  const command = "simulate --servers 5 --leader 3 --partition 3/1,2,4,5 --pause 5 --play";
  const lines = ["99", "can clients read without a quorum?"];
  const [, , answered = ""] = await screensOf(command.split(" "), () => lines.shift() ?? "q", {
    columns: 80,
    rows: 22,
  });
  expect(answered).toContain(" 2. S5 pauses");
  expect(answered.split("\n")).toHaveLength(22);
});

test.each([
  ["--play", "5", "why not 9", "no server 9"],
  ["--play", "5", "fial 3", "not understood"],
  ["--play", "5", "fail", "not understood"],
  ["--play", "5", "what is for lunch?", "Nothing matches"],
  ["--play", "5", "what is a client?", "Nothing matches"],
  ["--play", "5", "what if S2 fails?", 'type a step such as "fail 1"'],
  ["--servers 3 --play", "0", "why", "No server has started yet"],
  ["--servers 5 --leader 3 --start 5 --play", "1", "why", "Go to row 3 first"],
])("in simulate %s, at row %s, %s gets one line below the prompt", async (flags, row, line, reply) => {
  const [, , refused = ""] = await typeLines(`simulate ${flags}`, [row, line]);
  expect(refused.split("\n")).toEqual([expect.stringContaining(reply), expect.stringMatching(`^Row ${row} of `)]);
});

test.each([
  "is S1 down",
  "is 3 back",
  "fail 1?",
  "heal?",
  "S1挂没挂",
  "恢复网络吗",
])("%s runs no step", async (line) => {
  expect((await typeLines("simulate --play", ["99", line])).at(-1)).not.toContain("To repeat this run");
  const [, , , , reply] = await typeLines("learn 5", ["", "", "fail 3", line]);
  expect(reply).toMatch(/^Type a step.*2 steps left> $/s);
});

test.each(["en", "zh-CN", "zh-TW"])("in %s, the prompt takes every step and question of its help", async (lang) => {
  const command = `simulate --servers 3 --leader 3 --play --lang ${lang}`;
  const [, help = "", same] = await typeLines(command, ["help", "？"]);
  expect(same).toBe(help);
  const lists = help.split("\n\n").at(-2)?.split("\n").slice(0, -1) ?? [];
  const examples = lists.flatMap((list) => list.replace(/^.*?[:：] ?/, "").split(/, |、|(?<=[?？]) ?(?=.)/));
  expect(examples.length).toBeGreaterThan(10);
  const [refusal] = (await typeLines(command, ["xyz"]))[1]?.split("\n") ?? [];
  for (const screen of await typeLines(command, examples)) {
    expect(screen).not.toContain(refusal);
    expect(screen).not.toMatch(/Nothing matches|[没沒]有找到/);
  }
});

test.each(sample(builtinScenarios().map(({ name }) => name)))("%s answers why at any row", async (name) => {
  const lines = ["0", "1", "3", "6", "10", "99"]
    .flatMap((row) => [row, "why"])
    .concat("why not 1", "how did S1 change its vote?");
  for (const screen of await typeLines(`simulate ${name} --play`, lines)) {
    expect(screen).not.toMatch(/not understood|--why-not/);
    expectToFit(screen);
  }
});
