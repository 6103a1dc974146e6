import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";

test.each(["simulate", "explain"])("%s prefers a file to the built-in scenario of the same name", async (command) => {
  const ownFile = await run([command, "partition"], { files: { partition: "servers: [7, 8, 9]\n" } });
  expect(ownFile.out).toMatch(/\bS9 (becomes the leader|leads)/);
  const builtin = await run([command, "partition"]);
  expect(builtin.out).toContain("S1");
});
