import { expect, test } from "vitest";
import { sampleEach } from "../../../../support/tiers.ts";
import { configWith, srvr, terminal, threeServers } from "../../support/case-inputs.ts";
import {
  addresses,
  bitnamiServices,
  composeFile,
  confluentServices,
  officialServices,
  serverLines,
} from "../../support/compose-builder.ts";
import { cfg, type LogEntry, logOf } from "../../support/log-builder.ts";
import { finding, listed, testVariants, testWording } from "../../support/near-misses.ts";
import { notServing } from "../../support/small-ensembles.ts";
import { testExplains } from "../../support/test-explains.ts";
import type { Files } from "../../support/test-rule.ts";

const bareAddresses = composeFile(officialServices({ ZOO_SERVERS: addresses(",") }));
const wrongFormat = composeFile(bitnamiServices({ ZOO_SERVERS: serverLines() }));
const noClientPort = composeFile(confluentServices({ ZOOKEEPER_CLIENT_PORT: undefined }));
const noId = composeFile(confluentServices({ ZOOKEEPER_SERVER_ID: undefined }));
const standalone = { "status.txt": `${srvr("zk1", "standalone")}\n${srvr("zk2", "standalone")}\n` };
testExplains("bad-variable", "stand-alone", { ...bareAddresses, ...standalone }, { ...noClientPort, ...standalone });
const portless = { "zoo.cfg": threeServers.replace("clientPort=2181\n", "") };
for (const files of [bareAddresses, noClientPort])
  testExplains("bad-variable", "no-client-port", files, { ...wrongFormat, ...portless });
const badLine = configWith("server.x=zk4:2888:3888");
for (const files of [bareAddresses, wrongFormat])
  testExplains("bad-variable", "bad-server-line", { ...files, ...badLine }, { ...noId, ...badLine });

const proxied = (setting: string) => ({
  ...terminal("$ kubectl get pod zk-0 -o name", "zookeeper istio-proxy"),
  ...notServing(1),
  ...configWith(setting),
});
testExplains("refused-setting", "sidecar", proxied("syncLimit=0"), proxied("electionAlg=0"));

const podName = (pod: number) => `zk-${pod}.zk-hs.infra.svc.cluster.local`;
const scaledTo = (replicas: number, file: Files) => ({
  "zoo.cfg": cfg([], ...[0, 1, 2].map((pod) => `server.${pod + 1}=${podName(pod)}:2888:3888`)),
  "sets.txt": `$ kubectl get sts -n infra\nNAME  READY  AGE\nzk    ${replicas}/${replicas}    40d\n`,
  ...file,
});
const silent = (...hosts: string[]) => ({
  "status.txt": hosts.map((host) => `$ echo srvr | nc ${host} 2181\nNcat: Connection refused.\n`).join(""),
});
testExplains(
  "scaled-down",
  "no-answer",
  scaledTo(2, silent(podName(2))),
  scaledTo(2, silent("10.0.0.9")),
  scaledTo(2, silent(podName(1), podName(2))),
);
testExplains("scaled-down", "no-answer", scaledTo(1, silent(podName(0))), scaledTo(2, silent(podName(0))));
const unknown = (...pods: number[]) => ({
  "zk-0.log": logOf(1, ...pods.map((pod): LogEntry => [0, `Failed to resolve address: ${podName(pod)}`])),
});
testExplains("scaled-down", "unresolved", scaledTo(2, unknown(2)), scaledTo(2, unknown(1, 2)));

testWording(finding("bad-variable", { name: "ZOOKEEPER_SERVER_ID", problem: "no-id" }), ["序号（从 1 开始）"], {
  problem: "no-client-port",
});
testWording(
  finding("no-server-list", { hosts: [], scaled: undefined, id: "ZOO_MY_ID", list: "ZOO_SERVERS" }),
  ["one entry for each container"],
  { hosts: ["zk1", "zk2"] },
);

const withThirdHost = (host: string) => officialServices({ ZOO_SERVERS: serverLines().replace("zk3", host) });

sampleEach([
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

testVariants(
  finding("no-server-list", { hosts: ["a", "b", "c"], id: "ZOO_MY_ID", list: "ZOO_SERVERS" }),
  { hosts: [] },
  { areWorkloads: true },
);
