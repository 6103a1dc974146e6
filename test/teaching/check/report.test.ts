import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { slowTest } from "../../support/tiers.ts";

test("a single late vote is told from its receiver's side", async () => {
  const { out } = await run(["check", "--walks", "200", "--seed", "2", "--property", "agreement"]);
  expect(out).toContain("S1 learns too late that S3 votes for S3.");
});

slowTest("of two violated properties, the hint offers the example of the worse one", async () => {
  const { out } = await run(["check", "--servers", "3"]);
  expect(out.match(/^\S+(?=.* VIOLATED$)/gm)).toEqual(["agreement", "one-leader"]);
  expect(out).toContain("--counterexample one-leader");
});
