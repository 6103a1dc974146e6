import * as fc from "fast-check";
import { expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { property } from "../../../../support/property-runs.ts";
import { sampleRuns } from "../../../../support/tiers.ts";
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

const isValues = ({ label }: PrintedRow) => label === "zxid" || label === "epoch";
const isStart = ({ label }: PrintedRow) => label === "at first";
const selectTasks = (rows: readonly PrintedRow[]) => rows.slice(1).filter((row) => !isValues(row) && !isStart(row));
const placeOf = ({ label }: PrintedRow) => label.match(/^\d+\. |round \d+/g);

/** Pairs a server's vote for itself in round 1 of the key with the last zxid in its column of the task. */
function listFirstVotes(task: readonly PrintedRow[], key: readonly PrintedRow[]): [given: string, voted: string][] {
  const servers = key[0]?.cells ?? [];
  const keyRows = selectTasks(key);
  const given: string[] = [];
  const pairs: [string, string][] = [];
  for (const row of task.slice(1)) {
    if (row.label === "zxid")
      for (const [column, text] of row.cells.entries()) given[column] = text || given[column] || "";
    if (isValues(row) || isStart(row)) continue;
    const cells = keyRows.shift()?.cells ?? [];
    if (!/round 1\b/.test(row.label)) continue;
    for (const [column, text] of cells.entries()) {
      const [, sid, zxid] = /^\((\d+), (.*)\)$/.exec(text) ?? [];
      if (zxid && `S${sid}` === servers[column]) pairs.push([given[column] ?? "", zxid]);
    }
  }
  return pairs;
}

test("a blank table has the steps and rounds of its key, its zxids, and no vote or result", property, async () => {
  const scenarios = fc.tuple(fc.constantFrom(randomScenario, randomWriteScenario), fc.nat());
  await fc.assert(
    fc.property(scenarios, fc.boolean(), async ([create, seed], isFull) => {
      const args = ["simulate", "-", "--format", "markdown", ...(isFull ? ["--full"] : [])];
      const stdin = JSON.stringify(create(seed));
      const key = await run(args, { stdin });
      const task = await run([...args, "--blank"], { stdin });
      const hidesSteps = key.out.includes("hidden; use --full");
      expect(task.code, task.err).toBe(hidesSteps ? 2 : key.code);
      if (task.code !== 0) return;

      const [taskRows, keyRows] = [readRows(task.out), readRows(key.out)];
      expect(selectTasks(taskRows).map(placeOf)).toEqual(selectTasks(keyRows).map(placeOf));
      for (const { label, cells } of selectTasks(taskRows)) {
        expect(label).not.toMatch(/elected|wins|join|choose|decide|refused|no leader|ahead|gives? up|again|votes? too/);
        for (const cell of cells) expect(cell).toMatch(/^(?:______|down|off|paused|)$/);
      }
      for (const [given, voted] of listFirstVotes(taskRows, keyRows)) expect(given).toBe(voted);
    }),
    sampleRuns(300),
  );
});

async function printLines(flags: string): Promise<string[]> {
  return (await print(`${flags} --blank`)).split("\n").map((line) => line.replace(/\s+/g, " ").trim());
}

test("a later zxid is given only before its server votes", async () => {
  const lines = await printLines("--zxid 5,3,8 --leader 3 --fail 3 --write 1 --fail 1");
  expect(
    lines.filter((line) => /^(?:zxid \d|\d\.)/.test(line)).map((line) => line.replace(/ (?:_|down).*/, "")),
  ).toEqual(["zxid 5 3 8", "1. S3 fails", "2. 1 write", "zxid 1:1", "3. S1 fails"]);
});

test.each([
  ["epoch-beats-zxid", /^epoch \d \d \d$/],
  ["observer", /^S4 is an observer\.$/],
  ["hierarchical-groups", /3 groups/],
  ["late-vote", /^Messages from S5 take/],
  ["split-in-half", /the network splits: S1 S2 \| S3 S4/],
  ["deposed-leader", /only the leader gets 2 writes/],
  ["leader-fails-while-committing", /the leader sends 1 write only to S1 and S2/],
  ["five-server-restart", /^round 2 _+ _+ down _+ down _+$/],
])("the task for %s has what a student needs", async (name, needed) => {
  expect(await printLines(name)).toContainEqual(expect.stringMatching(needed));
});

test("a refused write looks like any other write", async () => {
  expect(await printLines("--servers 3 --leader 3 --fail 1,2 --write 1")).toContain("2. 1 write down down ______");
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

test("the description of a blank slide begins with its first row", async () => {
  expect(await print("five-server-restart --blank --format svg")).toContain("<desc>at first; S1 FOLLOWING");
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

test("a run whose table hides steps is refused, and the hints work", async () => {
  const flags = `--servers 3 --leader 3${" --fail leader --restart leader".repeat(12)} --blank`;
  expect((await run(["simulate", ...flags.split(" ")])).err).toContain("add --full");
  expect(await print(`${flags} --full`)).toContain("24. ");
  expect(await print(`${flags} --step 5`)).toContain("round 2");
});
