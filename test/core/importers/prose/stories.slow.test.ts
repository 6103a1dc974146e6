import fc from "fast-check";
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

function factsOfHint({ message }: InputError): string[] {
  const [, hint = ""] = /Understood so far: \S+ simulate (.*)/.exec(message) ?? [];
  const facts: string[] = [];
  const steps: string[] = [];
  let sids: number[] = [];
  for (const [, flag, value = ""] of hint.matchAll(/--(\w+) (\S+)/g)) {
    const cells = value.split(",");
    if (flag === "servers") sids = Array.from({ length: cells[1] ? cells.length : Number(value) }, (_, at) => at + 1);
    else if (flag === "zxid") facts.push(...sids.map((sid) => `zxid of ${sid}: ${cells[sid - 1] ?? value}`));
    else if (flag === "leader") facts.push(`leader ${value}`);
    else if (flag === "start") steps.push(...cells.map((group) => `start ${group.split("+").sort()}`));
    else steps.push(`${flag} ${value}`);
  }
  if (hint !== "") facts.push(`servers ${sids.length}`);
  // Without a leader, the servers start by themselves before a crash or a pause.
  if (!hint.includes("--leader") && /^(?:fail|pause)/.test(steps[0] ?? "")) steps.unshift(`start ${sids}`);
  return [...facts.filter((fact) => !fact.endsWith("-")), ...numberSteps(steps)];
}

test("a story runs as it is told, or is refused", async () => {
  const sample = fc.sample(stories(false), { ...seededBy("stories"), ...sampleRuns(1000) });
  let runCount = 0;
  for (const story of sample) {
    const result = await read(story.text);
    if (result instanceof InputError)
      expect(story.facts, story.text).toEqual(expect.arrayContaining(factsOfHint(result)));
    else {
      expect(factsOfRun(result, story).sort(), story.text).toEqual(story.facts.toSorted());
      runCount++;
    }
  }
  expect(runCount / sample.length).toBeGreaterThan(0.6);
});

test("a refusal keeps most of what the story told before its unclear clause, and nothing else", async () => {
  const sample = fc.sample(stories(true), { ...seededBy("unclear stories"), ...sampleRuns(500) });
  let keptShares = 0;
  for (const story of sample) {
    const result = await read(story.text);
    if (!(result instanceof InputError)) expect.fail(`not refused: ${story.text}`);
    const kept = factsOfHint(result);
    expect(story.facts, story.text).toEqual(expect.arrayContaining(kept));
    keptShares += kept.length / story.facts.length;
  }
  expect(keptShares / sample.length).toBeGreaterThan(0.7);
});
