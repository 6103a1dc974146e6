/** Servers that call members which no zoo.cfg names any more. */
import { expect, test } from "vitest";
import { cfg, heard, logOf, refused, type Said } from "../../support/log-builder.ts";
import { diagnosed } from "../../support/rule-tester.ts";

const looking: Said = [0, "LOOKING"];
const begins: Said = [0, "Starting quorum peer"];
const calls = (...peers: number[]) => [1, 20, 40].flatMap((at) => peers.map((peer) => refused(at + peer / 10, peer)));
const found = async (files: Record<string, string>) => (await diagnosed(files)).findings;

test("those that were not started since the file was changed are to be", async () => {
  const files = { "zoo.cfg": cfg([1, 2, 3]), "zk1.log": logOf(1, looking, ...calls(4, 5)) };
  expect(await found(files)).toMatchObject([
    { kind: "old-list", how: "unread", sids: [1], strangers: [4, 5], isLed: false },
  ]);
  const both = { ...files, "zk2.log": logOf(2, looking, ...calls(4, 5)) };
  expect(await found(both)).toMatchObject([{ kind: "old-list", sids: [1, 2] }]);
});

test("who was started since was told by the others, from 3.5", async () => {
  const log = logOf(1, begins, looking, heard(2, 1), ...calls(4));
  const own = { "zk1/zoo.cfg": cfg([1, 2, 3]), "zk2/zoo.cfg": cfg([1, 2, 3]), "zk1.log": log };
  expect(await found(own)).toMatchObject([{ kind: "old-list", how: "handed-on", strangers: [4] }]);
  const dynamic = { ...own, "zk1/zoo.cfg": cfg([1, 2, 3], "reconfigEnabled=true") };
  expect(await found(dynamic)).toMatchObject([{ kind: "old-list", how: "dynamic" }]);
});

test("who is there is missing in the file, and not gone", async () => {
  const files = { "zoo.cfg": cfg([1, 2, 3]), "zk1.log": logOf(1, looking, heard(2, 4), ...calls(4)) };
  expect((await found(files)).map(({ kind }) => kind)).not.toContain("old-list");
  const alike = { "zoo.cfg": cfg([1, 2, 3]), "zk1.log": logOf(1, looking, ...calls(2, 3)) };
  expect((await found(alike)).map(({ kind }) => kind)).not.toContain("old-list");
});
