/** Tests that each row of the election table has a reason to be there, and that the table gives the reason. */
import { expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { sample } from "../../../../support/tiers.ts";
import { readPrintedTable } from "../../../referee/printed-table.ts";
import { seeds } from "../../../referee/runs.ts";
import { randomPlainScenario } from "../../../referee/scenarios.ts";

async function print(flags: string, stdin = ""): Promise<string> {
  const { code, out, err } = await run(["simulate", ...flags.split(" "), "--no-color"], { stdin, columns: 80 });
  expect(code, err).toBe(0);
  return out;
}

const someSeeds = sample(seeds.slice(0, 100), 15);
const printRandom = (seed: number, flags: string) => print(`- ${flags}`, JSON.stringify(randomPlainScenario(seed)));

test("in a row of zxids with empty cells, each value is in the next vote of its server", async () => {
  let checked = 0;
  for (const seed of someSeeds) {
    const { rows } = readPrintedTable(await printRandom(seed, "--full -f markdown"), 1);
    const servers = Math.max(...rows.map(({ cells }) => cells.length));
    for (const [index, { label, cells }] of rows.entries()) {
      if (label !== "zxid" || cells.length === servers) continue;
      const below = rows.slice(index + 1).flatMap((row) => row.cells);
      for (const { sid, text } of cells) {
        const nextVote = below.find((cell) => cell.sid === sid && /^\(\d/.test(cell.text));
        expect(nextVote?.text, `seed ${seed}`).toBe(`(${sid}, ${text})`);
        checked++;
      }
    }
  }
  expect(checked).toBeGreaterThan(0);
});

test("a zxid that only a hidden step votes with gets no row", async () => {
  const text = await print(`--servers 3 --start 1,2,3${" --stop leader --start leader".repeat(9)}`);
  expect(text).toMatch(/steps \d+ to \d+ are hidden/);
  expect(text).not.toMatch(/zxid .*\n steps/);
});

test("a write has a whole row of zxids, even if an election follows in the same step", async () => {
  const text = await print("-", "{ servers: 3, leader: 3, steps: [{ partition: [[3]], for: 9000 }, { write: 1 }] }");
  expect(text).toMatch(/zxid +0 +0 +1\n/);
});

const classroom = "--servers 5 --start 1,2,3,4,5 --fail 3 --restart 3 --fail 5 --restart 5";

test.each([
  ["three elections", classroom, 3],
  ["three elections among hidden steps", `${classroom}${" --write 1".repeat(12)}`, 3],
  [
    "four elections that fit if the joins are shortened",
    "--servers 9 --leader 9 --fail 9 --fail 8 --fail 7 --fail 6 --restart 6 --restart 7 --restart 8 --restart 9",
    4,
  ],
  ["four elections that do not fit", `${classroom} --fail 3`, 1],
  ["a large cluster", "--servers 15 --fail 15 --write 1 --fail 14", 1],
])("rounds are shortened last: %s", async (_, flags, wholeElections) => {
  expect((await print(flags)).match(/is elected/g)).toHaveLength(wholeElections);
});

test("the rounds of three elections do not shorten the other steps", async () => {
  expect((await print(classroom)).match(/S\d joins S\d/g)).toHaveLength(4);
});

test("a slide keeps only the rounds of its last election", async () => {
  expect(await print(`${classroom} -f svg`)).not.toContain("S5 is elected");
});

const unwrap = (text: string) => text.replace(/\s+/g, " ");
const timedOut = "timed out waiting for S1 (syncLimit).";
const lostMajority = "S1 noticed that it had lost its majority.";

test.each([
  ["--pause 1", `Why 10 s later? S2 and S3 ${timedOut} Clients`],
  ["--partition 1", `Why 10 s later? S2 and S3 ${timedOut} ${lostMajority}`],
  ["--partition 3 --heal", `Step 1 Why 10 s later? S3 ${timedOut}`],
  ["--fail 2,3", "Why 2 s later? S1 had lost its majority, but checked only every 2 s."],
  ["--pause 2,3", `Why 10 s later? ${lostMajority} A leader waits 10 s for a silent follower (syncLimit).`],
  ["--pause 2,3 --set timing.syncLimit=2", `Why 4 s later? ${lostMajority} A leader waits 4 s for a silent follower`],
  ["--pause 1 --lang zh", "为什么是 10 秒后？S2、S3 一直等不到 S1 的消息"],
])("a note says why servers react late to %s", async (steps, note) => {
  expect(unwrap(await print(`--servers 3 --leader 1 ${steps}`))).toContain(note);
});

test("a second delay of the same length gets a note only if it has another cause", async () => {
  const countNotes = async (steps: string) =>
    (await print(`--servers 3 --leader 3 ${steps}`)).split("Why 10 s").length - 1;
  expect(await countNotes("--pause 3 --resume 3 --pause leader")).toBe(1);
  expect(await countNotes("--pause 1,2 --resume 1,2 --pause leader")).toBe(2);
});

test("a delay that is longer than syncLimit is explained by the leader's next check", async () => {
  expect(unwrap(await print("--servers 3 --zxid 2,1,1 --start 1+2+3 --pause 2,3"))).toContain(
    `Why 12 s later? ${lostMajority} A leader checks this every 2 s. A leader waits 10 s`,
  );
});

test.each([
  ["{ from: 2, to: 1 }", "en", "Why 10 s later? The leader timed out waiting for S2, and disconnected it."],
  ["{ from: 2, to: 1 }, { from: 4, to: 1 }", "en", "waiting for S2 and S4, and disconnected them."],
  ["{ from: 2, to: 1 }", "zh", "为什么是 10 秒后？Leader 一直等不到 S2 的应答，超时后断开了连接。"],
  ["{ from: 1, to: 2 }", "en", `Why 10 s later? S2 ${timedOut}`],
])("the note names the end of a one-way cut that timed out: %s, %s", async (links, lang, note) => {
  const text = await print(`- --lang ${lang}`, `{ servers: 5, leader: 1, steps: [{ cut: [${links}] }] }`);
  expect(unwrap(text)).toContain(note);
});

test("a leader that gives up is not said to have waited for its remaining follower", async () => {
  // The pause makes S4 connect late, so that S5 times out first.
  const steps = "{ start: all, for: 100 }, { pause: 4, for: 10 }, { fail: [1, 2, 3], for: 3000 }, { resume: 4 }";
  const text = await print("-", `{ servers: 5, steps: [${steps}] }`);
  expect(text).toMatch(/later: S5 {2,}down.*\n +gives up\n/);
  expect(text).not.toContain("disconnected");
});

test("a note on a delay stands in a step with such a row, and each delay has one by then", async () => {
  let checked = 0;
  for (const seed of someSeeds) {
    const { rows, notes } = readPrintedTable(await printRandom(seed, "-f markdown"), 1);
    const findDelays = (step: number, text: string, pattern: RegExp) =>
      text.match(pattern)?.map((delay) => `step ${step}: ${delay}`) ?? [];
    const shown = rows.flatMap(({ step, label }) => findDelays(step, label, /^[\d.]+ s later(?!.* up)/));
    const explained = notes.flatMap(({ step, text }) => findDelays(step, text, /[\d.]+ s later(?=\?)/));
    const lengthOf = (delay: string) => delay.split(": ")[1];
    const firsts = shown.filter((delay) => delay === shown.find((other) => lengthOf(other) === lengthOf(delay)));
    expect(shown, `seed ${seed}`).toEqual(expect.arrayContaining(explained));
    expect(explained, `seed ${seed}`).toEqual(expect.arrayContaining(firsts));
    checked += shown.length;
  }
  expect(checked).toBeGreaterThan(0);
});

test("a split before the first start does not blame the servers that are off", async () => {
  const noLeaderRows = async (flags: string) => (await print(flags)).match(/no leader: .*/g);
  expect(await noLeaderRows("--servers 6 --partition 3/3")).toEqual(["no leader: no side of the network has a quorum"]);
  expect(await noLeaderRows("--servers 3 --start 1 --fail 1 --start 2+3")).toEqual([
    "no leader: too few voters are running (0 of 3)",
  ]);
});

test.each([
  ["--start 3", "until S3 started,"],
  ["--start 2", "until S2 came back,"],
  ["--start 3 --lang zh", "S3 启动后"],
])("only a server that has run before comes back: %s", async (step, words) => {
  expect(unwrap(await print(`--servers 3 --start 1,2 --stop 2 ${step}`))).toContain(words);
});

test("a note on many outages does not say that servers came back if one of them was new", async () => {
  const text = await print(`--servers 3 --start 1,2 --stop 2 --start 3${" --stop 3 --start 3".repeat(4)}`);
  expect(unwrap(text)).toContain("until enough servers were running");
});

test("seven servers leave room for the label of an election", async () => {
  expect(await print("--servers 7 --fail 7 --write 2 --fail 6")).toMatch(/^ {3}S6 is elected +→S6/m);
});

function expectCountsInColumn(text: string): void {
  const votesColumn = text.match(/^ +S1.* (?=\w+$)/m)?.[0].length;
  for (const indent of text.match(/^ +(?=S\d: \d)/gm) ?? []) expect(indent.length, text).toBe(votesColumn);
}

test.each([
  "--start 1+5,2+3,4",
  "--leader 5 --partition 1,2/3,4/5 --heal",
  "--leader 5 --fail 3,4,5 --restart 4 --restart 3,5",
])("a long count continues on one more line, within its column: %s", async (steps) => {
  const text = await print(`--servers 5 ${steps}`);
  expect(text).toMatch(/,\n +S\d: \d, S\d: \d\n/);
  expectCountsInColumn(text);
  expect(text).not.toMatch(/^ +S\d: \d.*,$/m);
});

test("at 80 columns, no short label is broken, and no count leaves its column", async () => {
  for (const seed of someSeeds) {
    const text = await printRandom(seed, "-f table");
    expect(text).not.toMatch(/^ {3}(elected|later|joins? S\d|S\d)( {2}|$)/m);
    expectCountsInColumn(text);
    expect(text).not.toMatch(/^.{81}/m);
  }
});
