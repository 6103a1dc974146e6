import { expect, test } from "vitest";
import type { Network } from "../../src/real-ensembles/status/network.ts";
import { formatStatusScenario, queryStatus, watchStatus } from "../../src/real-ensembles/status/status.ts";
import { openStatusInput } from "../../src/wiring/status.ts";
import { zooCfg } from "../real-ensembles/inputs.ts";
import { fakeNetwork, type Hosts, healthy, srvrOnly, stopped } from "../real-ensembles/status/recorded-servers.ts";
import { createIo, refusalOf } from "../support/machine.ts";

const pem = "-----BEGIN CERTIFICATE-----\n-----BEGIN PRIVATE KEY-----\n";
const io = createIo({ members: zooCfg, "zk1/": "", "both.pem": pem }, { forbidden: ["zk2"] });

function open(argument: string, network: Network = fakeNetwork({}), options = {}) {
  return openStatusInput([argument], { timeout: 1, ...options }, { ...io, openNetwork: async () => network }, () => {});
}

test.each([
  ["members", ["zk1", "zk2", "zk3"]],
  ["zk1", ["zk1"]],
  ["zk2/kafka", ["zk2"]],
  ["http://zk3/zoo.cfg", ["zk3"]],
])("the argument %s names the hosts %j", async (argument, hosts) => {
  expect((await open(argument)).targets.map(({ host }) => host)).toEqual(hosts);
});

test("a folder with a slash is not taken for a host", async () => {
  expect(await refusalOf(() => open("zk1/"))).toContain("is a directory");
});

test("a hundred addresses are allowed", async () => {
  expect((await open(Array.from({ length: 100 }, (_, index) => `zk${index}`).join())).targets).toHaveLength(100);
});

test("--cert and --key turn on TLS, and are refused if they do not match", async () => {
  const options = { cert: "both.pem", key: "both.pem" };
  expect((await open("zk1", fakeNetwork({}), options)).targets).toMatchObject([{ tls: true }]);
  const refusing = { ...fakeNetwork({}), createClient: async () => "MISMATCH" };
  expect(await refusalOf(() => open("zk1", refusing, options))).toContain("with this key (MISMATCH)");
});

test("a scenario says once that its sids are made up, and needs enough answers", async () => {
  const toScenario = async (hosts: Hosts) =>
    formatStatusScenario(await queryStatus(await open(Object.keys(hosts).join(), fakeNetwork(hosts))), "en");
  const { zk1, zk2, zk3 } = healthy;
  expect(await toScenario(healthy)).toEqual({ yaml: expect.stringContaining("leader: 3"), caveats: [] });
  const numbered = await toScenario({ zk1: srvrOnly(zk1), zk2: srvrOnly(zk2), zk3: srvrOnly(zk3) });
  expect(numbered?.caveats.filter((text) => /\bs?ids?\b/.test(text))).toEqual([
    expect.stringContaining("numbered in the given order"),
  ]);
  expect(await toScenario({ zk1, zk2 })).toBeUndefined();
});

test("a watch reports the first poll, and then waits for a change", async () => {
  const hosts = { ...healthy };
  const pausesMs: number[] = [];
  const sleep = async (ms: number) => {
    if (pausesMs.push(ms) === 2) hosts.zk3 = stopped;
  };
  const reports = watchStatus(await open("zk3", { ...fakeNetwork(hosts), sleep }), 500, io);
  expect((await reports.next()).value.leader).toBe("zk3:2181");
  expect((await reports.next()).value.leader).toBeNull();
  expect(pausesMs).toEqual([500, 500]);
});
