import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { type LogEntry, logOf } from "../support/log-builder.ts";

const rejection = "java.io.IOException: ZooKeeperServer not running";

async function report(sids: readonly number[], entries: readonly LogEntry[]): Promise<string> {
  const files = Object.fromEntries(sids.map((sid) => [`zk${sid}.log`, logOf(sid, ...entries)]));
  return (await run(["diagnose", ...Object.keys(files)], { files })).out.replace(/\s+/g, " ");
}

test.each([
  [rejection, false],
  ["java.net.SocketException: Connection reset", true],
])("whether %s is offered as a clue: %s", async (exception, isClue) => {
  const text = await report(
    [1],
    [
      [0, "LOOKING"],
      [1, "Close of session 0x0", exception],
    ],
  );
  expect(text).toMatch(/^Inconclusive/);
  expect(text.includes("may be a clue")).toBe(isClue);
});

test.each([
  [[1], "S1 has"],
  [[1, 2, 3], "S1, S2 and S3 have"],
])("the fix for servers %j that reject clients says %s", async (sids, subject) => {
  const rejections = [0, 10, 20, 30].map((seconds): LogEntry => [seconds, "Close of session 0x0", rejection]);
  expect(await report(sids, rejections)).toContain(`Check whether ${subject} a leader`);
});
