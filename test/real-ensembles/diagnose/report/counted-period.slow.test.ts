import * as fc from "fast-check";
import { expect, test } from "vitest";
import { runs } from "../../../support/property-runs.ts";
import { type LogEntry, logOf } from "../support/log-builder.ts";
import { diagnoseTexts } from "../support/rule-tester.ts";

const failsToFollow = (leader: number, attempt: number): LogEntry[] => [
  [attempt * 10, "LOOKING"],
  [attempt * 10 + 1, "FOLLOWING"],
  [
    attempt * 10 + 6,
    "Exception when following the leader",
    `java.io.IOException: Failed connect to zk${leader}/10.0.0.${leader}:2888`,
  ],
];

test("the period covers every counted failure to follow, and the quote names the latest leader", async () => {
  const leadersInTurn = fc.array(fc.constantFrom(2, 3), { minLength: 2, maxLength: 5 });
  const law = fc.property(leadersInTurn, async (leaders) => {
    const log = logOf(1, ...leaders.flatMap(failsToFollow), [leaders.length * 10, "LOOKING"]);
    const { findings } = await diagnoseTexts({ "zk1.log": log });
    expect(findings.find(({ kind }) => kind === "cannot-follow")).toMatchObject({
      count: leaders.length,
      first: { at: expect.stringContaining("10:00:06") },
      last: { at: expect.stringContaining(`10:00:${leaders.length - 1}6`) },
      evidence: [{ text: expect.stringContaining(`zk${leaders.at(-1)}/`) }],
    });
  });
  await fc.assert(law, runs(15));
});
