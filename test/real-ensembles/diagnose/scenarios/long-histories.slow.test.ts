/** Logs of real ensembles in which hours pass between the faults. */
import { expect, test } from "vitest";
import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { ofKind } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { run } from "../../../cli/fake-io.ts";
import { readSpecialLogs } from "../support/special-logs.ts";

async function diagnose(name: string): Promise<Diagnosis> {
  const files = readSpecialLogs(name);
  return JSON.parse((await run(["diagnose", ...Object.keys(files), "--json"], { files })).out);
}

test("a hung server keeps its warning after the next election", async () => {
  const { findings } = await diagnose("hung");
  const standing = { support: { have: 2, need: 2 } };
  expect(ofKind("server-down", findings)).toMatchObject([{ sids: [2], severity: "warning", standing }]);
});

test("a repaired port conflict is not a second start", async () => {
  const conflicts = ofKind("cannot-bind", (await diagnose("port-freed")).findings);
  expect(conflicts.map(({ past, serves }) => ({ past, serves: serves === true }))).toEqual([
    { past: true, serves: false },
  ]);
});

test("servers that went ten hours apart share no time since which they are missing", async () => {
  expect((await diagnose("two-gone")).service).toMatchObject({ missing: [1, 2], missingSince: null });
});
