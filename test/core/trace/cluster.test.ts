import { expect, test } from "vitest";
import { findDisjointMajorities, hasOwnLists, refuseOwnLists } from "../../../src/core/trace/cluster/member-lists.ts";
import { applyMembership, expectedLeader, initialServerStates } from "../../../src/core/trace/cluster/servers.ts";
import { clusterOf, type Setting, tell } from "./story.ts";

test.each<[Setting, string]>([
  [{}, "DOWN DOWN DOWN"],
  [{ leader: 2, servers: [{}, {}, { role: "observer" }] }, "FOLLOWING LEADING OBSERVING"],
  [{ leader: 2, cluster: { steps: [{ fail: [1] }, null, { start: [3] }] } }, "FOLLOWING LEADING DOWN"],
  [{ servers: [{ state: "LOOKING" }, {}] }, "LOOKING DOWN"],
])("with %j, the servers begin as %s", (setting, states) => {
  expect([...initialServerStates(clusterOf(setting)).values()].join(" ")).toBe(states);
});

test("a reconfiguration gives each server its role, and keeps a removed one as an observer", () => {
  const servers = [1, 2, 3].map((sid) => ({ sid, role: "participant", member: false }) as const);
  expect(applyMembership(servers, { voters: [1], observers: [2] })).toStrictEqual([
    { sid: 1, role: "participant" },
    { sid: 2, role: "observer" },
    { sid: 3, role: "observer", member: false },
  ]);
});

test.each([
  [{ leader: 2 }, 2],
  [{ leader: "2" }, null],
  [{}, null],
  [null, null],
  [2, null],
])("the field expect with %j names the leader %j", (field, leader) => {
  expect(expectedLeader(tell({ cluster: { expect: field } }).trace.header)).toBe(leader);
});

test("one server with its own member list is enough to refuse a command that needs one quorum", () => {
  const [listed, plain] = [{ servers: [{}, { members: [2] }] }, { servers: [{}, {}] }];
  expect([listed, plain].map(hasOwnLists)).toEqual([true, false]);
  expect(() => refuseOwnLists(listed, "check")).toThrow("check");
  expect(() => refuseOwnLists(plain, "check")).not.toThrow();
});

test.each([
  ["1,2,3 1,2,3 1,2,3,4", undefined],
  ["1,2,3 1,2,3,4 1,2,3,4,5", "1,2,3 1,2,3,4,5"],
  ["1,2,3 2,3,4", "1,2,3 2,3,4"],
  ["1,2 1,2,3", undefined],
])("of the member lists %s, these allow two leaders: %s", (text, pair) => {
  const lists = text.split(" ").map((list) => list.split(",").map(Number));
  expect(findDisjointMajorities(lists)?.join(" ")).toBe(pair);
});
