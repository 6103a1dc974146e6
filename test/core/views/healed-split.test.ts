import { expect } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";

sampleEach([
  ["--partition 4,5 --heal", "side of the network had only 2 of 5"],
  ["--partition 4,5 --heal --full", "side of the network had only 2 of 5"],
  ["--partition 4,5 --heal --lang zh-CN", "当时所在一侧"],
  ["--partition 1,2/3,4/5", "side of the network has only 2 of 5"],
])("explain %s says: %s", async (flags, words) => {
  const { out } = await run(`explain --servers 5 --leader 5 ${flags}`.split(" "));
  expect(out.replace(/\s+/g, " ")).toContain(words);
});
