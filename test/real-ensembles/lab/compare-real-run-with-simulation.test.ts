import { expect, test } from "vitest";
import { labMessagesOf } from "../../../src/real-ensembles/lab/translations.ts";
import { formatVerdict, judgeRun } from "../../../src/real-ensembles/lab/verdict.ts";

type Leaders = (number | number[] | null)[];

function judge(real: Leaders, simulated: Leaders, divergences = 0): string[] {
  const toLists = (steps: Leaders) => steps.map((leaders) => [leaders ?? []].flat());
  const verdict = judgeRun(toLists(real), toLists(simulated), divergences);
  return [verdict.kind, ...formatVerdict(verdict, "(replay)\n", labMessagesOf("en")).trimEnd().split("\n")];
}

const timing = expect.stringContaining("probably differs from the simulation because of timing");
const contradiction = expect.stringContaining("The real logs contradict zk-elect's model of the election.");

test("the verdict is agreement if the real and simulated leaders are the same after every step", () => {
  expect(judge([3, null], [3, null])).toEqual([
    "agreement",
    "The real servers and the simulation agree: there is no leader.",
    "(replay)",
  ]);
});

test("the verdict is agreement if the leaders differ but the votes follow the algorithm, and it names both leaders", () => {
  expect(judge([5, 3], [5, 4])).toEqual([
    "agreement",
    "On the real servers S3 leads, but in the simulation S4 does.",
    "(replay)",
    timing,
  ]);
});

test("a different leader after an earlier step is reported even if the last leaders are equal", () => {
  expect(judge([null, 2, 1], [null, 3, 1])).toEqual([
    "agreement",
    "After step 1, S2 leads on the real servers, but in the simulation S3 does.",
    "On the real servers S1 leads, as in the simulation.",
    "(replay)",
    timing,
  ]);
});

test("the verdict is contradiction if a vote breaks the algorithm, whatever the leaders are", () => {
  for (const real of [[5, 4], [5, 3], [5]]) {
    const lines = judge(real, [5, 4], 1);
    expect([lines[0], lines.at(-1)]).toEqual(["contradiction", contradiction]);
    expect(lines).not.toContainEqual(timing);
  }
});

test("if a run did not settle, the verdict names the step and does not compare the final leaders", () => {
  expect(judge([5, 4], [5, 4, 4])).toEqual(["unfinished", expect.stringContaining("after step 2"), "(replay)"]);
  expect(judge([], [5])).toEqual([
    "unfinished",
    expect.stringContaining("during the election of the initial leader"),
    "(replay)",
  ]);
});

test("two leaders at the same time are named, and are compared like one", () => {
  expect(judge([2, [2, 3], 3], [2, [2, 3], 3])[1]).toBe(
    "After step 1, S2 and S3 lead at the same time on the real servers, as in the simulation.",
  );
  expect(judge([2, 3], [2, [2, 3]])[1]).toBe("On the real servers S3 leads, but in the simulation S2 and S3 do.");
});
