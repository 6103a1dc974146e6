/** What every report promises about its verdict, whichever of a recording's logs it gets. */
import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { run, runIn } from "../../../cli/fake-io.ts";
import { sample, slowTest } from "../../../support/tiers.ts";
import { readLogs, recordingFolders } from "../../logs/support/all-recordings.ts";
import { cfg, logOf } from "../support/log-builder.ts";
import type { Files } from "../support/test-rule.ts";

const otherFolders = ["episodes/today", "episodes/yesterday", "repairs", "special-logs"].flatMap((root) =>
  readdirSync(`fixtures/${root}`, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => `fixtures/${root}/${name}`),
);

const verdict =
  /^(?:The ensemble|At the end of the logs|According to its own log|These logs do not|S\d.* rejects? clients|\S+ was elected|Writes|Some writes|No problem|Inconclusive|The input covers)/;
const severity = /^ +(?:Error|Warning)\b/gm;
const cannotServe =
  /No client can write|ensemble (?:serves no|accepts no|cannot serve|does not work)|No quorum:|no leader can be elected/i;

const diagnose = (files: Files, ...options: string[]) =>
  run(["diagnose", ...Object.keys(files), ...options], { files });

function checkReport({ out, code }: { readonly out: string; readonly code: number }): void {
  expect(code).not.toBe(2);
  const [first = ""] = out.split("\n\n");
  const isProblemFirst = code === 1 && first.match(severity) !== null;
  expect(verdict.test(first) || isProblemFirst, `the verdict comes first:\n${out}`).toBe(true);

  for (const ensemble of out.split(/^Ensemble /m)) {
    const text = ensemble.replace(/\s+/g, " ");
    if (text.includes("The ensemble works")) expect(text).not.toMatch(cannotServe);
  }

  const printed = out.match(severity)?.length ?? 0;
  const counted = Array.from(out.matchAll(/^(\d+) problems? found/gm)).reduce(
    (sum, [, count]) => sum + Number(count),
    0,
  );
  // A start order is a problem even without a finding, unless its report is inconclusive.
  const orders = out.split(/^Ensemble /m).filter((report) => /^Start order:/m.test(report));
  const hasProblems = printed > 0 || orders.some((report) => !/^Inconclusive/m.test(report));
  expect({ counted, hasProblems: code === 1 }, out).toEqual({ counted: printed, hasProblems });
  if (orders.length > 0) expect(code, out).not.toBe(0);
}

slowTest.each(sample([...recordingFolders, ...otherFolders]))(
  "the reports on %s begin with a verdict that agrees with the rest and the exit code",
  async (folder) => {
    const logs = Object.entries(readLogs(folder));
    const alone = logs.map((log) => [log]);
    const allButOne = logs.length > 2 ? logs.map((log) => logs.filter((other) => other !== log)) : [];
    for (const given of [logs, ...alone, ...allButOne]) checkReport(await diagnose(Object.fromEntries(given)));
    // With the configurations.
    checkReport(await runIn(folder, ["diagnose", "."]));
  },
);

test.each([
  [
    "a standalone server",
    { "zk.log": logOf(1, [0, "Either no config or no quorum defined in config, running in standalone mode"]) },
  ],
  ["a configuration", { "zk1/zoo.cfg": cfg([1, 2, 3]).replace("zk1:2888:3888", "$&:observer"), "zk1/myid": "1" }],
])("the verdict on %s comes before the notes", async (_, files) => {
  const { out } = await diagnose(files, "--ignore", "tiny-ensemble");
  expect(out).toMatch(/^No problem found in .*\n\nNotes\n/);
});
