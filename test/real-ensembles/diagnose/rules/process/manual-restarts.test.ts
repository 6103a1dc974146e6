import { expect } from "vitest";
import { describeFinding } from "../../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { diagnoseMessagesOf } from "../../../../../src/real-ensembles/diagnose/report/translations.ts";
import { slowTest } from "../../../../support/tiers.ts";
import { type LogEntry, logOf } from "../../support/log-builder.ts";
import { diagnoseFiles } from "../../support/test-rule.ts";

const standalone = "Either no config or no quorum defined in config, running in standalone mode";
const start = (at: number): LogEntry[] => [
  [at, standalone],
  [at + 0.5, "maxCnxns is not configured, using default value 0."],
];

async function diagnoseRestarts(linesOfStart = start) {
  const { findings } = await diagnoseFiles({ "zk1.log": logOf(1, ...[0, 200, 700, 900].flatMap(linesOfStart)) });
  return findings.filter(({ kind }) => kind === "stopped-outside");
}

slowTest("the restarts of a standalone server are shown by the line that names its mode", async () => {
  const evidence = [1, 3, 5, 7].map((line) => ({ line, text: standalone }));
  expect(await diagnoseRestarts()).toMatchObject([{ severity: "error", starts: 4, withinMs: 900_000, evidence }]);
});

slowTest("without that line, they are shown by the line that opens the client port", async () => {
  const binding = "binding to port 0.0.0.0/0.0.0.0:2181";
  const startDirectly = (at: number): LogEntry[] => [...start(at).slice(1), [at + 0.6, binding]];
  const evidence = [2, 4, 6, 8].map((line) => ({ line, text: binding }));
  expect(await diagnoseRestarts(startDirectly)).toMatchObject([{ severity: "error", starts: 4, evidence }]);
});

slowTest("another program is only one possible cause of restarts", async () => {
  const described = (await diagnoseRestarts()).map((one) => describeFinding(one, diagnoseMessagesOf("en")));
  expect(described).toMatchObject([
    { what: expect.stringContaining("was restarted"), fix: expect.stringMatching(/manual restarts.*may be.*probe/) },
  ]);
  expect(described[0]?.what).not.toMatch(/program|probe|supervisor/);
});
