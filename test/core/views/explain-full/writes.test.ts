import { expect, test } from "vitest";
import { explain, split, underS1, via } from "../../explain/write-scenarios.ts";

test("--full says that a write via a server is refused, but only if no leader proposed it", async () => {
  expect(await explain(underS1(split, via(1)), "--full")).toContain("1 write via S1 is refused.");
  const accepted = await explain(underS1({ ...split, for: 1 }, via(1), via(3)), "--full");
  expect(accepted).toContain("S5 leads");
  expect(accepted).not.toContain("refused");
});

test.each([
  ["the leader", underS1({ fail: [5] }, { write: 1, for: 0 }, via(5))],
  ["a new leader", underS1({ fail: [5] }, { write: { n: 1, reach: [2] } }, { fail: [1], for: 1 }, via(5))],
])("--full tells a refusal first, although %s commits an earlier write in that step", async (_, scenario) => {
  expect(await explain(scenario, "--full")).toMatch(/1 write via S5 is refused\..* commits /);
});
