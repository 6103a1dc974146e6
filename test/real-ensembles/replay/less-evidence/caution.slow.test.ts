/** In each recording, a voter has lost data, and a stopped voter has the only copy of some writes. */
import { describe, expect, test } from "vitest";
import { diagnose, InputError } from "../../../../src/index.ts";
import { sample } from "../../../support/tiers.ts";
import { readLogs, serverOf } from "../../logs/support/all-recordings.ts";
import type { Logs } from "../support/trace-logs.ts";
import { parseTime } from "./cuts.ts";

const startLine = /Reading configuration from: \S+\.cfg\b(?!\.)/;

/** The logs as they were just before `holder` started for the last time, and lost those writes. */
function readUntilReturn(folder: string, holder: number): Logs {
  const logs = Object.entries(readLogs(folder)).map(([file, log]) => ({ file, entries: log.split(/^(?=\d{4}-)/m) }));
  const own = logs.find(({ file }) => serverOf(file) === holder)?.entries ?? [];
  const endMs = parseTime(own.findLast((entry) => startLine.test(entry)));
  if (Number.isNaN(endMs)) throw new Error(`${folder} has no start of S${holder}`);
  return Object.fromEntries(
    logs.map(({ file, entries }) => [file, entries.filter((entry) => parseTime(entry) < endMs).join("")]),
  );
}

const endsBeforeReturn = [
  "restored-and-elected",
  "older-copy",
  "empty-voter",
  "late-line",
  "new-machine-of-five",
  "early-empty-vote",
  "stale-leader-log",
];

const holders = {
  "incidents/13-wipe-with-loss": 2,
  "incidents/43-wipe-with-loss": 2,
  "incidents/2008-wipe-with-loss": 2,
  "incidents/4003-wipe-with-loss": 3,
  "logs/restored-copy": 3,
  "logs/wiped-majority": 3,
  "special-logs/epoch-twice": 3,
};

const recordings = [
  ...endsBeforeReturn.map((name) => ({ name, read: () => readLogs(`fixtures/special-logs/${name}`) })),
  ...Object.entries(holders).map(([name, sid]) => ({ name, read: () => readUntilReturn(`fixtures/${name}`, sid) })),
];

function listSubsets<T>([first, ...rest]: readonly T[]): T[][] {
  if (first === undefined) return [[]];
  return listSubsets(rest).flatMap((subset) => [[first, ...subset], subset]);
}

/** A short tail lacks the most evidence, so each is tried. Longer ones cost more, and differ less. */
function listTailLengths(longest: number, hasAllLogs: boolean): number[] {
  const lengths = Array.from({ length: longest }, (_, index) => longest - index);
  if (!hasAllLogs) return lengths.filter((_, index) => index % 25 === 0);
  return lengths.filter((length, index) => length <= 100 || index % 5 === 0);
}

/**
 * Each subset of the logs, whole and as tails that `docker logs --tail` can print. Logs that all end before the last
 * start show the ensemble before its loss, so they are left out.
 */
function listCuts(logs: Logs): { name: string; cut: () => Logs }[] {
  const all = Object.entries(logs).map(([file, log]) => ({ file, lines: log.split(/(?<=\n)/) }));
  const starts = all.flatMap(({ lines }) => lines.filter((line) => startLine.test(line)));
  const lastStartMs = Math.max(...starts.map(parseTime));
  const subsets = listSubsets(all).filter((subset) =>
    subset.some(({ lines }) => lines.some((line) => parseTime(line) > lastStartMs)),
  );
  return subsets.flatMap((subset) => {
    const longest = Math.max(...subset.map(({ lines }) => lines.length));
    return listTailLengths(longest, subset.length === all.length).map((length) => ({
      name: `${length} lines of ${subset.map(({ file }) => file).join(", ")}`,
      cut: () => Object.fromEntries(subset.map(({ file, lines }) => [file, lines.slice(-length).join("")])),
    }));
  });
}

/** A refused input gives no advice. */
async function report(files: Logs): Promise<string> {
  try {
    return await diagnose(files, { format: "markdown" });
  } catch (error) {
    if (error instanceof InputError) return "";
    throw error;
  }
}

const start = /Fix:.*(?<!not )\bstart (?:at least \d of )?S\d/is;
const safeguard =
  /Caution: before you start or repair|[Ss]tart order|First follow the fix in this report that saves the data/;

describe("a report advises a start only after the caution, or with a start order", () => {
  test.each(sample(recordings))("for the tails and subsets of $name", { timeout: 300_000 }, async ({ read }) => {
    const unguarded: string[] = [];
    let guarded = 0;
    for (const { name, cut } of sample(listCuts(read()), 10)) {
      const text = await report(cut());
      if (start.test(text.split(safeguard)[0] ?? "")) unguarded.push(name);
      if (safeguard.test(text)) guarded++;
    }
    expect(unguarded).toEqual([]);
    expect(guarded).toBeGreaterThan(0);
  });
});
