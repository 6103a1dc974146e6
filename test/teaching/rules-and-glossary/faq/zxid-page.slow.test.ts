import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";

test.each([
  ["1:0", "1:0", "the start of epoch 1, not a write"],
  ["2：0", "2:0", "the start of epoch 2, not a write"],
  ["0x300000000", "3:0", "the start of epoch 3, not a write"],
  ["zxid 0x20000000a", "2:10", "write 10 of epoch 2"],
  ["0x0", "0:0", "the zxid of a server that has no data"],
  ["what is zxid 2:0", "2:0", "the start of epoch 2, not a write"],
  ["1:0 是什么", "1:0", "the start of epoch 1, not a write"],
])("rules %s explains that zxid", async (phrase, zxid, meaning) => {
  expect((await run(["rules", phrase])).out).toMatch(new RegExp(`^zxid ${zxid}\\n  ${meaning}`));
});

test.each([
  ["2888:3888", "ports"],
  ["2181:2181", "ports"],
  ["Getting a diff from the leader 0x100000000", '  What does "DIFF" mean?'],
  ["Notification: 3 (n.leader), 0x100000000 (n.zxid), 0x1 (n.round), LOOKING (n.state)", "notification"],
])("rules %s is not about a zxid", async (phrase, line) => {
  expect((await run(["rules", phrase])).out.split("\n").slice(0, 3)).toContain(line);
});

test("the example of rules 1:0 shows that zxid, and a write before the failure removes it", async () => {
  const { terms } = JSON.parse((await run(["rules", "1:0", "--json"])).out) as { terms: [{ command: string }] };
  expect((await run(terms[0].command.split(" ").slice(1))).out).toContain("(5, 1:0)");
  const { out } = await run("simulate --servers 5 --start 1,2,3,4,5 --write 1 --fail 3".split(" "));
  expect(out).toContain("(5, 1:1)");
  expect(out).not.toContain("1:0");
});
