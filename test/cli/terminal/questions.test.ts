import { expect, test } from "vitest";
import { builtinScenarios } from "../../../src/core/importers/builtin-scenarios.ts";
import { sample, sampleEach, slowTest } from "../../support/tiers.ts";
import { argumentsOf, run } from "../fake-io.ts";
import { expectToFit, screensOf, typeLines } from "./screens.ts";

const packed = (text = "") => text.replace(/\s/g, "");
/** Without the command at its end. */
const explain = async (flags: string) =>
  packed((await run(`explain ${flags}`.split(" "))).out.replace(/^ +zk-elect .*/m, ""));

const menuPrompt = /(?:Pick a number|请输入编号).*$/;

/** The titles of the menu on a screen. */
function listEntries(screen = ""): string[] {
  const menu = menuPrompt.test(screen) ? (screen.split("\n\n").at(-2) ?? "") : "";
  return [...menu.matchAll(/^ +\d\. (.*(?:\n {7}.*)*)/gm)].map(([, title = ""]) => title.replace(/\n +/g, " "));
}

/** Asks at the last row, and picks the entry with that title. Returns the screen with its answer. */
async function pick(flags: string, line: string, title: string): Promise<string> {
  const command = `simulate ${flags} --play`;
  const [, , menu = ""] = await typeLines(command, ["99", line]);
  expectToFit(menu);
  const entries = listEntries(menu);
  expect(entries).toContainEqual(expect.stringContaining(title));
  const number = entries.findIndex((entry) => entry.includes(title)) + 1;
  return (await typeLines(command, ["99", line, String(number)]))[3] ?? "";
}

sampleEach([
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
  ["为什么是2号而不是4号", "--why-not 4 --lang zh-CN"],
  ["Who leads now, and why?", "--brief"],
  ["为什么S1没有当上leader？", "--why-not 1 --lang zh-CN"],
  ["为什么S2赢了", "--brief --lang zh-CN"],
  ["4号为什么没有当选", "--why-not 4 --lang zh-CN"],
  ["服务器4怎么没当选", "--why-not 4 --lang zh-CN"],
  ["why not S4 ?", "--why-not 4"],
  ["为什么", "--brief --lang zh-CN"],
  ["为什么不是４？", "--why-not 4 --lang zh-CN"],
  ["為什麼不是 S4 呢", "--why-not 4 --lang zh-TW"],
])("%s prints what explain %s prints, and the position stays", async (line, flags) => {
  const lang = / --lang .*/.exec(flags)?.[0] ?? "";
  const [, last = "", answered = "", next] = await typeLines(`simulate --play${lang}`, ["5", line, "b"]);
  expect(packed(answered)).toContain(await explain(`five-server-restart ${flags}`));
  expect(answered).not.toContain("--what-if");
  expect(answered.split("\n").at(-1)).toBe(last.split("\n").at(-1));
  expectToFit(answered);
  expect(next).toMatch(/Row 4 of|第 4\//);
});

slowTest("a question is about the run up to the step in view, with the typed steps", async () => {
  const lines = ["2", "why", "9", "why not 2", "fail 3", "why"];
  const [, , early, , loser = "", , typed] = await typeLines("simulate five-server-cold-start --play", lines);
  expect(packed(early)).toContain(await explain("--servers 5 --start 1 --brief"));
  expect(packed(typed)).toContain(await explain("--servers 5 --start 1,2,3 --fail 3 --brief"));
  expect(packed(loser)).toContain(await explain("--servers 5 --start 1,2,3 --why-not 2"));
});

slowTest("a question at the result keeps the prompt, and is not about a later expectation", async () => {
  const [, , result = "", answered] = await typeLines("simulate --play", ["9", "", "why"]);
  expect(answered).toContain(result.split("\n").at(-1));
  const files = { "a.yaml": "servers: 3\nleader: 3\nsteps: [{ fail: 3 }]\nexpect: { leader: 2 }\n" };
  const { out } = await run(["simulate", "a.yaml", "--play"], { columns: 80, isTyped: true, stdin: "\nwhy\n", files });
  expect(out).toMatch(/\nS3 /);
  expect(out).not.toContain("expected");
});

slowTest.each([
  ["five-server-restart", "why did S3 fail", "Why is S3 not the leader?", "--why-not 3"],
  ["five-server-cold-start", "S5 has the biggest id, so why isn't it the leader?", "Why is S5 not", "--why-not 5"],
  ["five-server-restart", "what if S3 had not failed?", "Why is S3 not the leader?", "--why-not 3"],
  ["five-server-restart", "who was the leader?", "Who leads now", "--brief"],
  // These assume another result, so they may be about an earlier election.
  ["five-server-restart", "why was S3 elected?", "Why is S3 not the leader?", "--why-not 3"],
  ["five-server-restart", "为什么3号赢了", "Why is S3 not the leader?", "--why-not 3"],
  ["five-server-restart", "why did S2 lose?", "Why is S2 the leader?", "--brief"],
  ["five-server-restart", "why did S4 beat S2", "Why is S4 not the leader?", "--why-not 4"],
  ["five-server-restart", "why does S4 follow S1?", "Why is S4 not the leader?", "--why-not 4"],
  ["five-server-restart", "why is there no leader?", "Who leads now", "--brief"],
  ["grow-badly", "why not S2", "Who leads now", "--brief"],
  ["raft-leader-fails", "why not S4", "Who leads now", "--brief"],
])("in %s, %s gets a menu, in which %s gives explain %s", async (name, line, title, flags) => {
  expect(packed(await pick(name, line, title))).toContain(await explain(`${name} ${flags}`));
});

const paused = "--servers 3 --leader 3 --pause 3";
const healed = "--servers 5 --leader 3 --partition 1,2,3/4,5 --write 2 --fail 3 --heal";

slowTest.each([
  [paused, "why did the election take so long?", "Why 10 s later?", "timed out waiting for S3"],
  [paused, "what does the star mean?", "vote for another server", "S1 changed its vote to S2"],
  [`${paused} --lang zh-CN`, "为什么要等10秒", "为什么是 10 秒后", "syncLimit"],
  [paused, "why the new election?", "When is there an election?", "when the leader fails"],
  [paused, "why does S1 vote for S2 and not for itself?", "vote for another server", "S1 changed its vote to S2"],
  [`${paused} --lang zh-CN`, "S1为什么投给S2", "改投", "S1 改投 S2"],
  ["no-quorum", "what if S3 starts?", 'runs "start 3"', "S3 starts"],
  [healed, "how did S5 get the writes?", "get the data", "Step 4: S4 and S5 lacked the writes"],
  [healed, "how many servers can fail?", "When is the service available?", "More: zk-elect rules service"],
  ["five-server-restart", "where does the 207 ms come from?", "How long could clients", "207 ms"],
  ["five-server-cold-start", "S4的zxid为什么比leader还大", "end in :0", "S4 joined S3 late"],
  ["--servers 3 --leader 3 --fail 2,3", "现在还能写吗", "Can clients read and write now?", "lients can"],
  [paused, "why does everyone vote for themselves first?", "first vote for itself", "knows only its own data"],
  ["five-server-restart", "is a vote a ballot?", 'What does "vote" mean?', "a proposal for who should lead"],
  ["five-server-restart", "does the observer see the epoch?", '"observer" and "epoch"', "one leader's time in office"],
])("in %s, %s gets a menu, in which %s gives: %s", async (flags, line, title, text) => {
  expect(packed(await pick(flags, line, title))).toContain(packed(text));
});

slowTest(
  "a question on writes gets the notes of the run first, and the general answer only without such notes",
  async () => {
    const [, , withWrites] = await typeLines(`simulate ${healed} --play`, ["99", "can data be lost?"]);
    expect(listEntries(withWrites)[0]).toBe("What happened to the writes in this run?");
    expect(listEntries(withWrites)).toContain("Can an acknowledged write be lost?");
    const [, , without] = await typeLines(`simulate ${paused} --play`, ["99", "can data be lost?"]);
    expect(without).toContain("Best match:\nCan an acknowledged write be lost?");
  },
);

slowTest("a menu leaves out entries that hardly match", async () => {
  const [, , menu] = await typeLines(`simulate ${paused} --play`, ["99", "what does the star mean?"]);
  expect(listEntries(menu)).toEqual([
    "Why did servers vote for another server (*)?",
    "What do the symbols in the table mean?",
  ]);
});

sampleEach([
  ["", "Is ZooKeeper CP or AP?", false],
  ["", "does the partition leader in Kafka matter here?", true],
  ["kafka-offline-partition ", "does the partition leader matter here?", true],
])("a menu has at most one misconception, and Kafka only if it is named: %s%s", async (name, line, hasKafka) => {
  const [, , menu] = await typeLines(`simulate ${name}--play`, ["99", line]);
  const entries = listEntries(menu);
  expect(entries).not.toEqual([]);
  expect(/Kafka|replica/.test(entries.join())).toBe(hasKafka);
  expect(entries.filter((entry) => entry.startsWith("Misconception")).length).toBeLessThanOrEqual(1);
});

slowTest("a next step runs only when it is picked, and Enter only closes the menu", async () => {
  const question = "what if S2 fails?";
  const lines = ["99", question, "", question, "9", "1"];
  const [, last, menu, closed, , refused, picked] = await typeLines(`simulate ${paused} --play`, lines);
  expect(listEntries(menu)[0]).toBe('What if S2 fails now? (runs "fail 2")');
  expect(closed).toBe(last);
  expect(refused).toMatch(/^The list has no such number/);
  expect(picked).toContain("2. S2 fails");
});

slowTest("a what-if that no entry runs is told to type a step, which works while the menu is open", async () => {
  const [, , menu, typed] = await typeLines(`simulate ${paused} --play`, ["99", "what if S1 pauses?", "pause 1"]);
  expect(menu).toContain('type a step to try it, such as "pause 1"');
  expect(typed).toContain("2. S1 pauses");
});

slowTest("the menu offers to heal the network only while it is split", async () => {
  const lines = ["99", "what if the network heals?"];
  const [, , whileSplit] = await typeLines("simulate --servers 3 --leader 3 --partition 3/1,2 --play", lines);
  const [, , afterwards] = await typeLines("simulate --servers 3 --leader 3 --partition 3/1,2 --heal --play", lines);
  expect(whileSplit).toContain('runs "heal"');
  expect(afterwards).not.toContain('runs "heal"');
});

slowTest("of many notes, an answer keeps the latest, and counts the others", async () => {
  const answered = await pick("--servers 9 --start 1,2,3,4,5", "what does the star mean?", "vote for another server");
  expect(answered).toMatch(/leaves out 1 earlier note\.\)\nStep 3: .*\nStep 5: /s);
});

slowTest.each(
  sample(
    ["en", "zh-CN"].flatMap((lang) =>
      [paused, "--servers 3 --leader 3 --fail 3 --start 3", "late-joiner", "partition"].map(
        (flags) => `${flags} --lang ${lang}`,
      ),
    ),
  ),
)("in simulate %s, each question that the notes or the menu print is answered at once", async (flags) => {
  const notes = (await run(`simulate ${flags} --format markdown`.split(" "))).out.replace(/^\|.*/gm, "");
  const inNotes = notes.match(/Why [^?]*\?|(?:选举时 |当时 )?(?:S\d )?(?:的 \w+ 更大，)?为什么[^？]*？/g) ?? [];
  expect(inNotes).not.toEqual([]);
  const [, , help] = await typeLines(`simulate ${flags} --play`, ["99", "?"]);
  for (const question of [...inNotes, ...listEntries(help).filter((title) => /[?？]$/.test(title))]) {
    const [, , answered = ""] = await typeLines(`simulate ${flags} --play`, ["99", question]);
    expect(answered, question).toMatch(/\n\n(?:Row |第 ).*$/);
  }
});

slowTest("no entry gives away a row that is not shown yet", async () => {
  const lines = [
    "?",
    "did S2 win?",
    "is S1 the leader?",
    "who changed votes, and how long?",
    "what if the leader dies?",
  ];
  const askAt = async (row: number) => {
    const screens = await typeLines(`simulate ${paused} --play`, [String(row), ...lines]);
    return screens.flatMap(listEntries).join("\n");
  };
  const [atPause, atTimeout, atEnd] = [await askAt(2), await askAt(3), await askAt(99)];
  const later = [/Why is S2 the leader/, /Why is S1 not/, /S2 fails/, /vote for another/, /How long could clients/];
  for (const title of later) {
    expect(atPause + atTimeout).not.toMatch(title);
    expect(atEnd).toMatch(title);
  }
  expect(atPause).not.toContain("10 s");
  expect(atTimeout).toContain("Why 10 s later?");
});

sampleEach([
  ["what is an epoch?", "one leader's time in office"],
  ["什么是脑裂", "a failure in which two leaders"],
  ["split brain", "a failure in which two leaders"],
  ["Why do we need a majority?", "Why more than half?"],
  ["why is there a leader?", "Why is there a leader?"],
  ["why do we have a leader?", "Why is there a leader?"],
  ["为什么有leader", "Why is there a leader?"],
  ["why only one leader?", "Why is there a leader?"],
  ["why 5 servers", "With 5 servers, 3 must be up"],
  ["为什么要重新选举", "When is there an election?"],
  ["what does (2, 8) mean?", "a proposal for who should lead"],
  ["How does ZooKeeper elect a leader?", "the process in which servers"],
  ["leader是怎么选出来的", "the process in which servers"],
  ["When does a server change its vote?", "the comparison of two votes"],
  ["how is a write committed?", "the phase of normal operation"],
  ["what is syncLimit?", "the length of one tick"],
  ["为什么每台服务器一开始都投给自己？", "knows only its own data"],
  ["is an epoch like a term in Raft?", "raises the term before it asks for votes"],
  ["how is Zab different from Raft?", "How do Zab and Raft differ?"],
  ["zxid相同怎么办", "then the newest write, then the highest id"],
  ["does the highest id always win?", '"The largest server id always wins."'],
])("%s gets the start of an entry of rules, and a command that prints it too", async (line, start) => {
  const [, , answered = ""] = await typeLines("simulate --play", ["99", line]);
  expect(packed(answered)).toContain(packed(start));
  expect(answered).not.toContain("may not apply");
  const [, command = ""] = /^More:\s+(.*)/m.exec(answered) ?? [];
  expect(packed((await run(argumentsOf(command))).out)).toContain(packed(start));
});

sampleEach(["what is the epoch of the new leader?", "how many servers are up?", "原来的leader是谁"])(
  "%s may ask about the run, so it gets a menu",
  async (line) => {
    const [, , answered] = await typeLines("simulate --play", ["99", line]);
    expect(listEntries(answered)).not.toEqual([]);
  },
);

slowTest("a question on why a server has one vote does not pass for one on the size of a quorum", async () => {
  const [, answered] = await typeLines("simulate --play", ["为什么只投一票"]);
  expect(answered).not.toContain("Best match");
});

test("a question that assumes the run's outcome is answered at once", async () => {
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
  const [, answered] = await typeLines("simulate --play", ["what is 1:0 with password=hunter2 ?"]);
  expect(answered).toContain("password=***");
  expect(answered).not.toContain("hunter2");
});

const split = "simulate --servers 4 --leader 2 --partition 2/1,3,4 --fail 1 --play";

slowTest.each(["en", "zh-CN"])("in %s, the longest answers leave the last step on the screen", async (lang) => {
  const lines = ["why not 2", "why not 4", "what is 1:0?", "can clients read without a quorum?", "数据会丢吗", "help"];
  const [, , ...screens] = await typeLines(`${split} --lang ${lang}`, ["99", ...lines]);
  for (const screen of screens.slice(0, lines.length)) {
    expect(screen).toMatch(/S2 \| S1 S3 S4\n.* 2\. S1 /s);
    expectToFit(screen);
  }
});

slowTest("a long answer takes the lines that are kept for a reply, rather than a row of the last step", async () => {
  const command = "simulate --servers 5 --leader 3 --partition 3/1,2,4,5 --pause 5 --play";
  const lines = ["99", "can clients read without a quorum?"];
  const [, , answered = ""] = await screensOf(command.split(" "), () => lines.shift() ?? "q", {
    columns: 80,
    rows: 21,
  });
  expect(answered).toContain(" 2. S5 pauses");
  expect(answered.split("\n")).toHaveLength(21);
});

sampleEach([
  ["--play", "5", "why not 9", "no server 9"],
  ["--play", "5", "fial 3", "not understood"],
  ["--play", "5", "prtition 1/2,3,4,5", "not understood"],
  ["--play", "5", "fail", "not understood"],
  ["--servers 3 --play", "0", "why", "No server has started yet"],
  ["--servers 5 --leader 3 --start 5 --play", "1", "why", "Go to row 3 first"],
])("in simulate %s, at row %s, %s gets one line below the prompt", async (flags, row, line, reply) => {
  const [, , refused = ""] = await typeLines(`simulate ${flags}`, [row, line]);
  expect(refused.split("\n")).toEqual([expect.stringContaining(reply), expect.stringMatching(`^Row ${row} of `)]);
});

slowTest.each(["is S1 down", "is 3 back", "fail 1?", "heal?", "S1挂没挂", "恢复网络吗"])(
  "%s runs no step",
  async (line) => {
    expect((await typeLines("simulate --play", ["99", line])).at(-1)).not.toContain("To repeat this run");
    const [, , , , reply] = await typeLines("learn 5", ["", "", "fail 3", line]);
    expect(reply).toMatch(/^Type a step.*2 steps left> $/s);
  },
);

slowTest.each(["en", "zh-CN", "zh-TW"])("in %s, the prompt takes every step and question of its help", async (lang) => {
  const command = `simulate --servers 3 --leader 3 --play --lang ${lang}`;
  const [, help = "", same] = await typeLines(command, ["help", "？"]);
  expect(same).toBe(help);
  const lists = (help.split("\n\n").at(-2) ?? "").split("\n").filter((line) => !/^ |^Keys|^按[键鍵]/.test(line));
  const examples = lists.flatMap((list) => list.replace(/^.*?[:：] ?/, "").split(/, |、|(?<=[?？]) ?(?=.)/));
  expect(examples.length).toBeGreaterThan(10);
  const [refusal] = (await typeLines(command, ["xyz"]))[1]?.split("\n") ?? [];
  for (const screen of await typeLines(command, examples)) {
    expect(screen).not.toContain(refusal);
    expect(screen).not.toMatch(/Nothing matches|[没沒]有找到/);
  }
});

slowTest.each(builtinScenarios().map(({ name }) => name))("%s answers why at any row", async (name) => {
  const lines = ["0", "1", "3", "6", "10", "99"]
    .flatMap((row) => [row, "why"])
    .concat("why not 1", "how did S1 change its vote?", "1", "?", "2");
  for (const screen of await typeLines(`simulate ${name} --play`, lines)) {
    expect(screen).not.toMatch(/not understood|--why-not/);
    expectToFit(screen);
  }
});
