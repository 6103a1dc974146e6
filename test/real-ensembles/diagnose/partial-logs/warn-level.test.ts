/** Tests logs at level WARN, which is common in production. A server's return is logged only at level INFO. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Finding } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { parseRecordedLog } from "../../logs/support/layouts.ts";
import { type LogEntry, logOf, refusedEntry } from "../support/log-builder.ts";

const folder = join(import.meta.dirname, "../../../../fixtures/logs");

function warningsOf(name: string): Record<string, string> {
  const files = readdirSync(join(folder, name)).filter((file) => file.endsWith(".log"));
  return Object.fromEntries(
    files.map((file) => {
      const lines = parseRecordedLog(readFileSync(join(folder, name, file), "utf8")).filter(({ level }) =>
        /WARN|ERROR/.test(level),
      );
      const written = lines.flatMap(({ at, myid, level, thread, place, message, below }) => [
        `${at} [myid:${myid}] - ${level.padEnd(5)} [${thread}:${place}] - ${message}`,
        ...below,
      ]);
      return [file, `${written.join("\n")}\n`];
    }),
  );
}

async function diagnoseLogs(files: Record<string, string>) {
  const { code, out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  const { findings } = JSON.parse(out) as { findings: Finding[] };
  return { code, findings };
}

sampleEach(["leader-crash", "rejoin-established", "3.5.8-seq3-leader-killed", "observer-leader-crash"])(
  "%s: a server that was briefly away is not reported as down",
  async (name) => {
    expect(await diagnoseLogs(warningsOf(name))).toEqual({ code: 4, findings: [] });
  },
);

test("errors from closing connections are at most a note", async () => {
  const { code, findings } = await diagnoseLogs(warningsOf("3.8.0-reconfig-add-server"));
  expect([code, ...findings.map(({ severity }) => severity)]).toEqual([4, "note"]);
});

test("a server that was last missed long ago is a note, because it may be back", async () => {
  const slow: LogEntry = [
    900,
    "fsync-ing the write ahead log in SyncThread:1 took 1200ms which will adversely effect operation latency.",
  ];
  const { findings } = await diagnoseLogs({ "zk1.log": logOf(1, refusedEntry(0, 3), refusedEntry(20, 3), slow) });
  expect(findings.map(({ kind, severity }) => `${kind} ${severity}`)).toContain("server-down note");
});
