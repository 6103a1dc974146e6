import { expect, test } from "vitest";
import { formatErrorCode } from "../../../src/core/messages/format-error.ts";
import { loadProtocol } from "../../../src/wiring/protocols/load-protocol.ts";
import { findScenarioName, unknownScenarioErrorCode } from "../../../src/wiring/protocols/parse-scenario.ts";
import { defaultProtocolNames, parseProtocolNames } from "../../../src/wiring/protocols/registry.ts";

test.each([
  ["ETCD,", ["zookeeper", "etcd"]],
  ["curator vs raft", ["raft", "curator"]],
  ["zab 和 es", ["zookeeper", "elasticsearch"]],
  ["raft late-joiner", undefined],
  ["vs", undefined],
])("the words %j name the protocols %j", (words, names) => {
  expect(parseProtocolNames(words.split(" "))).toEqual(names);
});

test("a scenario's preset replaces only its own protocol in a comparison", () => {
  expect(defaultProtocolNames({ protocol: "raft", preset: "etcd" }).slice(0, 3)).toEqual([
    "zookeeper",
    "etcd",
    "elasticsearch",
  ]);
  expect(defaultProtocolNames({ protocol: "raft" })).toContain("raft");
});

test("an unknown protocol is refused with the known names", async () => {
  await expect(loadProtocol("constructor")).rejects.toThrow("no protocol constructor; known: zookeeper, raft");
});

test.each([
  [" Five server_restart ", "five-server-restart"],
  ["no-quorum", "no-quorum"],
  ["server-restart", undefined],
  ["qqq", undefined],
])("the words %j name the scenario %s", (words, name) => {
  expect(findScenarioName(words)).toBe(name);
});

test.each([
  ["5", "did you mean --servers 5?"],
  ["9,8,8", "did you mean --zxid 9,8,8?"],
  ["deposed", "deposed-leader"],
  ["late-joinr", "did you mean late-joiner?"],
  ["qqq", "zk-elect scenarios lists"],
])("the error for the scenario %s says %j", (name, hint) => {
  expect(formatErrorCode(unknownScenarioErrorCode(name))).toContain(hint);
});
