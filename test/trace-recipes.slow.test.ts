/** Runs each recipe of docs/trace.md on every built-in scenario, and compares it with the program's own answer. */
import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { builtin, builtinScenarios } from "../src/index.ts";
import { run } from "./cli/fake-io.ts";
import { readPrintedTable } from "./core/referee/printed-table.ts";
import { readPage } from "./support/manual.ts";

const [, section = ""] = /^## Recipes\n([\s\S]*?)^## /m.exec(readPage("docs/trace.md")) ?? [];
const recipes = Array.from(section.matchAll(/^\$ (.*)/gm), ([, line = ""]) => line);
const [winner = "", rounds = "", changes = "", highestZxid = "", outage = ""] = recipes;

async function print(args: readonly string[], stdin = ""): Promise<string> {
  const { code, out, err } = await run(args, { stdin, files: { "run.ndjson": stdin } });
  expect(code, err).toBe(0);
  return out;
}

/** A recipe is `jq … run.ndjson` or `zk-elect … | jq …`. */
async function follow(recipe: string, trace: string): Promise<string[]> {
  const [, command, filter] = /^(?:zk-elect (.*?) \| )?(jq .*?)(?: run\.ndjson)?$/.exec(recipe) ?? [];
  const input = command ? await print(command.split(" "), trace) : trace;
  const out = execFileSync("sh", ["-c", String(filter)], { input, encoding: "utf8" });
  return out.split("\n").slice(0, -1);
}

const names = builtinScenarios().map(({ name }) => name);
const ofOneQuorum = builtinScenarios()
  .filter(({ name, protocol }) => protocol === "zookeeper" && !name.startsWith("grow-"))
  .map(({ name }) => name);

const traceOf = (name: string) => print(["simulate", name, "--json"]);

test("every recipe has a test", () => {
  expect(recipes).toEqual([winner, rounds, changes, highestZxid, outage]);
});

test.each(names)("the recipe finds the winner of %s", async (name) => {
  const { leader } = JSON.parse(await print(["explain", name, "--json"]));
  expect(await follow(winner, await traceOf(name))).toEqual([String(leader)]);
});

test.each(ofOneQuorum)("the recipe has each round that the table prints for a step of %s", async (name) => {
  const trace = await traceOf(name);
  const stepCount = trace.match(/"type":"step"/g)?.length ?? 0;
  const expected: string[] = [];
  for (let step = 1; step <= stepCount; step++) {
    const { rows } = readPrintedTable(await print(["table", "-", "--step", String(step), "--markdown"], trace), step);
    for (const { label, cells } of rows.filter(({ count }) => count !== "")) {
      const candidates = cells.map(({ text }) => /^\((\d+),/.exec(text)?.[1] ?? "");
      expected.push([step, `"${label.replace(/^\d+\. /, "").replaceAll("\\", "")}"`, ...candidates].join(","));
    }
  }
  expect(await follow(rounds, trace)).toEqual(expected);
});

interface VoteFact {
  readonly kind: string;
  readonly sid: number;
  readonly events: readonly number[];
  readonly vote: { readonly leader: number | null };
  readonly comparison?: { readonly rule: string };
}

test.each(ofOneQuorum)("the recipe has each change of a candidate that explain finds in %s", async (name) => {
  const trace = await traceOf(name);
  const { parts } = JSON.parse(await print(["explain", "-", "--json"], trace));
  const facts: VoteFact[] = parts.flatMap((part: { facts: VoteFact[] }) => part.facts);
  const casts = facts.filter(({ kind }) => ["initial-vote", "vote-changed", "election-joined"].includes(kind));
  const candidates = new Map<number, number | null>();
  const expected: string[] = [];
  for (const { kind, sid, vote, comparison } of casts.sort((a, b) => Math.max(...a.events) - Math.max(...b.events))) {
    const was = candidates.get(sid);
    const reason = kind === "election-joined" ? "electionEpoch" : comparison?.rule;
    if (kind !== "initial-vote" && was !== null && was !== vote.leader)
      expected.push(`S${sid}: S${was} -> S${vote.leader} by ${reason}`);
    candidates.set(sid, vote.leader);
  }
  expect(await follow(changes, trace)).toEqual(expected);
});

test.each(ofOneQuorum)("the recipes find the highest zxid and the outage of %s", async (name) => {
  const trace = await traceOf(name);
  const zxids = (await builtin(name)).servers.map(({ zxid }) => zxid);
  const highest = zxids.reduce((a, b) => (a > b ? a : b));
  expect((await follow(highestZxid, trace)).map(BigInt)).toEqual([highest]);
  const { rows } = JSON.parse(await print(["compare", name, "--protocols", "zookeeper", "--json"]));
  expect(await follow(outage, trace)).toEqual([String(rows[0].withoutServiceMs)]);
});
