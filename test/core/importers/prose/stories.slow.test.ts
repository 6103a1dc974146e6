import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Cluster } from "../../../../src/core/scenario/model/cluster.ts";
import { InputError, readScenario } from "../../../../src/index.ts";
import { seededBy } from "../../../support/property-runs.ts";
import { sampleRuns } from "../../../support/tiers.ts";
import { type Story, stories } from "./stories.ts";

async function read(text: string): Promise<Cluster | InputError> {
  try {
    return await readScenario(text, "-");
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}

const numberSteps = (steps: readonly string[]) => steps.map((step, index) => `step ${index + 1}: ${step}`);

/** Leaves out the zxids that the story does not give, because a run must assume them. */
function factsOfRun({ servers, leader, steps }: Cluster, story: Story): string[] {
  const given = servers.filter(({ sid }) => story.facts.some((fact) => fact.startsWith(`zxid of ${sid}:`)));
  const stepTexts = steps.map(({ action }) => {
    if (action.kind === "partition") return `partition ${action.groups.join("/")}`;
    return `${action.kind} ${"sids" in action ? action.sids.toSorted() : ""}`;
  });
  return [
    `servers ${servers.length}`,
    ...given.map(({ sid, zxid }) => `zxid of ${sid}: ${zxid}`),
    ...(leader === null ? [] : [`leader ${leader}`]),
    ...numberSteps(stepTexts),
  ];
}

test("a story runs as it is told, or is refused", async () => {
  const sample = await fc.sample(stories(false), { ...seededBy("stories"), ...sampleRuns(1000) });
  let runCount = 0;
  for (const story of sample) {
    const result = await read(story.text);
    if (result instanceof InputError) continue;
    expect(factsOfRun(result, story).sort(), story.text).toEqual(story.facts.toSorted());
    runCount++;
  }
  expect(runCount / sample.length).toBeGreaterThan(0.6);
});

test("a story with an unclear clause is refused", async () => {
  for (const story of await fc.sample(stories(true), { ...seededBy("unclear stories"), ...sampleRuns(500) }))
    expect(await read(story.text), story.text).toBeInstanceOf(InputError);
});
