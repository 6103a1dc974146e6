import { expect, test } from "vitest";
import { describeWhatHappened } from "../../../src/core/explain/short/main-events.ts";
import { timelineOf } from "../../../src/core/timeline/timeline.ts";
import { simulateScenario, viewOfLines } from "../referee/runs.ts";

test("the size of a quorum is stated with the first votes, not with an observer that starts earlier", async () => {
  const servers = [{ sid: 1 }, { sid: 2 }, { sid: 3 }, { sid: 4, role: "observer" }];
  const lines = await simulateScenario({ servers, steps: [{ start: [4] }, { start: [1, 2, 3] }] });
  const statements = describeWhatHappened(timelineOf(viewOfLines(lines)));
  const at = statements.findIndex(({ kind }) => kind === "quorum-size");
  expect(statements[at - 1]).toMatchObject({ kind: "looking", sids: [1, 2, 3] });
});
