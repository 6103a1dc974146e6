import { expect, test } from "vitest";
import { run } from "./fake-io.ts";

// The cases of docs/scenarios.md#bring-a-server-back.
test.each([
  "--then --fail 3 --start 3",
  "--fail 3 --start all",
  "--stop 2 --fail 3 --start 3",
  "--start 1+2+3 --fail 3 --start 3",
])("the steps %s keep their order, and bring S3 back", async (steps) => {
  const { out } = await run(["simulate", "--servers", "3", ...steps.split(" ")]);
  expect(out).toMatch(/S3 fails.*S3 is back/s);
});
