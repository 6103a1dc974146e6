import { expect, test } from "vitest";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { run } from "../fake-io.ts";

async function simulate(flags: string) {
  const { out, err } = await run(["simulate", ...flags.split(" "), "--json"]);
  return { count: JSON.parse(out.split("\n")[0] ?? "").cluster.servers.length, err };
}

sampleEach([
  ["--partition 1,2", 2],
  ["--fail 1,2 --start 1,2", 2],
  ["--start 1,2", 2],
  ["--partition 1,2/3 --write 4", 3],
  ["--leader 1 --partition 1,2/3,4", 4],
])("a size that is guessed from the steps gets a note, whose advice works: %s", async (flags, count) => {
  const note = `only the ${count} servers that your steps name. For 5 servers, add --servers 5`;
  expect(await simulate(flags)).toEqual({ count, err: expect.stringContaining(note) });
  expect(await simulate(`${flags} --servers 5`)).toEqual({
    count: 5,
    err: expect.not.stringContaining("your steps name"),
  });
});

test.each([
  ["--start 1,2,3,4,5", 5],
  ["--start 1,2,3 --fail 2", 3],
  ["--partition 1,2,3/4,5", 5],
  ["--zxid 8,9 --partition 1/2", 2],
])("flags that list the ensemble get no note on its size: %s", async (flags, count) => {
  expect(await simulate(flags)).toEqual({ count, err: expect.not.stringContaining("your steps name") });
});

slowTest("steps that name more servers than their partition act on the example", async () => {
  const flags = ["--fail", "3", "--partition", "1,2"];
  expect((await run(["simulate", ...flags])).out).toBe((await run(["simulate", "five-server-restart", ...flags])).out);
  expect((await simulate(flags.join(" "))).count).toBe(5);
});

test("a count of servers in a step flag is refused", async () => {
  const { code, err } = await run(["simulate", "--servers", "5台", "--fail", "2台"]);
  expect([code, err]).toEqual([
    2,
    'zk-elect: --fail: "2台" does not say which servers are meant; name each server, as in S3\n',
  ]);
});
