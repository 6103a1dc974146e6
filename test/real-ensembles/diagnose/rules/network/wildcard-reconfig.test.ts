import { expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { addresses, composeFile, images, serverLines, services } from "../../support/compose-builder.ts";
import { testInputs } from "../../support/near-misses.ts";

const hideOwn = (list: string, id: number) => list.replace(`zk${id}`, "0.0.0.0");

const official = (extra: string) =>
  composeFile(
    services((id) => ({
      image: images.official,
      environment: { ZOO_MY_ID: id, ZOO_SERVERS: hideOwn(serverLines(), id), ZOO_CFG_EXTRA: extra },
    })),
  );

const bitnami = (enabled: string) =>
  composeFile(
    services((id) => ({
      image: images.bitnami,
      environment: { ZOO_SERVER_ID: id, ZOO_SERVERS: hideOwn(addresses(","), id), ZOO_RECONFIG_ENABLED: enabled },
    })),
  );

const settings = (enabled: boolean) =>
  `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nreconfigEnabled=${enabled}\n`;
const realList = `${serverLines("zk", ":participant;0.0.0.0:2181").replaceAll(" ", "\n")}\n`;
const list = hideOwn(realList, 3);
const dynamicFile = "zoo.cfg.dynamic.100000000";

/** The files of S1, once it has adopted a list. */
const adopted = (lines: string, enabled = true) => ({
  "zoo.cfg": `${settings(enabled)}dynamicConfigFile=/conf/${dynamicFile}\n`,
  [dynamicFile]: lines,
  myid: "1\n",
});

const failure = (second: number) =>
  `2026-03-02 10:00:${second},310 [myid:1] - WARN  [QuorumConnectionThread-[myid=1]-2:QuorumCnxManager@401] - Cannot open channel to 3 at election address /0.0.0.0:3888\njava.net.ConnectException: Connection refused\n`;
const failures = [10, 30, 50].map(failure).join("");
const leads = [
  "QuorumPeer@1549] - LEADING",
  "Leader@1519] - Have quorum of supporters, sids: [[1, 2]]; starting up and setting last processed zxid: 0x100000000",
]
  .map((text) => `2026-03-02 10:00:51,000 [myid:1] - INFO  [QuorumPeer[myid=1]:${text}\n`)
  .join("");

const oneMachine =
  "server.1=0.0.0.0:2888:3888;2181\nserver.2=localhost:2889:3889;2182\nserver.3=localhost:2890:3890;2183\n";
const spreads = (...sids: number[]) => ({ severity: "warning", spreads: true, sids });
const onlyOldReleases = { severity: "note", spreads: undefined };

testInputs("wildcard-address", [
  ["the official image enables reconfiguration", official("reconfigEnabled=true"), spreads(1, 2, 3)],
  ["the official image disables it", official("reconfigEnabled=false")],
  ["Bitnami's image enables it", bitnami("yes"), spreads(1, 2, 3)],
  ["Bitnami's image disables it", bitnami("no")],
  ["zoo.cfg enables it", { "zoo.cfg": settings(true) + list }, spreads(3)],
  ["zoo.cfg disables it", { "zoo.cfg": settings(false) + list }, onlyOldReleases],
  ["the address has spread to another server", adopted(list), spreads(3)],
  ["the server that connects to it is serving", { ...adopted(list), "zk1.log": failures + leads }, spreads(3)],
  ["zoo.cfg disables it for a dynamic file", adopted(list, false), onlyOldReleases],
  ["only the dynamic file is given", { [dynamicFile]: list }, spreads(3)],
  ["only an earlier dynamic file has the address", { ...adopted(realList), "zoo.cfg.dynamic.1": list }],
  ["only the client addresses are wildcards", adopted(realList)],
  ["all servers are on one machine", { "zoo.cfg": settings(true) + oneMachine }, onlyOldReleases],
]);

test("a failed connection to the address that has spread gets one fix, which is no rolling restart", async () => {
  const files = { ...adopted(list), "zk1.log": failures };
  const { code, out } = await run(["diagnose", ...Object.keys(files)], { files });
  const text = out.replace(/\s+/g, " ");
  expect([code, text.match(/\w+ \[[a-z-]+\]/g)]).toEqual([1, ["Error [wildcard-address]"]]);
  expect(text).toMatch(/not on a volume\. Stop all servers.* dynamicConfigFile.* Start all servers/);
  expect(text).not.toMatch(/one at a time|upgrade/);
});
