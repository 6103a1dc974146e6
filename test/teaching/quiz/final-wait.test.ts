/** In its final wait, a server drops a worse vote without looking at the vote's election. */

import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";

/** S3 is in election 5. With the zxid 7, it has the worst vote. */
async function printQuiz(latency: number, { zxid = 7, language = "en", more = {} } = {}): Promise<string> {
  const servers = [
    { sid: 1, zxid: 8 },
    { sid: 2, zxid: 8 },
    { sid: 3, zxid, electionEpoch: 4 },
  ];
  const network = { slow: [{ from: 3, latency }] };
  const files = { "run.json": JSON.stringify({ servers, epoch: 1, network, ...more }) };
  const { out } = await run(["quiz", "run.json", "--questions", "30", "--json", "--lang", language], { files });
  return out;
}

test.each([
  ["en", "The vote from S3 arrives before S1 has counted a majority", "Before it had counted a majority, S"],
  ["zh-CN", "S3 的选票到达时，S1 还没有统计到过半", "在统计到过半之前收到 S3 的选票"],
])("in %s, a question says that the vote from a newer election comes before the wait", async (language, ...said) => {
  const quiz = await printQuiz(1, { language });
  for (const condition of said) expect(quiz).toContain(condition);
});

test("the question of lesson 11 names that condition", async () => {
  const { questions } = JSON.parse((await run(["learn", "11", "--no-save", "--json"])).out);
  expect(questions[3].question).toContain("The vote from S3 arrives before S1 has counted a majority");
});

test("no key says that a server joins the election of a vote that it dropped", async () => {
  expect(await printQuiz(5)).not.toMatch(/S\d joins that election|already in election 5/);
});

test("a better vote ends the wait, so its question needs no condition", async () => {
  const steps = [{ start: [1, 2], for: 100 }, { start: [3] }];
  const quiz = await printQuiz(1, { zxid: 9, more: { steps } });
  expect(quiz).toMatch(/S\d joins that election/);
  expect(quiz).not.toContain("counted a majority");
});

test("the wait is given as 200 ms, although a dropped vote restarts its timer", async () => {
  expect((await printQuiz(5)).match(/\d+ ms later/g)).toEqual(["200 ms later"]);
});

test("no question asks for a wait that a dropped vote has made much longer", async () => {
  expect(await printQuiz(150)).not.toContain("When does it become the leader?");
});
