import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { logsOf } from "../support/trace-logs.ts";

test("a leader whose log begins after its crash and restart is not said to lead until then", async () => {
  const logs = logsOf("zookeeper-3.10-leader-killed");
  const lines = String(logs["zookeeper-3.log"]).split("\n");
  const afterRestart = lines.slice(lines.findLastIndex((line) => line.includes("New election.")));
  const files = { ...logs, "zookeeper-3.log": afterRestart.join("\n") } as Record<string, string>;
  const trace = await run(["trace", "--all", ...Object.keys(files)], { files });
  const { out } = await run(["explain"], { stdin: trace.out });
  expect(out).toContain("S3 is LOOKING");
  expect(out).not.toContain("S3 stops leading");
});
