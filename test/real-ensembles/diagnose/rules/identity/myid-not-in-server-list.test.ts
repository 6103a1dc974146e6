/** Tests a former member that was removed from the server list. Its id is correct. */
import { expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { cfg, type LogEntry, logOf, notificationEntry } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

const notInPeerListLine: LogEntry = [
  60,
  "Unexpected exception, exiting abnormally",
  "java.lang.RuntimeException: My id 3 not in the peer list",
];
const members = (...ids: readonly number[]) => ids.map((id) => `server.${id}=zk${id}:2888:3888;2181\n`).join("");

async function readRemovedFlags(files: Readonly<Record<string, string>>): Promise<unknown> {
  const { findings } = await diagnoseTexts(files);
  return findings.flatMap((one) => (one.kind === "not-in-list" ? [one.removed] : []));
}

test("an older list or the server's own log shows that the server was removed", async () => {
  const lists = { "zoo.cfg.dynamic.100000000": members(1, 2, 3), "zoo.cfg.dynamic.200000003": members(1, 2) };
  expect(await readRemovedFlags({ "zk3.log": logOf(3, notInPeerListLine), ...lists })).toEqual([true]);
  const followed = logOf(3, [0, "LOOKING"], notificationEntry(1, 2), [2, "FOLLOWING"], notInPeerListLine);
  expect(await readRemovedFlags({ "zk3.log": followed })).toEqual([true]);
});

test("a server that was never a member is not marked as removed", async () => {
  expect(await readRemovedFlags({ "zk3.log": logOf(3, notInPeerListLine), "zoo.cfg": cfg([1, 2]) })).toEqual([
    undefined,
  ]);
});

test("without the configuration, the fix allows for a dynamic file", async () => {
  const { out } = await run(["diagnose", "zk3.log"], { files: { "zk3.log": logOf(3, notInPeerListLine) } });
  expect(out.replace(/\s+/g, " ")).toMatch(
    /If zoo.cfg does not set dynamicConfigFile, add server.3 to zoo.cfg .* leave zoo.cfg unchanged.* reconfig -add/,
  );
});

test("the fix for a former member allows for a dynamic file too", async () => {
  const log = logOf(3, [0, "LOOKING"], notificationEntry(1, 2), [2, "FOLLOWING"], notInPeerListLine);
  const { out } = await run(["diagnose", "zk3.log"], { files: { "zk3.log": log } });
  expect(out.replace(/\s+/g, " ")).toContain("add server.3 to zoo.cfg (or to its dynamicConfigFile, if it sets one)");
});
