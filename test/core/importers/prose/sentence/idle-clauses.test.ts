import { expect, test } from "vitest";
import { readDescription } from "../../../../../src/core/importers/read-scenario-text.ts";
import { findNotice } from "../../../../../src/core/scenario/model/import-notice.ts";
import { run } from "../../../../cli/fake-io.ts";

async function listSkipped(text: string): Promise<string[]> {
  const { notices } = await readDescription(text, "f");
  return findNotice(notices, "skipped-sentences")?.sentences.map((sentence) => sentence.text) ?? [];
}

const paused = "Five servers. S5 leads. S5 pauses.";

test.each([
  [`${paused} S5 continues. S3 crashes.`, "S5 continues."],
  [`${paused} It continues to run.`, "It continues to run."],
  [`${paused} The leader continues.`, "The leader continues."],
  [`${paused} S5 is running again.`, "S5 is running again."],
  [`${paused} S4 votes and then drops out.`, "S4 votes and then drops out."],
  [`${paused} Who leads when S5 continues?`, "Who leads when S5 continues?"],
  [`${paused} 4号在投票时掉线。`, "4号在投票时掉线。"],
  [`${paused} 4号投票期间掉线。谁是leader？`, "4号投票期间掉线。"],
  [`${paused} 4号投票掉线。`, "4号投票掉线。"],
  [`${paused} A follower drops out of the vote.`, "A follower drops out of the vote."],
  ["五台服务器。1号启动。2号启动，投票掉线。", "投票掉线。"],
  ["三台服务器，3号是leader，几分钟后3号宕机。", "几分钟后"],
  ["三台服务器，3号是leader，3号宕机，然后1号等待。", "然后1号等待。"],
  ["三台服务器，3号是leader，3号宕机。此后3号运行。", "此后3号运行。"],
  ["Five servers. S5 leads. S5 is cut off, then the network works again.", "then the network works again."],
  ["Five servers. S1 starts and then drops out. S2 starts. S3 starts.", "then drops out."],
  ["Five servers. S1 starts. S2 starts. S2 drops out during the vote.", "S2 drops out during the vote."],
  ["S1 has zxid 8. S2 has zxid 9. S2 leads. S2 pauses, then S2 continues.", "then S2 continues."],
])("a note quotes a clause about a server or the network that gives no fact: %s", async (text, clause) => {
  expect(await listSkipped(text)).toEqual([clause]);
});

test.each([
  `${paused} S1 votes for S4. S2 stays in LOOKING. Who wins?`,
  `${paused} Describe how S1 and S2 elect a leader, and give the reason.`,
  "Five servers. S5 leads. Stop the S1, S2 containers.",
  "三台服务器，3号是leader，3号宕机，过了一段时间，3号重启，请问谁当选，并说明理由。",
  "三台服务器，3号是leader，稍后3号宕机。",
  "三台服务器，3号是leader，3号宕机，此后2号宕机。",
  "三台服务器，3号是leader，运行一段时间后，3号宕机。",
  "三台服务器。1号启动，投自己一票，没有响应。2号启动，发起一次选举。",
  "三台服务器，3号是leader，集群被分成(1号)和(2号、3号)两部分。",
])("a question, a remark on the votes, and the rest of a simulated clause get no note: %s", async (text) => {
  expect(await listSkipped(text)).toEqual([]);
});

test("the text still runs, and the user sees the note", async () => {
  const { code, err } = await run(["simulate", "Three servers. S1 starts. S1 waits. S2 starts. S3 starts."]);
  expect(code).toBe(0);
  expect(err).toContain('--start 1,2,3\nzk-elect: note: no step was added for "S1 waits."');
});
