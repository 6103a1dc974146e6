/** A repaired fault does not change the diagnosis of a later one. `testRule` checks the same for each rule's cases. */
import { readdirSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { type Day, joinEpisodes, readEpisode } from "../support/episodes.ts";
import { identify } from "../support/fixed-yesterday.ts";
import { diagnoseFiles, type Files } from "../support/test-rule.ts";

const faults = readdirSync("fixtures/episodes/today");
const readAll = (day: Day) => new Map(faults.map((fault) => [fault, readEpisode(day, fault)]));
const yesterdays = readAll("yesterday");

async function problemsOf(logs: Files): Promise<string[]> {
  const { findings } = await diagnoseFiles(logs);
  const current = findings.filter(({ severity }) => severity !== "note");
  return current.map((one) => `${one.severity} ${identify(one)} [${one.sids}]`);
}

const isError = (problem: string) => problem.startsWith("error");

test.each(faults)("%s is no error once it is repaired", async (fault) => {
  expect((await problemsOf(yesterdays.get(fault) ?? {})).filter(isError)).toEqual([]);
});

describe.each([...readAll("today")])("%s", (_fault, today) => {
  test("has the same errors, and keeps its warnings, after each repaired fault", async () => {
    const alone = await problemsOf(today);
    for (const [earlier, yesterday] of yesterdays) {
      const joined = await problemsOf(joinEpisodes(yesterday, today));
      expect(joined.filter(isError), `after ${earlier}`).toEqual(alone.filter(isError));
      expect(joined, `after ${earlier}`).toEqual(expect.arrayContaining(alone));
    }
  });
});
