import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { config, logText } from "../evidence/server-log/lines.ts";

test("a log that shows only writes is inconclusive, although its configuration has no problem", async () => {
  const write = { text: "Creating new log file: log.100000001", thread: "SyncThread:2:FileTxnLog" };
  const files = { ...config, "zk2.log": logText(2, write) };
  const { code, out } = await run(["diagnose", ...Object.keys(files)], { files });
  expect(out).not.toContain("No problem found");
  expect(code).toBe(4);
});
