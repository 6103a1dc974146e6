// When a leader dies, one thread of a follower logs the broken connection, and another begins the next election.
// The first is usually a few milliseconds ahead, but not on a busy machine.
import { expect, test } from "vitest";
import { sample } from "../../../support/tiers.ts";
import { readLogs, recordingFolders } from "../../logs/support/all-recordings.ts";
import { readSpecialLogs } from "../support/special-logs.ts";
import { diagnoseFiles } from "../support/test-rule.ts";

type Logs = Record<string, string>;

const timestampLength = "2027-01-02 23:01:56,588".length;

function msOf(entry: string): number {
  return Date.parse(`${entry.slice(0, timestampLength).replace(",", ".")}Z`);
}

/** Moves each "Connection broken" behind an election that begins within 100 ms. */
function delayDisconnects(log: string): string {
  let entries: string[] = [];
  for (const entry of log.split(/^(?=\d{4}-\d\d-\d\d )/m)) {
    entries.push(entry);
    if (!entry.includes("New election")) continue;
    const late = entries.filter((other) => other.includes("Connection broken") && msOf(entry) - msOf(other) < 100);
    entries = entries.filter((other) => !late.includes(other));
    entries.push(...late.map((other) => entry.slice(0, timestampLength) + other.slice(timestampLength)));
  }
  return entries.join("");
}

function withLateDisconnects(logs: Logs): Logs {
  return Object.fromEntries(Object.entries(logs).map(([file, log]) => [file, delayDisconnects(log)]));
}

async function summarize(logs: Logs) {
  const { findings, incidents } = await diagnoseFiles(logs);
  return {
    findings: findings.map(({ severity, kind, sids }) => `${severity} ${kind} ${sids}`),
    incidents: incidents.map(({ kind, cause, sids }) => `${kind} ${cause} ${sids}`).sort(),
  };
}

test("two leaders are reported if the followers of the killed one log its disconnect late", async () => {
  const { findings } = await summarize(withLateDisconnects(readSpecialLogs("split-leader-killed")));
  expect(findings).toContain("error two-leaders 2,5");
});

const foldersWithRace = recordingFolders.filter((folder) =>
  Object.values(readLogs(folder)).some((log) => delayDisconnects(log) !== log),
);

test.each(sample(foldersWithRace))("late disconnects do not change the diagnosis of %s", async (folder) => {
  const logs = readLogs(folder);
  expect(await summarize(withLateDisconnects(logs))).toEqual(await summarize(logs));
});
