import * as fc from "fast-check";
import { expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { property } from "../../../../support/property-runs.ts";
import { sampleRuns, slowTest } from "../../../../support/tiers.ts";
import { randomScenario, randomWriteScenario } from "../../../referee/scenarios.ts";
import { print } from "../print-table.ts";

interface PrintedRow {
  readonly label: string;
  readonly cells: readonly string[];
}

/** The rows of a Markdown table, from its heading on. */
function readRows(markdown: string): PrintedRow[] {
  const lines = markdown.split("\n").filter((line) => line.startsWith("|") && !line.startsWith("| ---"));
  return lines.map((line) => {
    const texts = line.split(/(?<!\\)\|/).slice(1, -1);
    const [label = "", ...cells] = texts.map((text) => text.replace(/&nbsp;|\\|\*\*/g, "").trim());
    return { label, cells };
  });
}

const scenarios = fc.tuple(fc.constantFrom(randomScenario, randomWriteScenario), fc.nat());

slowTest(
  "a sheet's labels tell no result, each step ends with one, and its task gives the same sheet",
  property,
  async () => {
    await fc.assert(
      fc.property(scenarios, async ([create, seed]) => {
        const options = ["--format", "markdown", "--blank", "--full"];
        const sheet = await run(["simulate", "-", ...options], { stdin: JSON.stringify(create(seed)) });
        expect(sheet.code, sheet.err).toBe(0);
        const labels = readRows(sheet.out).map(({ label }) => label);
        expect(labels.join("\n")).not.toMatch(
          /elected|wins|join|choose|decide|refused|no leader|ahead|gives? up|later/,
        );
        const kinds = labels
          .slice(1)
          .map((label) => /^(?:at first|epoch|zxid|first vote|round \d|result)$/.exec(label)?.[0] ?? "step");
        expect(`${kinds.join()},`).toMatch(
          /^at first,(?:epoch,)?zxid,(?:step,(?:(?:epoch,)?zxid,)?(?:first vote,|round 1,(?:round 2,)?)?result,)*$/,
        );

        const [, task = ""] = /^Task: `(.*)`$/m.exec(sheet.out) ?? [];
        const isJson = task.startsWith("{");
        const again = await run(
          ["simulate", ...(isJson ? ["-"] : task.split(" ")), ...options],
          isJson ? { stdin: task } : {},
        );
        expect(again.out, again.err).toBe(sheet.out);
        // On a random network, "leader" can change the run, because it changes the order of the servers in its step.
        if (/latency|loss/.test(task)) return;
        expect(task.match(/(?<!-)leader(?!":)/g) !== null).toBe(
          labels.some((label) => /^\d+\. the (?:\d )?(?:previous )?leaders?\b(?! sends)/.test(label)),
        );
      }),
      sampleRuns(300),
    );
  },
);

async function printLines(flags: string): Promise<string[]> {
  return (await print(`${flags} --blank`)).split("\n").map((line) => line.replace(/\s+/g, " ").trim());
}

test("each gap shows its kind, and a step's row has no cells", async () => {
  expect((await printLines("five-server-restart")).slice(6)).toEqual([
    "S1 S2 S3 S4 S5 votes",
    "at first FOLLOWING FOLLOWING LEADING FOLLOWING FOLLOWING",
    "zxid 8 8 8 7 7",
    "S3 and S5 fail",
    "round 1 (__, __) (__, __) down (__, __) down __",
    "round 2 (__, __) (__, __) down (__, __) down __",
    "result ______ ______ down ______ down",
    "",
    "Task: --zxid 8,8,8,7,7 --epoch 1 --leader 3 --fail 3,5",
    "",
  ]);
});

test("before a later election, every server's zxid is given, and the leader's 1:0 does not stand out", async () => {
  const lines = await printLines("--servers 5 --start 1,2,3,4,5 --fail leader");
  expect(lines.filter((line) => /^(?:zxid|6\.)/.test(line))).toEqual([
    "zxid 0 0 0 0 0",
    "6. the leader fails",
    "zxid 0 0 0 1:0 1:0",
  ]);
});

test.each([
  ["en", "Write only the answer in each gap."],
  ["zh-CN", "每个空只填答案。"],
  ["zh-TW", "每個空只填答案。"],
])("a sheet in %s asks for nothing but the answers", async (language, sentence) => {
  expect((await printLines(`--servers 3 --lang ${language}`)).join(" ")).toContain(sentence);
});

test("a sheet names the states, and says what a later step begins with", async () => {
  const oneStep = (await printLines("--servers 3")).join(" ");
  expect(oneStep).toContain("LEADING, FOLLOWING, or LOOKING (the server finds no leader with a quorum)");
  expect(oneStep).not.toContain("next step");
  expect((await printLines("--servers 5 --start 1,2,3")).join(" ")).toContain("still LOOKING keeps its vote");
});

test("writes before the first election bring a new row of zxids", async () => {
  expect(await printLines("--servers 3 --zxid 1:5 --leader 3 --write 2 --fail 3")).toContain("zxid 1:7 1:7 1:7");
});

test("if both sides of a partition vote, the best vote of each side is a gap", async () => {
  const lines = await printLines("--servers 5 --leader 5 --partition 1,2/3,4,5 --fail 5");
  expect(lines).toContain("round 2 (__, __) (__, __) (__, __) (__, __) down __");
});

test("a server that joins has a row for its vote", async () => {
  const lines = await printLines("--servers 3 --start 1,2,3");
  expect(lines.slice(lines.indexOf("3. S3 starts"), -3)).toEqual([
    "3. S3 starts",
    "first vote (__, __)",
    "result ______ ______ ______",
  ]);
});

test.each([
  ["--fail 2 --restart 2", "--fail leader --restart leader", "2. the leader fails", "3. the previous leader is back"],
  [
    "--pause 2 --resume 2",
    "--pause leader --resume leader",
    "2. the leader pauses",
    "3. the previous leader continues",
  ],
  [
    "--fail 2,5 --wipe 2",
    "--fail leader,5 --wipe leader",
    "2. the leader and S5 fail",
    "3. the previous leader loses its data",
  ],
])("after %s, the sheet does not tell which server had won", async (steps, inTask, ...labels) => {
  const lines = await printLines(`--zxid 7,8,7,7,7 --start 1+2+3+4+5 ${steps}`);
  expect(lines).toEqual(expect.arrayContaining(labels));
  expect(lines.at(-2)).toContain(inTask);
  expect(lines).toContainEqual(expect.stringMatching(/^round 1 (?:\(__, __\) ){4}/));
  expect(lines.slice(5, -2).join("\n")).not.toMatch(/S2(?! S3)|(?:paused|down) [_(]{3}/);
});

test("a leader that the sheet gives, and a follower, keep their names", async () => {
  const lines = await printLines("--servers 5 --leader 3 --fail 3 --fail 1 --restart 3");
  expect(lines).toEqual(expect.arrayContaining(["1. S3 fails", "2. S1 fails", "3. S3 is back"]));
});

test("the votes of a minority that times out later are not asked", async () => {
  const lines = await printLines("partition");
  expect(lines.slice(lines.indexOf("2. the network splits: S1 S2 | S3 S4 S5") + 1, -5)).toEqual([
    "round 1 (__, __) (__, __) (__, __) __",
    "round 2 (__, __) (__, __) (__, __) __",
    "result ______ ______ ______ ______ ______",
  ]);
});

test.each([
  ["late-vote", "round 2 (4, 8) (4, 8) (4, 8) (4, 8) (5, 9) __"],
  ["two-elected", "result FOLLOWING LEADING LEADING"],
])("%s gives the row that the three rules cannot", async (name, row) => {
  expect(await printLines(name)).toContain(row);
});

test("a zxid that the scenario leaves unknown is not given", async () => {
  expect(await printLines("--zxid 8,7,- --down 3")).toContain("zxid 8 7 -");
  expect(await printLines("--zxid 8,7,6 --epoch 2,1,- --down 3")).toEqual(
    expect.arrayContaining(["epoch 2 1 -", "zxid 8 7 6"]),
  );
});

test("a task in JSON has no title, source or expectation", async () => {
  const task = (await printLines("late-vote")).at(-2);
  expect(task).toMatch(/^Task: \{"servers"/);
  expect(task).not.toMatch(/title|source|expect|late-vote/);
});

test("the Markdown has aligned bars and no escapes", async () => {
  const { out } = await run(["simulate", "--blank", "--format", "markdown"]);
  expect(out).not.toMatch(/\\|&nbsp;/);
  expect(new Set(out.match(/^\|.*/gm)?.map((line) => line.replace(/[^|]/g, " "))).size).toBe(1);
});

test("a wide sheet is split to fit the terminal", async () => {
  const lines = (await print("--servers 9 --leader 9 --fail 9 --blank")).split("\n");
  expect(lines.filter((line) => line.startsWith(" at first"))).toHaveLength(2);
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
});

test.each([
  ["epoch-beats-zxid", /^epoch \d \d \d$/],
  ["observer", /^S4 is an observer \(OBSERVING instead of FOLLOWING\)\.$/],
  ["hierarchical-groups", /3 groups/],
  ["late-vote", /^Messages from S5 take/],
  ["split-in-half", /the network splits: S1 S2 \| S3 S4/],
  ["deposed-leader", /only the leader gets 2 writes/],
  ["leader-fails-while-committing", /the leader sends 1 write only to S1 and S2/],
])("the task for %s has what a student needs", async (name, needed) => {
  expect(await printLines(name)).toContainEqual(expect.stringMatching(needed));
});

test("a refused write looks like any other write", async () => {
  const lines = await printLines("--servers 3 --leader 3 --fail 1,2 --write 1");
  expect(lines.slice(-5, -3)).toEqual(["2. 1 write", "result down down ______"]);
});

test("on a terminal, no hint below the task names the winner", async () => {
  const show = async (...flags: string[]) => {
    const { out, err } = await run(["simulate", ...flags], { columns: 80 });
    return out + err;
  };
  expect(await show()).toContain("why S2");
  expect(await show("--blank")).not.toContain("why S2");
});

test("servers with equal gaps keep their own columns", async () => {
  const { out } = await run("simulate --servers 15 --blank --format markdown".split(" "));
  expect(readRows(out)[0]?.cells).toHaveLength(16);
});

test.each(["en", "zh-CN", "zh-TW"])("in %s, a blank slide is the same whoever wins", async (language) => {
  const draw = async (zxids: readonly number[]) => {
    const stdin = JSON.stringify({ title: `S${zxids.indexOf(71) + 1} wins`, zxids });
    const { out } = await run(["simulate", "-", "--blank", "--format", "svg", "--lang", language], { stdin });
    return out.replace(/(?<=[> ])7[01](?=[<;.])/g, "zxid");
  };
  const slide = await draw([71, 70, 70]);
  expect(slide).toContain("<svg");
  expect(slide).toBe(await draw([70, 70, 71]));
});

test("a blank slide does not name its scenario", async () => {
  expect(await print("old-epoch-loses --blank --format svg")).not.toContain("old-epoch-loses");
});

test("the description of a blank slide has its rows", async () => {
  expect(await print("five-server-restart --blank --format svg")).toContain("at first; S1 FOLLOWING");
});

test("a saved trace gives the same task", async () => {
  const { out: stdin } = await run(["simulate", "--json"]);
  expect((await run(["table", "-", "--blank"], { stdin })).out).toBe((await run(["simulate", "--blank"])).out);
});

test.each([
  ["--json", "cannot be used with --format ndjson"],
  ["-o task.html", "cannot be used with --format html"],
  ["--play", "cannot be used with --play"],
  ["--messages", "cannot be used with --messages"],
  ["--protocol raft", "not for protocol raft"],
  ["grow-badly", "its own member list"],
])("--blank is refused with %s", async (flags, reason) => {
  const { code, out, err } = await run(`simulate ${flags} --blank`.split(" "));
  expect([code, out]).toEqual([2, ""]);
  expect(err).toContain(reason);
});

test("--blank is refused for real logs", async () => {
  const [header, ...others] = (await run(["simulate", "--json"])).out.split("\n");
  const stdin = [JSON.stringify({ ...JSON.parse(header ?? ""), source: "log" }), ...others].join("\n");
  expect((await run(["table", "-", "--blank"], { stdin })).err).toContain("this trace is from real logs");
});

slowTest("a run whose table hides steps is refused, and the hints work", async () => {
  const flags = `--servers 3 --leader 3${" --fail leader --restart leader".repeat(12)} --blank`;
  expect((await run(["simulate", ...flags.split(" ")])).err).toContain("add --full");
  expect(await print(`${flags} --full`)).toContain("24. ");
  expect(await print(`${flags} --step 5`)).toContain("round 2");
});

test("a long run is refused at its header, before anything is simulated", async () => {
  const [header] = (await run(["simulate", "--servers", "3", ...Array(21).fill("--write=1"), "--json"])).out.split(
    "\n",
  );
  expect((await run(["table", "-", "--blank"], { stdin: `${header}\n` })).err).toContain("add --full");
});

test("a sheet of exactly 20 steps needs no --full", async () => {
  expect(await print(`--servers 3 --leader 3${" --write 1".repeat(20)} --blank`)).toContain("20. ");
});
