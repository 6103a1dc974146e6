/** Tests that the diagnosis does not depend on when the logs were rolled. */
import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sample } from "../../../support/tiers.ts";
import { type Logs, logsOf, recorded } from "../../replay/support/trace-logs.ts";

const time = /\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}/g;

interface DiagnosisJson {
  readonly service: { readonly leader: number | null; readonly following: readonly number[] };
  readonly findings: readonly { kind: string; severity: string; sids: number[]; explained?: true }[];
}

async function summariseDiagnosis(files: Logs) {
  const { out, code } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  const { service, findings } = JSON.parse(out) as DiagnosisJson;
  const problems = findings.filter(({ explained, severity }) => !explained && severity !== "note");
  return [
    code,
    service.leader,
    service.following,
    problems.map(({ kind, sids }) => `${kind} ${sids.toSorted()}`).sort(),
  ];
}

/**
 * Splits each log in two at the given time.
 * @param older returns the file name for the part before that time
 */
function rollLogs(logs: Logs, at: string, older: (file: string) => string): Logs {
  const pieces = Object.entries(logs).flatMap(([file, text]) => {
    const entries = text.split(/(?<=\n)(?=\[?\d{4}-\d\d-\d\d )/);
    const first = entries.findIndex((entry) => (entry.match(time)?.[0] ?? "") >= at);
    if (first <= 0) return [[file, text]];
    return [
      [older(file), entries.slice(0, first).join("")],
      [file, entries.slice(first).join("")],
    ];
  });
  return Object.fromEntries(pieces);
}

const rollCases = [
  [0.3, (file: string) => `${file}.1`],
  [0.6, (file: string) => file.replace(/\.log$/, "-2026-11-22.log")],
  [0.85, (file: string) => `${file}.2026-11-22`],
] as const;

// duplicate-myid is skipped: if two servers share an id, it is unknown which of them a rolled file continues.
test.each(sample(recorded.filter((name) => name !== "duplicate-myid")))(
  "rolling the logs does not change the diagnosis: %s",
  async (name) => {
    const logs = logsOf(name);
    const times = [...new Set(Object.values(logs).flatMap((text) => text.match(time) ?? []))].sort();
    const whole = await summariseDiagnosis(logs);
    for (const [part, older] of rollCases) {
      expect(await summariseDiagnosis(rollLogs(logs, times[Math.floor(times.length * part)] ?? "", older))).toEqual(
        whole,
      );
    }
  },
);
