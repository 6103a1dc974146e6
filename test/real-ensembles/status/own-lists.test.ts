import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";
import { fakeNetwork, paused, status } from "./recorded-servers.ts";
import { createEnsemble, hostsOf, type TrueServer } from "./true-ensembles.ts";

/** `lists` has the sids that S1, S2 and so on list. */
function withLists(lists: string, leader: number, change?: (sid: number) => Partial<TrueServer>) {
  const own = lists.split(" ");
  return hostsOf({ ...createEnsemble(own.length, change), leader }, (config, sid) =>
    config.replace(/^server\.(\d)=.*\n?/gm, (line, listed) => (own[sid - 1]?.includes(listed) ? line : "")),
  );
}

const growing = "123 123 123 1234";

sampleEach([
  // S4 has the best vote, but nobody else lists it.
  [growing, 3, false, { outcome: "elected", sid: 2, address: "zk2:2181", decidedBy: null, doubts: [] }],
  ["1234 1234 123 1234", 3, false, { outcome: "elected", sid: 4 }],
  ["123 123 12345 12345 12345", 2, true, { outcome: "elected", sid: 5 }],
  // S2 and S4 vote for S4 and need S3, which ignores that vote.
  ["1234 1234 123 1234", 1, false, { outcome: "no-quorum", sid: null }],
  // S1 follows S2 again and again, but S2 does not count it.
  ["123 23 123", 3, false, { outcome: "unknown", sid: null }],
  ["12 12 123", 2, false, { outcome: "no-quorum", sid: null }],
  // S1 and S2 elect one leader, and S3 and S4 another.
  ["125 125 345 345 12345", 5, true, { outcome: "unknown", sid: null }],
])("the lists %s under S%i allow two leaders: %s", async (lists, leader, twoLeaders, next) => {
  const result = await status(withLists(lists, leader));
  expect(result).toMatchObject({ code: 1, quorum: null, next });
  expect(result.notes[0]).toEqual({ kind: "members-differ", twoLeaders });
  expect(result.text).toContain(twoLeaders ? "lists allow two leaders" : "do not allow two leaders");
  expect(result.text).not.toMatch(/highest|no quorum is left/);
});

test("--without stays undecided although there is a prediction", async () => {
  const result = await status(withLists(growing, 3), ["zk1,zk2,zk3,zk4", "--without", "1"]);
  expect(result).toMatchObject({ code: 4, next: { sid: 2 }, without: { doubts: ["conflict"] } });
});

test("--format yaml does not export one server's list as that of all", async () => {
  const network = fakeNetwork(withLists(growing, 3));
  const { out, err } = await run(["status", "zk1,zk2,zk3,zk4", "-f", "yaml"], { network });
  expect([out, err]).toEqual(["", expect.stringContaining("cannot export")]);
});

test("a voter that refuses the connection is down in the prediction", async () => {
  const hosts = withLists("1234 1234 1234 1234 12345", 4, (sid) => ({ isDown: sid === 3 }));
  expect((await status(hosts)).next?.outcome).toBe("no-quorum");
});

test("a higher zxid wins, and is a doubt", async () => {
  const hosts = withLists(growing, 3, (sid) => (sid === 2 ? { zxid: "0x100000006" } : {}));
  expect((await status(hosts)).next).toMatchObject({ sid: 1, doubts: ["writes"] });
});

sampleEach([
  ["refuses conf", withLists(growing, 3, (sid) => (sid === 1 ? { whitelist: [] } : {})), undefined],
  ["is silent", { ...withLists(growing, 3), zk1: paused }, undefined],
  ["is not given", withLists(growing, 3), ["zk2,zk3,zk4"]],
  ["hides its groups", withLists(growing, 3), ["http://zk1", "zk2,zk3,zk4"]],
  ["has groups", withLists(growing, 3, () => ({ group: 1, weight: 1 })), undefined],
])("nothing is predicted or called safe if a voter %s", async (_, hosts, args) => {
  const { next, notes } = await status(hosts, args);
  expect([next, notes[0]]).toEqual([null, { kind: "members-differ" }]);
});

test("two known lists are enough to allow two leaders", async () => {
  const { next, notes } = await status(withLists("123 123 12345 12345 12345", 2), ["zk2,zk3"]);
  expect([next, notes[0]]).toEqual([null, { kind: "members-differ", twoLeaders: true }]);
});

test("several leaders are explained by their lists, without a prediction", async () => {
  const lists = "123 123 12345 12345 12345";
  const { zk1 = paused, zk2 = paused } = withLists(lists, 2);
  const { next, text } = await status({ ...withLists(lists, 5), zk1, zk2 });
  expect(next).toBeNull();
  expect(text).toMatch(/their member lists differ.*These lists allow two leaders/);
});
