import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";

test.each([
  [2, false],
  [3, true],
])("with %i servers, the race wakes more of them than Curator's queue: %s", async (servers, wakesMore) => {
  const line = `compare --servers ${servers} --fail leader --protocols curator,znode-race --json`;
  const { differences } = JSON.parse((await run(line.split(" "))).out);
  expect(differences.some(({ kind }: { kind: string }) => kind === "watches")).toBe(wakesMore);
});
