/** Tests the election table and the short explanation of runs with several steps. */
import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { slowTest } from "../../../support/tiers.ts";
import { readPageData } from "../../../teaching/page/page-data.ts";

async function print(command: string): Promise<string> {
  return (await run(command.split(" "))).out;
}

const inOneLine = (text: string) => text.replace(/\s+/g, " ").trim();

async function printRows(flags: string): Promise<string[]> {
  const [, table = ""] = (await print(`simulate ${flags}`)).split("\n\n");
  return table.split("\n").map(inOneLine);
}

const returning = "--servers 3 --leader 3 --write 3 --fail 3 --wipe 3 --restart 3";

slowTest("a returning server takes two rows, and the leader and its follower count for the leader", async () => {
  expect((await printRows(returning)).slice(-2)).toEqual([
    "4. S3 is back FOLLOWING LEADING (3, 0) S2: 2, S3: 1",
    "S3 joins S2 FOLLOWING LEADING FOLLOWING",
  ]);
  expect(await print(`explain ${returning}`)).not.toContain("election 2");
  const page = JSON.stringify(readPageData(await print(`simulate ${returning} -f html`)));
  expect(page).toContain("4. S3 is back");
  expect(page).not.toContain("round 3");
});

test("--full shows the old vote that a returning server adopts, and counts it for the leader", async () => {
  expect(await printRows(`${returning} --full`)).toContain("next round, election 2 FOLLOWING LEADING *(2, 3) S2: 3");
});

test("each note stands under the number of its step", async () => {
  const notes = inOneLine(await print("simulate --servers 3 --start 1,2,3 --fail 2 --restart 2")).split(/Step (?=\d)/);
  expect(notes.slice(1)).toEqual([
    expect.stringMatching(/^2 \* S1 changed its vote to S2/),
    expect.stringMatching(
      /^4 \* S1 changed its vote to S3.* S3 got zxid 1:0 .* Clients could not read or write for 207 ms/,
    ),
    expect.stringMatching(/^5 Why does S2 not lead again/),
  ]);
});

test("a run with one step has no numbers", async () => {
  expect(await print("simulate five-server-restart")).not.toMatch(/^ 1\. |Step 1/m);
});

test("an observer's attempt to follow its dead leader is shown only with --full", async () => {
  const flags = "--servers 5 --observers 4,5 --leader 3 --zxid 8 --fail 3";
  expect((await printRows(flags)).slice(-2)).toEqual([
    "round 2 *(2, 8) (2, 8) down LOOKING LOOKING S2: 2 ✔",
    "S2 is elected FOLLOWING LEADING down OBSERVING OBSERVING",
  ]);
  expect(inOneLine(await print(`explain ${flags}`))).not.toContain("S3 is the leader");
  expect(await print(`simulate ${flags} --full`)).toContain("give up");
});

test("a tie that does not fit the votes column continues on the next line", async () => {
  const text = await print("simulate --servers 6 --leader 2 --partition 1,2,3/4,5,6 --heal");
  expect(text).toMatch(/\(6, 0\) +S3: 3,\n +S6: 3\n/);
  expect(Math.max(...text.split("\n").map(({ length }) => length))).toBeLessThanOrEqual(80);
});

test("two candidates with one vote each are named, and more share a count", async () => {
  expect(inOneLine(await print("simulate four-servers -f markdown"))).toContain("| S2: 2, S3: 1, S4: 1 |");
  expect(inOneLine(await print("simulate --servers 6 --leader 3 --fail 4,5,6 --restart 4,5,6 -f markdown"))).toContain(
    "| S3: 3, rest 1 each |",
  );
});

test("a step's label that does not fit beside the cells takes its own line", async () => {
  expect(await printRows("deposed-leader")).toContain("1. only S3 gets 2 writes");
});

test("a step's label stays beside its cells if a count on two lines makes room for it", async () => {
  const text = await print("simulate --then --start 3");
  expect(text).toMatch(/^ 1\. S3 and S5 fail +LOOKING /m);
  expect(text).toMatch(/ S2: 3,\n +S3: 1\n/);
});

test("a round whose number would jump has none, and --rounds and explain --round keep that of the trace", async () => {
  const flags = "--servers 5 --start 5,4,3,2,1 --step 3";
  expect(await printRows(flags)).toContain("next round off off *(5, 0) (5, 0) (5, 0) S5: 3 ✔");
  expect(await print(`simulate ${flags} --rounds 3`)).toMatch(/S3 .*\*\(5, 0\)/);
  expect(await print(`explain ${flags} --round 3`)).toContain("S3 changes its vote to S5");
});

test("explain says so if a step skips the round that is asked for", async () => {
  expect(await print("explain --servers 5 --start 5,4,3,2,1 --step 5 --round 2")).toBe(
    "Nothing happens in this round. Rounds with votes: 1, 5, 6.\n",
  );
});

test("rows that are no round of the trace are labelled with their time", async () => {
  const labels = (await printRows("--servers 7 --latency 1-20 --seed 3"))
    .join("\n")
    .match(/^(round \d|after \d+ ms)/gm);
  expect(labels).toEqual(["round 1", "after 12 ms", "after 17 ms"]);
});

test("too few votes are not written as a fraction in Chinese", async () => {
  const text = await print("simulate --servers 3 --leader 3 --fail 2,3 --lang zh-CN");
  expect(inOneLine(text)).toContain("3 台中 1 台在线");
});

test("a zxid that changes between a step and its votes gets a row between them", async () => {
  // The held writes reach S2 when the step "pause" begins.
  const steps = [{ fail: [1] }, { write: { n: 2, reach: [] } }, { pause: [3] }, { restart: [1] }];
  const { out } = await run(["simulate", "-"], { stdin: JSON.stringify({ servers: 3, leader: 3, steps }) });
  expect(inOneLine(out)).toContain(
    "zxid 0 0 2 3. S3 pauses down FOLLOWING paused zxid 2 10 s later down (2, 2) paused",
  );
});

test("a terminal shows the servers that have just failed in red", async () => {
  const { out } = await run("simulate --servers 3 --leader 3 --fail 1,3".split(" "), { columns: 80 });
  const failure = out.split("\n").find((line) => line.includes("fail") && line.includes("down"));
  expect(failure?.split("\u001b[31mdown")).toHaveLength(3);
});
