/** Checks each law on its own seeded sample of the recordings. ../README.md has the details. */

import { createHash } from "node:crypto";
import { readdirSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { runs } from "../../../support/property-runs.ts";
import { type Answer, ask } from "./answers.ts";
import { hasApacheLayout, type Input, readRecording, standalone, twists } from "./inputs.ts";
import { laws } from "./laws.ts";

const seed = process.env["SEED"] ?? "1";
const recordingsPerLaw = runs(2).numRuns;

const folders = ["fixtures/logs", "fixtures/incidents"].flatMap((root) =>
  readdirSync(root).map((name) => `${root}/${name}`),
);

function shuffle(names: readonly string[], salt: string): string[] {
  const hashOf = (name: string) => createHash("sha1").update(`${seed} ${salt} ${name}`).digest("hex");
  return names.toSorted((a, b) => hashOf(a).localeCompare(hashOf(b)));
}

/** The laws draw from one pool, so that few recordings must be read. A law that fits none of them goes on. */
function chooseFolders(lawName: string): string[] {
  const all = shuffle(folders, "");
  const poolSize = 6 * recordingsPerLaw;
  return [...shuffle(all.slice(0, poolSize), lawName), ...all.slice(poolSize)];
}

interface Case {
  readonly name: string;
  readonly input: Input;
  readonly answer: Answer;
}

const cases = new Map<string, Case>();

async function load(name: string, input: Input): Promise<Case> {
  const known = cases.get(name) ?? { name, input, answer: await ask(input) };
  cases.set(name, known);
  return known;
}

/** A recording, and the same with the first twist that fits. */
async function casesOf(folder: string, salt: string): Promise<Case[]> {
  const plain = cases.get(folder) ?? (await load(folder, readRecording(folder)));
  for (const name of hasApacheLayout(plain.input) ? shuffle(Object.keys(twists), `${salt} ${folder}`) : []) {
    const twisted = twists[name]?.(plain.input, plain.answer.serving);
    if (twisted) return [plain, await load(`${folder}+${name}`, twisted)];
  }
  return [plain];
}

describe("the same events get the same answer", () => {
  test.each(Object.entries(laws))("%s", async (lawName, law) => {
    const failures: string[] = [];
    const tryCase = async ({ name, input, answer }: Case) => {
      const check = law(input, answer);
      await check?.().catch((error) => {
        failures.push(
          `${name}: ${JSON.stringify(error.expected)} became ${JSON.stringify(error.actual ?? error.message)}`,
        );
      });
      return check !== undefined;
    };
    await tryCase(await load("standalone", standalone));
    let tried = 0;
    for (const folder of chooseFolders(lawName)) {
      const applied = [];
      for (const one of await casesOf(folder, lawName)) applied.push(await tryCase(one));
      if (applied.includes(true) && ++tried === recordingsPerLaw) break;
    }
    expect(tried).toBeGreaterThan(0);
    expect(failures).toEqual([]);
  });
});
