/**
 * Compares `diagnose` with the recorded verdicts of QuorumPeerConfig.parse (ZooKeeper 3.8.0) on generated files.
 *
 * We agree on a file if the report says that the server does not start exactly when the parser rejects the file. An
 * accepted file may still get other findings, such as a tick that is too short. The reasons are not compared.
 */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Finding } from "../../../../../src/real-ensembles/diagnose/model/finding.ts";
import { slowTest } from "../../../../support/tiers.ts";
import { diagnoseFiles } from "../../support/test-rule.ts";

const recorded = readFileSync(join(import.meta.dirname, "../../../../../fixtures/oracle/config-parser.ndjson"), "utf8")
  .trimEnd()
  .split("\n")
  .map((line) => JSON.parse(line) as { config: string; verdict: string });

/** Returns whether a finding says that the parser rejects the file. */
function claimsRejection(finding: Finding): boolean {
  if (finding.kind === "misread-value") return finding.want !== "path";
  if (finding.kind === "port-collision") return finding.lines !== undefined;
  return ["refused-setting", "bad-server-line", "setting-missing", "misplaced-line", "groupless"].includes(
    finding.kind,
  );
}

test("the recording has at least 200 accepted and 200 rejected files", () => {
  const accepted = recorded.filter(({ verdict }) => verdict === "accepted").length;
  expect(Math.min(accepted, recorded.length - accepted)).toBeGreaterThanOrEqual(200);
});

slowTest("diagnose says that a server does not start exactly if ZooKeeper's parser rejects the file", async () => {
  const disagreements: string[] = [];
  for (const { config, verdict } of recorded) {
    const { findings } = await diagnoseFiles({ "zoo.cfg": config, "data/myid": "1\n" });
    if (findings.some(claimsRejection) !== (verdict !== "accepted"))
      disagreements.push(`${JSON.stringify(config)}: ${verdict}; reported: ${findings.map(({ kind }) => kind)}`);
  }
  expect(disagreements, disagreements.join("\n")).toEqual([]);
});
