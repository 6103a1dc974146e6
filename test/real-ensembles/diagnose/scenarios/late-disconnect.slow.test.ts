// When a leader dies, one thread of a follower logs the broken connection, and another begins the next election.
// The first is usually a few milliseconds ahead, but not on a busy machine.
import { describe, expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sample } from "../../../support/tiers.ts";
import { readLogs, recordingFolders } from "../../logs/support/all-recordings.ts";
import { broken, follows, leads, looks, losesLeader, rejoins, starts } from "../support/ensemble-logs.ts";
import { cfg, type LogEntry, logOf, refusedEntry } from "../support/log-builder.ts";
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

describe("if the leader refuses a connection before its disconnect is logged", () => {
  /** S1 and S2 lose S3 at 100 s, and S3 starts again at 200 s. */
  async function diagnoseStop(disconnectSeconds: number, cause?: string) {
    const logOfSurvivor = (sid: number, role: string) => {
      const entries: LogEntry[] = [
        ...follows(0, sid, 3),
        losesLeader(100),
        ...looks(100, sid),
        refusedEntry(100.1, 3),
        broken(disconnectSeconds, 3, sid, cause),
        [100.4, role.toUpperCase()],
        [100.7, `Peer state changed: ${role} - broadcast`],
      ];
      return logOf(sid, ...entries.sort(([one], [other]) => one - other));
    };
    const files = {
      "zoo.cfg": cfg([1, 2, 3]),
      "zk1.log": logOfSurvivor(1, "following"),
      "zk2.log": logOfSurvivor(2, "leading"),
      "zk3.log": logOf(3, ...leads(0, 3), starts(200, 3), ...rejoins(200, 3, 2)),
    };
    const { out } = await run(["diagnose", ...Object.keys(files)], { files });
    const disconnectLine = files["zk1.log"].split("\n").findIndex((line) => line.includes("Connection broken")) + 1;
    return { text: out.replace(/\s+/g, " "), disconnectLine };
  }

  test("the report cites the disconnect for the stop", async () => {
    const { text, disconnectLine } = await diagnoseStop(100.15);
    expect(text).toContain(`10:01:40 Leader S3 stops. (zk1.log:${disconnectLine})`);
  });

  test("a reset does not date the stop, because a firewall may have sent it", async () => {
    const { text } = await diagnoseStop(100.15, "java.net.SocketException: Connection reset");
    expect(text).toContain("S3 has stopped by now. The logs do not show when.");
  });

  test("a disconnect that comes seconds later does not date the stop", async () => {
    const { text } = await diagnoseStop(103);
    expect(text).toContain("S3 has stopped by now. The logs do not show when.");
  });
});
