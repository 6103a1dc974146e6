import { expect, test } from "vitest";
import { runIn } from "../../cli/fake-io.ts";

test("a rebuild begins an epoch that no server has accepted", async () => {
  // The acceptedEpoch files hold 2, 1 and 2.
  const { out } = await runIn("fixtures/disks", ["explain", "c"]);
  expect(out.replace(/\s+/g, " ")).toContain("The files that were read give 3,");
});
