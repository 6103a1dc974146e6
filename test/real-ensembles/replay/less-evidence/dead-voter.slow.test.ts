/** A server's own log shows when it was dead: just before each of its restarts. That log is then left out. */
import { describe, expect, test } from "vitest";
import { diagnose, InputError } from "../../../../src/index.ts";
import { sample } from "../../../support/tiers.ts";
import { readLogs, recordingFolders, serverOf } from "../../logs/support/all-recordings.ts";
import type { Logs } from "../support/trace-logs.ts";
import { parseTime } from "./cuts.ts";

const startLine = /Reading configuration from: \S+\.cfg\b(?!\.)/;

function readEntries(folder: string) {
  return Object.entries(readLogs(folder)).map(([file, log]) => ({
    file,
    sid: serverOf(file),
    entries: log.split(/^(?=\[?\d{4}-)/m).map((text) => ({ text, ms: parseTime(text) })),
  }));
}

/** The other servers' logs before a restart, together and one by one. At least one of them has noticed the exit. */
function listCuts(folder: string): { dead: number; files: Logs }[] {
  const logs = readEntries(folder);
  const hasOneFileEach = new Set(logs.map(({ sid }) => sid)).size === logs.length;
  // A reconfiguration closes connections too, so they show no exit.
  const isReconfigured = logs.some(({ entries }) => entries.some(({ text }) => text.includes("Restarting Leader")));
  if (!hasOneFileEach || isReconfigured) return [];
  return logs.flatMap(({ sid: dead, entries }) => {
    const restart = entries.filter(({ text }) => startLine.test(text)).at(1);
    const lastLine = restart && entries.findLast(({ ms }) => ms < restart.ms);
    if (!restart || !lastLine) return [];
    const others = logs
      .filter(({ sid }) => sid !== dead)
      .map(({ file, entries }) => ({ file, entries: entries.filter(({ ms }) => ms < restart.ms) }));
    const loss = new RegExp(`Connection broken for id ${dead},|Cannot open channel to ${dead} `);
    return [others, ...others.map((log) => [log])]
      .filter((some) => some.some((log) => log.entries.some(({ text, ms }) => ms >= lastLine.ms && loss.test(text))))
      .map((some) => some.map((log) => [log.file, log.entries.map(({ text }) => text).join("")]))
      .map((files) => ({ dead, files: Object.fromEntries(files) }));
  });
}

async function report(files: Logs, language: "en" | "zh-CN" = "en"): Promise<string> {
  try {
    return await diagnose(files, { format: "markdown", language });
  } catch (error) {
    if (error instanceof InputError) return "";
    throw error;
  }
}

function select(folder: string, sids: readonly number[]): Logs {
  return Object.fromEntries(Object.entries(readLogs(folder)).filter(([file]) => sids.includes(serverOf(file))));
}

test("logs that show the exit of a voter never give 'No problem found'", { timeout: 300_000 }, async () => {
  const hidden: string[] = [];
  let checked = 0;
  for (const folder of sample(recordingFolders, 12)) {
    for (const { dead, files } of listCuts(folder)) {
      checked++;
      if ((await report(files)).includes("No problem found"))
        hidden.push(`S${dead} in ${folder}: ${Object.keys(files)}`);
    }
  }
  expect(hidden).toEqual([]);
  expect(checked).toBeGreaterThan(0);
});

describe("without the log of a voter", () => {
  test("the report names an exit that comes right after the voter has joined", async () => {
    const text = await report(select("fixtures/logs/damaged-log", [2, 3]));
    expect(text).toContain("S1 has probably been down since 02:10:34");
    expect(text).not.toContain("may be down");
  });

  test.each([
    ["only the leader has lost it", "fixtures/incidents/3142-blocked-restart", [1, 3], 2],
    ["one follower has lost it", "fixtures/special-logs/two-gone", [3], 1],
  ])("the report says that it may be down if %s", async (_, folder, sids, lost) => {
    const text = await report(select(folder, sids));
    expect(text).toContain(`S${lost} may be down or cut off`);
    expect(text).not.toContain("No problem found");
    expect(await report(select(folder, sids), "zh-CN")).toContain(`S${lost} 可能已宕机`);
  });

  test("the report has no such doubt once it has rejoined", async () => {
    const text = await report(select("fixtures/incidents/2009-rolling-restart", [2, 3]));
    expect(text).toContain("There is no log of S1.");
    expect(text).not.toContain("may be down");
  });

  test("a log that was copied before it rejoined raises no doubt if another log shows its return", async () => {
    const logs = select("fixtures/incidents/2015-term-leader", [1, 2, 3, 5]);
    const [file = "", log = ""] = Object.entries(logs)[0] ?? [];
    const early = log.slice(0, log.indexOf("\n", log.lastIndexOf("Cannot open channel to 4 ")) + 1);
    expect(early).toContain("Cannot open channel to 4 ");
    expect(await report({ ...logs, [file]: early })).not.toContain("may be down");
  });

  test("a connection that a reconfiguration has closed is no problem", async () => {
    expect(await report(select("fixtures/special-logs/handover", [1]))).toContain("No problem found");
  });
});

test("a report that calls a server missing does not say 'No problem found'", async () => {
  const text = await report(select("fixtures/special-logs/tails-of-a-dead-leader", [1, 2, 3]));
  expect(text).toContain("missing");
  expect(text).not.toContain("No problem found");
});
