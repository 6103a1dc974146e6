import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";

async function explain(flags: string): Promise<string> {
  const { out } = await run(`explain --zxid 7,7,7,8,8 --leader 5 ${flags}`.split(" "));
  return out.replace(/\s+/g, " ");
}

const votesAndFails = "--fail 1,2,3 --fail 4 --restart 1,2";

test("a server that voted and then failed is not among those that were up", async () => {
  const text = await explain(votesAndFails);
  expect(text).toContain("Among the servers that voted for S5, S4 and S5 had the highest zxid (8).");
  expect(text).toContain("S4 is down, but its earlier vote still counts.");
  const chinese = (await explain(`${votesAndFails} --lang zh-CN`)).replaceAll(" ", "");
  expect(chinese).toContain("投它的服务器中");
  expect(chinese).toContain("S4已宕机，但此前投出的选票仍被计入。");
  const { field } = JSON.parse(await explain(`${votesAndFails} --json`)).answer;
  expect(field).toMatchObject({ sids: [1, 2, 4, 5], down: [4], everybody: true });
});

test("a server that fails after the election was up during it", async () => {
  const text = await explain("--fail 1,2,3 --restart 1,2 --fail 4");
  expect(text).toContain("Among the servers that were up at the election, S4 and S5 had the highest zxid (8).");
  expect(text).not.toContain("still counts");
});
