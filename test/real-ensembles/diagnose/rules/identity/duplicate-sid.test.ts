import { expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";

test.each([
  [[1, 2, 3], [3]],
  [[1, 2, 5], []],
])("with the myid files 1, 2 and 2 and the server list %j, the unused ids are %j", async (sids, free) => {
  const config = `dataDir=/data\n${sids.map((sid, at) => `server.${sid}=zk${at + 1}:2888:3888\n`).join("")}`;
  const files = { "zoo.cfg": config, "zk1/myid": "1\n", "zk2/myid": "2\n", "zk3/myid": "2\n" };
  const { out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  expect(JSON.parse(out).findings).toContainEqual(expect.objectContaining({ kind: "duplicate-sid", free }));
});
