/** Karaf's layout has ZooKeeper's package in every line, as output of `grep` has its word. */
import { expect } from "vitest";
import { slowTest } from "../../../support/tiers.ts";
import { readLogs } from "../../logs/support/all-recordings.ts";
import { exactLayouts } from "../../logs/support/collectors.ts";
import { parseRecordedLog } from "../../logs/support/layouts.ts";
import { diagnoseFiles, type Files } from "../support/test-rule.ts";

function inKarafLayout(recording: string, pattern = /./): Files {
  const logs = Object.entries(readLogs(`fixtures/logs/${recording}`)).filter(([file]) => file.endsWith(".log"));
  return Object.fromEntries(
    logs.map(([file, log]) => {
      const entries = parseRecordedLog(log).filter(({ message }) => pattern.test(message));
      const lines = entries.flatMap((entry) => exactLayouts["Karaf's columns"]?.(entry, entry.myid) ?? []);
      return [file, `${lines.join("\n")}\n`];
    }),
  );
}

slowTest("whole logs in Karaf's layout get no caution after a plain crash", async () => {
  const { findings, situation } = await diagnoseFiles(inKarafLayout("observer-leader-crash"));
  expect(findings.map(({ kind }) => kind)).toContain("server-down");
  expect(situation.mayHideLoss).toBeUndefined();
});

slowTest("output of grep -i leader in Karaf's layout is still an excerpt", async () => {
  const { verdict } = await diagnoseFiles(inKarafLayout("leader-crash", /leader/i));
  expect(verdict).toMatchObject({ kind: "undecided", doubt: { why: "excerpt" } });
});
