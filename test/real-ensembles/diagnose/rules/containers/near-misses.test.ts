import { expect, test } from "vitest";
import { composeFile, officialServices, serverLines } from "../../support/compose-builder.ts";
import { finding, listed, testCause, testVariants, testWording } from "../../support/near-misses.ts";

const variable = finding("bad-variable", { name: "ZOO_SERVERS", problem: "bare-addresses" });
testCause(variable, finding("stand-alone"), { cause: [{ problem: "no-client-port" }] });
for (const problem of ["bare-addresses", "no-client-port"] as const)
  testCause({ ...variable, problem }, finding("no-client-port"), { cause: [{ problem: "list-format" }] });
for (const problem of ["bare-addresses", "list-format"] as const)
  testCause({ ...variable, problem }, finding("bad-server-line"), { cause: [{ problem: "no-id" }] });
testCause(finding("myid-missing"), finding("sidecar"), { cause: [{ severity: "warning" }] });

testWording(finding("bad-variable", { name: "ZOOKEEPER_SERVER_ID", problem: "no-id" }), ["序号（从 1 开始）"], {
  problem: "no-client-port",
});
testWording(
  finding("no-server-list", { hosts: [], scaled: undefined, id: "ZOO_MY_ID", list: "ZOO_SERVERS" }),
  ["one entry for each container"],
  { hosts: ["zk1", "zk2"] },
);

const withThirdHost = (host: string) => officialServices({ ZOO_SERVERS: serverLines().replace("zk3", host) });

test.each([
  ["localhost", [{ sids: [1, 2], ids: [3], self: true, contained: true }]],
  ["0.0.0.0", [{ sids: [1, 2], ids: [3], self: true, contained: true }]],
  ["zk9", [{ sids: [1, 2, 3], ids: [3], hosts: ["zk9"], self: false, contained: true }]],
  ["zk9.example.com", []],
])("a container's host is reported if its peers cannot reach it there: %s", async (host, expected) => {
  expect(await listed("no-such-host", composeFile(withThirdHost(host)))).toMatchObject(expected);
});

test("a Compose file with one of three servers does not show which hosts exist", async () => {
  expect(await listed("no-such-host", composeFile({ zk1: officialServices()["zk1"] }))).toEqual([]);
});

const standingWith = (have: number) =>
  ({ without: [3], left: [1], support: { unit: "votes", have, need: 2, of: 3 }, elsewhere: [], leader: null }) as const;
const scaledDown = finding("scaled-down", { severity: "warning", sids: [], missing: [3], standing: standingWith(2) });
testCause(scaledDown, finding("no-answer", { sids: [3] }), { effect: [{ sids: [] }, { sids: [2, 3] }] });
testCause({ ...scaledDown, standing: standingWith(1) }, finding("no-answer"), { cause: [scaledDown] });
testCause(scaledDown, finding("unresolved", { peers: [3] }), { effect: [{ peers: [2, 3] }] });
testVariants(
  finding("no-server-list", { hosts: ["a", "b", "c"], id: "ZOO_MY_ID", list: "ZOO_SERVERS" }),
  { hosts: [] },
  { areWorkloads: true },
);
