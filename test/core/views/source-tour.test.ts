import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";

test.each(["loadDataBase", "startLeaderElection"])("rules %s names the method that calls it", async (name) => {
  const { out } = await run(["rules", name]);
  expect(out).toMatch(new RegExp(`^QuorumPeer\\.start\\n +${name} `));
});
