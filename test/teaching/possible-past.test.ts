/** Holds the built-in scenarios, the lessons and the exercises to the laws of Zab. */

import { describe, expect, test } from "vitest";
import { builtinScenarios } from "../../src/core/importers/builtin-scenarios.ts";
import { toArguments } from "../../src/teaching/learn/build-lesson.ts";
import { getExercise, hasExercise, scenarioAfter } from "../../src/teaching/learn/exercises/exercises.ts";
import { getLesson, lessonIds } from "../../src/teaching/learn/lessons.ts";
import { buildPuzzle } from "../../src/teaching/learn/puzzles.ts";
import { getScreenPlan, type LessonScenario } from "../../src/teaching/learn/screens.ts";
import { run } from "../cli/fake-io.ts";
import { listBrokenLaws, type ServerAtStart } from "./possible-past.ts";

interface Material {
  readonly name: string;
  /** The arguments of `simulate`. */
  readonly input: readonly string[];
  readonly files?: Record<string, string>;
}

function toMaterial(name: string, scenario: LessonScenario): Material[] {
  if (typeof scenario === "string") return [];
  if ("data" in scenario) return [{ name, input: ["run.json"], files: { "run.json": JSON.stringify(scenario.data) } }];
  return [{ name, input: toArguments(scenario) }];
}

/** Built-in scenarios are left out, because they are tested under their own names. */
function listRunsOfLessons(): Material[] {
  const found: Material[] = [];
  for (const id of lessonIds) {
    const { screens, asks } = getLesson(id);
    for (const screen of screens) {
      const { run: shown } = getScreenPlan(screen);
      if (shown) found.push(...toMaterial(`the screen ${screen}`, shown.scenario));
      if (!hasExercise(screen)) continue;
      const exercise = getExercise(screen);
      found.push(...toMaterial(`the exercise ${screen}`, scenarioAfter(exercise, exercise.solution)));
    }
    for (const ask of asks) {
      if ("election" in ask) found.push(...toMaterial(`a question of the lesson ${id}`, ask.election));
      if (!("puzzle" in ask)) continue;
      const input = buildPuzzle(ask.puzzle, "en").election ?? [];
      if (!input.includes("--protocol")) found.push({ name: `the puzzle ${ask.puzzle}`, input });
    }
  }
  return found;
}

const material: readonly Material[] = [
  ...builtinScenarios()
    .filter(({ protocol }) => protocol === "zookeeper")
    .map(({ name }) => ({ name, input: [name] })),
  ...listRunsOfLessons(),
];

async function simulate({ input, files = {} }: Omit<Material, "name">, ...options: string[]): Promise<string> {
  const { code, out, err } = await run(["simulate", ...input, ...options], { files });
  expect(code, err).toBe(0);
  return out;
}

async function readTrace(one: Omit<Material, "name">) {
  const lines = (await simulate(one, "--json")).trim().split("\n");
  const [header, ...events] = lines.map((line) => JSON.parse(line));
  return { cluster: header.cluster, events };
}

/** Who is elected, and whether each server that joins must give up writes by TRUNC or gets a SNAP. */
function listOutcomes(events: Awaited<ReturnType<typeof readTrace>>["events"]): string[] {
  return events.flatMap(({ type, sid, leader, detail }) => {
    if (type === "decide") return [`S${sid} chooses S${leader}`];
    return type === "phase" && detail.mode ? [`S${sid} gets ${detail.mode}`] : [];
  });
}

describe.each(material)("$name", (one) => {
  test("begins in a state that can happen, and ends the same if its zxids have their epoch", async () => {
    const { cluster, events } = await readTrace(one);
    const servers: ServerAtStart[] = cluster.servers;
    expect(listBrokenLaws(servers, cluster.leader)).toEqual([]);

    const isPlain = ({ zxid }: ServerAtStart) => BigInt(zxid) > 0n && BigInt(zxid) < 1n << 32n;
    if (!servers.some(isPlain)) return;
    const inFull = servers.map((server) => ({ ...server, zxid: `${server.epoch}:${BigInt(server.zxid)}` }));
    const files = { "full.json": JSON.stringify({ ...cluster, servers: inFull }) };
    expect(listOutcomes((await readTrace({ input: ["full.json"], files })).events)).toEqual(listOutcomes(events));
  });
});

test("a run loses an acknowledged write only if it names the bug, the erased disks or the member lists", async () => {
  const causes: Record<string, string | undefined> = {};
  for (const one of material) {
    const text = (await simulate(one)).replace(/\s+/g, " ");
    if (!/\d acknowledged writes? (?:is|are|may be) lost|S\d both commit writes|keep seeing/.test(text)) continue;
    causes[one.name] = /ZOOKEEPER-\d+|disks were erased|its own member list/.exec(text)?.[0];
  }
  expect(causes).toEqual({
    "empty-disks": "disks were erased",
    "grow-badly": "its own member list",
    "grow-leader-crashes": "its own member list",
    "promised-too-early": "ZOOKEEPER-4643",
    "truncated-but-not-gone": "ZOOKEEPER-1549",
  });
});

test.each([
  ["82,83,83,83", "2,1,1,1", ["nobody led epoch 2"]],
  ["82,83,82,82", "2,1,1,1", []],
  ["7,8,7,7,7", "2,2,1,1,1", ["nobody led epoch 2"]],
  ["7,8,7,9,7", "2,2,2,1,1", []],
  ["0x100000384,0x200000001,0x1000003b6", "1,2,1", ["nobody led epoch 2"]],
])("the laws tell whether the zxids %s can have the epochs %s", (zxids, epochs, broken) => {
  const servers = zxids.split(",").map((zxid, at) => ({ sid: at + 1, zxid, epoch: Number(epochs.split(",")[at]) }));
  expect(listBrokenLaws(servers)).toEqual(broken);
});
