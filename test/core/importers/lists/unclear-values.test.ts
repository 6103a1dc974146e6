import * as fc from "fast-check";
import { expect, test } from "vitest";
import { problemsOf } from "../../scenario/helpers.ts";
import { simulate } from "./simulate-table.ts";

/** S3 wins if it runs and votes, and otherwise S1. */
const zxids = [8, 7, 9];
const table = (heading: string, cells: readonly string[]) =>
  `sid,zxid,${heading}\n${cells.map((cell, at) => `${at + 1},${zxids[at]},${cell}\n`).join("")}`;
const transposed = (heading: string, cells: readonly string[]) => `sid,1,2,3\nzxid,${zxids}\n${heading},${cells}\n`;
const json = (name: string, cells: readonly string[], others = {}) =>
  JSON.stringify({ servers: cells.map((cell, at) => ({ sid: at + 1, zxid: zxids[at], ...others, [name]: cell })) });

test("no word under a known heading lets the server that it sets apart win", async () => {
  /** Each with its word for an ordinary server. */
  const headings = fc.constantFrom<readonly [string, string]>(
    ["alive", "yes"],
    ["是否存活", "是"],
    ["failed", "no"],
    ["宕机", ""],
    ["observer", "no"],
    ["voting", "yes"],
    ["Node status", "up"],
    ["当前状态", "正常"],
    ["type", "participant"],
  );
  const words = fc.stringMatching(/^[qxz][a-z]{3,6}$/);
  const layouts = fc.constantFrom(table, transposed, json);
  const property = fc.property(headings, words, layouts, async ([heading, ordinary], word, layout) => {
    const { leader, note } = await simulate(layout(heading, [ordinary, ordinary, word]));
    expect(leader).toBe("refused");
    expect(note).toContain(heading);
  });
  await fc.assert(property, { seed: 1, numRuns: 40 });
});

test.each([
  ["alive", "ja,ja,nein", '2:5: alive: expected yes or no, found "ja"'],
  ["failed", ",,yes?", '4:5: failed: expected yes or no, found "yes?"'],
  ["failed", "✅,✅,❌", '2:5: failed: expected yes or no, found "✅"'],
  ["failed", "×,×,yes", '2:5: failed: expected yes or no, found "×"'],
  ["failed", "no,,2026-05-01", '4:5: failed: expected yes or no, found "2026-05-01"'],
  ["failed", ",,1:30", '4:5: failed: expected yes or no, found "1:30"'],
  ["alive", "*,*,", '2:5: alive: expected yes or no, found "*"'],
  ["up", "3d,4d,down", '2:5: up: expected yes or no, found "3d"'],
  ["observer", "0,0,1", '2:5: observer: expected yes or no, found "0"'],
  ["leader", "S1,S1,S1", '2:5: leader: expected yes or no, found "S1"'],
  ["leader", "1,1,1", '2:5: leader: expected yes or no, found "1"'],
  ["leader", "alpha,alpha,alpha", '2:5: leader: expected yes or no, found "alpha"'],
  ["leader", "S2,S2,-", '2:5: leader: expected yes or no, found "S2"'],
  ["leader", ",S2,", '3:5: leader: expected yes or no, found "S2"'],
  ["failed", "S3,S3,S3", '2:5: failed: expected yes or no, found "S3"'],
  ["observer", "S3,S3,S3", '2:5: observer: expected yes or no, found "S3"'],
  ["Node status", "Ready,Ready,NotReady", "2:5: Node status: expected participant, observer, leader, follower, up or"],
  ["Initial epoch", "2,2,old", "4:5: Initial epoch: expected an integer"],
])("%s: %s is refused with one line", async (heading, cells, problem) => {
  expect(await problemsOf(table(heading, cells.split(",")), "f")).toEqual([expect.stringContaining(problem)]);
});

test("the state up does not excuse an odd cell in a column that is read", async () => {
  const text = table("state,alive", ["up,yes", "up,yes", "up,nope"]);
  expect(await problemsOf(text, "f")).toEqual([expect.stringContaining('alive: expected yes or no, found "nope"')]);
});

test("a second field of states is refused too", async () => {
  const text = json("status", ["ok", "ok", "NotReady"], { role: "follower" });
  expect(await problemsOf(text, "f")).toEqual([expect.stringMatching(/servers\[2\]\.status: .*"NotReady"/)]);
});

test.each([
  ["alive", "ja|ja|ja", 3],
  ["alive", "yes|yes|n/a", 3],
  ["failed", "-||yes (disk)", 1],
  ["up", "3d|4d|2026-05-01", 3],
  ["crashes", "0|2 times|1", 3],
  ["leader", "S1|S2|S3", 3],
  ["leader", "no|no|no", 3],
  ["observer", "0|0|0", 3],
  ["voting", "S3|S3|S3", 3],
  ["state,leader", "follower,S3|follower,S3|leader,S3", 3],
  ["reachable", "yes|yes|no", 1],
  ["状态", "可达|可达|不可达", 1],
  ["type", "vm|vm|metal", 3],
  ["health", "green|good|green", 3],
  ["Kafka (running)", "ja|ja|nein", 3],
  ["state,alive", "up,ja|up,ja|down,nein", 1],
  ["state", "up|up|unreachable", 1],
  ["备注", "||不可达", 1],
])("%s: %s elects the sid %i", async (heading, cells, leader) => {
  expect((await simulate(table(heading, cells.split("|")))).leader).toBe(leader);
});
