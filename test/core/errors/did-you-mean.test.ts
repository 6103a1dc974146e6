import * as fc from "fast-check";
import { expect, test } from "vitest";
import { findClosestWord, unknownNameErrorCode } from "../../../src/core/errors/did-you-mean.ts";

const known = ["start", "fail", "restart", "pause", "resume", "partition", "heal", "write", "wait"];

test.each([
  ["strat", "start"],
  ["fial", "fail"],
  ["partion", "partition"],
  ["RESTART", "restart"],
  ["wiat", "wait"],
  ["puase", "pause"],
  ["explode", undefined],
  ["x", undefined],
  ["", undefined],
])("the closest known word to %s is %s", (word, meant) => {
  expect(findClosestWord(word, known)).toBe(meant);
});

test.each([
  ["re", ["restart", "resume"]],
  ["PART", ["partition"]],
  ["titi", ["partition"]],
  ["art", ["start", "restart", "partition"]],
  ["strat", ["start"]],
])("%s partly or nearly matches %j", (word, meant) => {
  expect(unknownNameErrorCode("step", word, known)).toEqual(["unknownNear", "step", `"${word}"`, meant]);
});

test.each(["", "r", "explode"])("%j matches no name or is too short for a suggestion", (word) => {
  expect(unknownNameErrorCode("step", word, known)).toEqual(["unknownOf", "step", `"${word}"`, known]);
});

test("a synonym from other programs is recognized", () => {
  expect(unknownNameErrorCode("step", "Crash", known)).toEqual(["unknownNear", "step", '"Crash"', ["fail"]]);
  // "stop" is spelled like "step", but means "fail". The synonym wins.
  expect(unknownNameErrorCode("option", "stop", ["step", "fail"])).toEqual([
    "unknownNear",
    "option",
    '"stop"',
    ["fail"],
  ]);
  expect(unknownNameErrorCode("step", "nodes", known)).toEqual(["unknownOf", "step", '"nodes"', known]);
});

test("a system's name is resolved to the protocol it uses", () => {
  expect(unknownNameErrorCode("protocol", "KRaft", ["zookeeper", "raft"])).toEqual(["electsBy", '"KRaft"', "raft"]);
  expect(unknownNameErrorCode("protocol", "es", ["elasticsearch", "raft"])).toEqual([
    "unknownNear",
    "protocol",
    '"es"',
    ["elasticsearch"],
  ]);
});

test("a substring that many names share gets no suggestion", () => {
  const all = ["kafka-a", "kafka-b", "kafka-c", "kafka-d"];
  expect(unknownNameErrorCode("step", "kafka", all)).toEqual(["unknownOf", "step", '"kafka"', all]);
});

test("a truncated scenario name gets a suggestion", () => {
  expect(findClosestWord("five-server-restar", ["five-server-cold-start", "five-server-restart"])).toBe(
    "five-server-restart",
  );
});

test("a known word matches itself, and a long enough word with one typo is found", async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...known), fc.nat(), (word, position) => {
      expect(findClosestWord(word, known)).toBe(word);
      const at = position % word.length;
      expect(known).toContain(findClosestWord(`${word.slice(0, at)}${word.slice(at + 1)}`, known));
    }),
  );
});

test("a very long word is handled cheaply", () => {
  expect(findClosestWord("x".repeat(1_000_000), known)).toBeUndefined();
});
