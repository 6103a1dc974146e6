import { expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { leaves, logText, repeat } from "./lines.ts";

const cannotReach = (address: string) => [
  "LOOKING",
  "FOLLOWING",
  leaves(`java.io.IOException: Failed connect to ${address}`),
];

test("after failures to reach two leaders that no vote names, the report quotes an error about the later one", async () => {
  const log = logText(
    2,
    repeat(cannotReach("zk6/10.0.0.6:2888"), 0, 10),
    repeat(cannotReach("zk4/10.0.0.4:2888"), 20, 30),
  );
  const { out } = await run(["diagnose", "zk2.log"], { files: { "zk2.log": log } });
  expect(out).toContain("the quorum port zk4/10.0.0.4:2888");
  expect(out).toMatch(/^ +zk2\.log:\d+ .*Failed connect to zk4/m);
});
