import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { problemsOf } from "../../scenario/helpers.ts";
import { flagsOf } from "../helpers.ts";

async function findBlamedWord(text: string): Promise<string | undefined> {
  const [problem] = await problemsOf(text, "f");
  expect(problem).toContain("is not understood");
  return /reword it \(the word "(.*?)" is unknown\)/.exec(problem ?? "")?.[1];
}

sampleEach([
  ["3个节点，3号是leader，运维手动停掉3号。", "手动"],
  ["3個節點，3號是leader，手動停掉3號。", "手動"],
  ["Five servers, S3 leads. Sadly, S3 rarely crashes.", "rarely"],
  ["sid,name,zxid\n1,blue,8\n2,green,9\n3,yellow,9\nyellow is the leader. yellow rarely crashes.", "rarely"],
])("a refusal names the word without which the text runs: %j", async (text, word) => {
  expect(await findBlamedWord(text)).toBe(word);
  expect(await flagsOf(text.replace(word, ""))).toMatch(/--fail 3$/);
});

sampleEach([
  ["Five servers, S3 leads. S2 immediately Explodes.", "Explodes"],
  ["3个节点，3号是leader，3号掉线。", "掉线"],
  ["3个节点，3号是leader，3号突然内存溢出。", "内存溢出"],
  ["sid,zxid\n1,8\n2,9\n3,9\nS3 is the leader. S3 explodes.", "explodes"],
  // There is no S9, and "sadly" does no harm.
  ["Five servers, S3 leads. Sadly, S9 crashes.", undefined],
  ["Five servers, S3 leads. S3 crashes with password=hunter.", undefined],
])("a refusal names an unknown verb as it was written, but no harmless word and no secret: %j", async (text, word) => {
  expect(await findBlamedWord(text)).toBe(word);
});

sampleEach([
  "Three servers. S3 is the leader, a client writes twice, and then S3 crashes.",
  "Three servers. S3 is the leader. S1 or S2 crashes.",
  "三台服务器，3号是leader，过了一些时间3号宕机。",
  "三台服务器，3号是leader，3号不小心宕机。",
  "三台服务器，3号是leader，3号被删了。",
])("a refusal names no known word that the meaning needs, and no part of a word: %s", async (text) => {
  expect(await findBlamedWord(text)).toBeUndefined();
});

test("the Chinese refusal names the word too", async () => {
  const { err } = await run(["simulate", "3个节点，3号是leader，手动停掉3号。", "--lang", "zh"]);
  expect(err).toMatch(/请换一种说法（不认识其中的.{1,2}手动.{1,2}）/);
});

test("the error for a long sentence quotes the clause that is not understood", async () => {
  const text = "There are five servers, the current leader is server 3, server 1 crashes, and server 2 crashes twice.";
  expect(await problemsOf(text, "f")).toEqual([expect.stringMatching(/^f:1:75: "and server 2 crashes twice." is not/)]);
});
