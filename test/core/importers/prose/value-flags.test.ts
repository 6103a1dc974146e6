import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";

test("an epoch for only some servers is refused, and not dropped", async () => {
  const stdin = "Three servers. S1 has epoch 2.";
  const { code, err } = await run(["simulate", "-"], { stdin });
  expect(code).toBe(2);
  expect(err).toContain("S1 has epoch 2");
});
