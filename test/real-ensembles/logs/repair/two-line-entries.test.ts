import { expect, test } from "vitest";
import { joinTwoLineEntries } from "../../../../src/real-ensembles/logs/repair/two-line-entries.ts";

test.each([
  ["UTF-8", "e8ada6e5918a"],
  ["GBK", "beafb8e6"],
  ["Big5", "c4b5a769"],
])("the level 警告 is translated from %s", async (_, hex) => {
  async function* log() {
    yield Buffer.from("Jan 05, 2027 1:02:03 PM org.apache.zookeeper.server.quorum.QuorumPeer run\n");
    yield Buffer.concat([Buffer.from(hex, "hex"), Buffer.from(": Unexpected exception\n")]);
  }
  let joined = "";
  for await (const chunk of joinTwoLineEntries(log())) joined += Buffer.from(chunk).toString();
  expect(joined).toMatch(/ run WARN\w*: Unexpected exception/);
});
