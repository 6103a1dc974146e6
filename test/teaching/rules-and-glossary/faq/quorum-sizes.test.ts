import { expect } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";

sampleEach([
  ["2 or 5", true],
  ["2", false],
])("rules explains availability only if a size can survive a failure: %s servers", async (sizes, isExplained) => {
  const { out } = await run(["rules", `how many can fail with ${sizes} servers`]);
  expect(out).toContain("Two servers work only while both are up");
  expect(out.includes("ZooKeeper works while a leader has a majority")).toBe(isExplained);
});
