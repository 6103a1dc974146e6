import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";

test("a cut is compared with the same cut, although the change removes the step before it", async () => {
  const cut = [1, 2, 3, 4].map((to) => ({ from: 5, to }));
  const files = { "w.json": JSON.stringify({ servers: 5, leader: 5, steps: [{ fail: [1] }, { cut }] }) };
  const { out } = await run(["explain", "w.json", "--what-if", "1.up"], { files });
  expect(out).toContain("The runs first differ in round 1 of step 2.");
});
