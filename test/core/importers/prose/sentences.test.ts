import { expect, test } from "vitest";
import { sampleEach, slowTest } from "../../../support/tiers.ts";
import { problemsOf, read } from "../../scenario/helpers.ts";
import { list, plainScenario, scenarioWithCrash, scenarioWithLeader, table } from "./sample-texts.ts";

const generalStatements = [
  "If the leader dies, the rest choose another one.",
  "A quorum of 2 is required.",
  "With 2n+1 servers, n of them may fail.",
  "A follower that restarts asks who leads.",
  "Observers never vote.",
  "The high 32 bits of a zxid are the epoch.",
  "There are three roles: leader, follower and observer.",
  "一旦 Leader 宕机，剩下的服务器会重新选举。",
  "5台服务器最多允许2台宕机。",
  "zxid 大的优先；如果 zxid 相同，则 myid 大的胜出。",
  "奇数台服务器最合适，例如3台、5台。",
];

sampleEach(generalStatements)("a general statement about elections does not change the scenario: %s", async (rule) => {
  const known = await read(plainScenario);
  expect(await read(`${rule}\n\n${table}`)).toEqual(known);
  expect(await read(`${table}\n${rule}`)).toEqual(known);
  expect(await read(`${list}. ${rule}`)).toEqual(known);
});

test("a general statement supplies the leader's crash only if the text asks a question", async () => {
  const text = `${list} leader. ${generalStatements[0]}`;
  expect(await read(text)).toEqual(await read(scenarioWithLeader));
  expect(await read(`${text} Who is it?`)).toEqual(await read(scenarioWithCrash));
});

test.each([
  "After the election the leader fails.",
  "所有服务器启动后，一个 follower 宕机。",
  "More than half of the servers crash.",
])("%j is not treated as a general statement", async (event) => {
  expect(await problemsOf(`${table}\n${event}`, "f")).toHaveLength(1);
});

slowTest("a text with more than 200 statements is rejected", async () => {
  const story = Array.from({ length: 101 }, () => "S3 fails.\nS3 restarts.").join("\n");
  const problem = "has more than 200 statements about the servers";
  expect(await problemsOf(`${table}S3 is the leader.\n${story}`, "f")).toEqual([expect.stringContaining(problem)]);
  expect(await problemsOf(`5 servers, leader 3.\n${story}`, "f")).toEqual([expect.stringContaining(problem)]);
});

slowTest.each([
  ["words without a full stop", "server "],
  ["many semicolons", "a;"],
  ["empty lines", "x\n\n\n"],
  ["Chinese without punctuation", "服务器"],
  ["questions", "Who leads? "],
])("a very long text is rejected: %s", async (_, unit) => {
  const repeated = (length: number) => unit.repeat(length / unit.length);
  expect(await problemsOf(repeated(30_000), "f")).toHaveLength(1);
  expect(await problemsOf(repeated(400_000), "f")).toEqual([expect.stringContaining("more than 100000 characters")]);
});
