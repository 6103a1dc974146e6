/** `testRule` judges the steps of every rule's cases with the same checker, and cuts.slow.test.ts those of cut recordings. */
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { gunzipSync } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { diagnose } from "../../../../src/library/logs.ts";
import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import "../../../support/seed.ts";
import { sample, sampleRuns } from "../../../support/tiers.ts";
import { followerEntries, leaderEntries } from "../support/case-inputs.ts";
import {
  badChecksum,
  badDigest,
  counts,
  type DiskFault,
  disks,
  emptied,
  type Fate,
  judge,
  laterEpoch,
  logs,
  lossLogs,
  missed,
  noFiles,
  noRename,
  standalone,
  withConfig,
} from "../support/data-inputs.ts";
import type { LogEntry } from "../support/log-builder.ts";
import { diagnoseFiles, type Files } from "../support/test-rule.ts";

describe("the input justifies every step that removes data", () => {
  const fixtures = join(import.meta.dirname, "../../../../fixtures");
  const recordings = ["logs", "special-logs", "incidents", "disks"].flatMap((group) =>
    readdirSync(join(fixtures, group), { withFileTypes: true }).flatMap((entry) =>
      entry.isDirectory() ? [join(group, entry.name)] : [],
    ),
  );

  test.each(sample(recordings))("in the recording %s", async (name) => {
    const entries = readdirSync(join(fixtures, name), { recursive: true, withFileTypes: true });
    const paths = entries.flatMap((entry) => (entry.isFile() ? [join(entry.parentPath, entry.name)] : []));
    const read = (path: string) => (path.endsWith(".log.gz") ? gunzipSync(readFileSync(path)) : readFileSync(path));
    const bytes = paths.map((path) => [relative(fixtures, path).replace(/\.log\.gz$/, ".log"), read(path)] as const);
    const diagnosis: Diagnosis = JSON.parse(await diagnose(Object.fromEntries(bytes), { format: "json" }));
    const files = Object.fromEntries(bytes.map(([file, content]) => [file, content.toString("latin1")]));
    expect((diagnosis.ensembles ?? [diagnosis]).flatMap((one) => judge(one, files))).toEqual([]);
  });

  test("for any mixture of faults and roles", async () => {
    const fault = fc.constantFrom<LogEntry[]>([], [], [badChecksum], [noRename], [noFiles], [badDigest], [missed]);
    const server = (role: readonly LogEntry[]) =>
      fc
        .tuple(fc.constantFrom<readonly LogEntry[]>(role, role, role, [], [[5, "LOOKING"]], [standalone]), fault)
        .map((parts) => parts.flat());
    const ensemble = fc.tuple(server(followerEntries), server(followerEntries), server(leaderEntries));
    const inputs = fc.oneof(
      { weight: 4, arbitrary: ensemble.map((servers) => logs(...servers)) },
      fc.array(fc.integer({ min: 24, max: 26 }), { minLength: 2, maxLength: 3 }).map((nodes) => counts(...nodes)),
    );
    const property = fc.property(inputs, fc.constantFrom([], [1, 2, 3], [1, 2, 3, 4]), async (input, ids) => {
      fc.pre(Object.keys(input).length > 0);
      const files = ids.length === 0 ? input : withConfig(input, ids);
      expect(judge(await diagnoseFiles(files), files)).toEqual([]);
    });
    await fc.assert(property, sampleRuns(400));
  });

  test("for any mixture of disks", async () => {
    const writes = fc.constantFrom<number | bigint[]>(5, 5, 9, laterEpoch);
    const fault = fc.constantFrom<DiskFault>(
      "none",
      "none",
      "none",
      "epoch",
      "epoch",
      "checksum",
      "no-snapshot",
      "emptied",
    );
    const ensemble = (size: number) => fc.array(fc.tuple(writes, fault), { minLength: size, maxLength: size });
    const property = fc.property(fc.oneof(ensemble(3), ensemble(3), ensemble(5)), async (servers) => {
      const files = disks(...servers);
      expect(judge(await diagnoseFiles(files), files)).toEqual([]);
    });
    await fc.assert(property, sampleRuns(400));
  });

  test("whatever the other servers do after a majority was emptied", async () => {
    const other = fc.tuple(
      fc.constantFrom(5, 9),
      fc.constantFrom<Fate>("emptied", "down", "gets-snapshot", "truncates"),
    );
    const property = fc.property(fc.array(other, { minLength: 1, maxLength: 2 }), async (others) => {
      const files = lossLogs(...others, ...Array(others.length + 1).fill(emptied));
      expect(judge(await diagnoseFiles(files), files)).toEqual([]);
    });
    await fc.assert(property, sampleRuns(200));
  });

  test.each<[string, Files]>([
    ["is not shown to be wrong", logs([noFiles])],
    ["is not shown to be wrong", counts(24, 25)],
    ["the leader's data", counts(25, 25, 24)],
    ["a standalone server's data", logs([standalone, badDigest])],
    ["the quorum needs", withConfig(logs([badChecksum], [badChecksum]))],
    ["the only copy", disks([9, "checksum"], emptied, [5])],
  ])("and the checker says %s if the steps are forced", async (fault, files) => {
    const { findings } = await diagnoseFiles(files);
    const forced = findings.map((finding) => ({ ...finding, dataAdvice: { action: "replace" } as const }));
    expect(judge({ findings: forced }, files).join("\n")).toContain(fault);
  });

  test.each<[string, Files, source: number]>([
    ["its disk was not given", disks([5, "epoch"], [5, "epoch"]), 3],
    ["a voter's disk was not given", disks([5, "epoch"], [5]), 2],
    ["a disk cannot be read to its end", disks([5, "checksum"], [5, "checksum"], [5]), 3],
    ["another disk has a write that it lacks", disks([9, "epoch"], [9, "epoch"], [5]), 3],
    ["its log does not show that it has the data", lossLogs([5, "truncates"], emptied, emptied), 1],
    ["a leader's snapshot has replaced its data", lossLogs([5, "gets-snapshot"], emptied, emptied), 1],
    ["another server has logged a later zxid", lossLogs([5, "down"], [9, "down"], emptied, emptied, emptied), 1],
    ["another server has kept its data too", lossLogs([5, "down"], [9, "down"], emptied, emptied, emptied), 2],
  ])("and the checker says that %s if a rebuild is forced", async (fault, files, source) => {
    const { findings } = await diagnoseFiles(files);
    const forced = findings.map((finding) => ({ ...finding, dataAdvice: { action: "rebuild", source } as const }));
    expect(judge({ findings: forced }, files).join("\n")).toContain(fault);
  });
});
