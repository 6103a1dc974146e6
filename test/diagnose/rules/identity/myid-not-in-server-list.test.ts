/** Tests a former member that was removed from the server list. Its id is correct. */
import { expect, test } from "vitest";
import { cfg, heard, logOf, type Said } from "../../support/log-builder.ts";
import { diagnosed } from "../../support/rule-tester.ts";

const refuses: Said = [
  60,
  "Unexpected exception, exiting abnormally",
  "java.lang.RuntimeException: My id 3 not in the peer list",
];
const members = (...ids: readonly number[]) => ids.map((id) => `server.${id}=zk${id}:2888:3888;2181\n`).join("");

async function removed(files: Readonly<Record<string, string>>): Promise<unknown> {
  const { findings } = await diagnosed(files);
  return findings.flatMap((one) => (one.kind === "not-in-list" ? [one.removed] : []));
}

test("an older list or the server's own log shows that the server was removed", async () => {
  const lists = { "zoo.cfg.dynamic.100000000": members(1, 2, 3), "zoo.cfg.dynamic.200000003": members(1, 2) };
  expect(await removed({ "zk3.log": logOf(3, refuses), ...lists })).toEqual([true]);
  const followed = logOf(3, [0, "LOOKING"], heard(1, 2), [2, "FOLLOWING"], refuses);
  expect(await removed({ "zk3.log": followed })).toEqual([true]);
});

test("a server that was never a member is not marked as removed", async () => {
  expect(await removed({ "zk3.log": logOf(3, refuses), "zoo.cfg": cfg([1, 2]) })).toEqual([undefined]);
});
