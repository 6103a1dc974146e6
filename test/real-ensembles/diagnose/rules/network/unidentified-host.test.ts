/** The output of netstat from a host that the server list does not name. */

import { expect, test } from "vitest";
import { sampleEach } from "../../../../support/tiers.ts";
import { srvr } from "../../support/case-inputs.ts";
import { composeFile, officialServices } from "../../support/compose-builder.ts";
import { cfg } from "../../support/log-builder.ts";
import { diagnoseFiles, type Files } from "../../support/test-rule.ts";

const listOf = (hosts: readonly string[], ports = "2888:3888") => ({
  "zoo.cfg": cfg([], ...hosts.map((host, at) => `server.${at + 1}=${host}:${ports}`)),
});
const names = ["alpha", "beta", "gamma"];
const addresses = ["10.0.0.1", "10.0.0.2", "10.0.0.3"];
const netstat = (prompt: string, ...listeners: readonly string[]) => ({
  "ports.txt": `${prompt} netstat -lnt\n${listeners.map((one) => `tcp6 0 0 ${one} :::* LISTEN\n`).join("")}`,
});
const onLoopback = [":::2181", "127.0.1.1:3888"];

async function findKinds(files: Files): Promise<string[]> {
  const { findings } = await diagnoseFiles(files);
  return findings.map(({ kind }) => kind);
}

sampleEach([
  ["no host is named", "$", names],
  ["the list has addresses", "[root@alpha ~]#", addresses],
  ["the list has full names", "[root@alpha ~]#", names.map((name) => `${name}.example.com`)],
])("the server list keeps what netstat alone shows: %s", async (_, prompt, hosts) => {
  for (const [listeners, kind] of [
    [onLoopback, "loopback"],
    [[":::22"], "not-listening"],
  ] as const) {
    expect(await findKinds(netstat(prompt, ...listeners))).toEqual([kind]);
    expect(await findKinds({ ...netstat(prompt, ...listeners), ...listOf(hosts) })).toEqual([kind]);
  }
});

test("a host that listens on an election port is a server, whatever the list calls it", async () => {
  expect(await findKinds({ ...netstat("[root@vm ~]#", ...onLoopback), ...listOf(names) })).toEqual(["loopback"]);
  const otherPort = { ...netstat("$", ":::2181", "127.0.1.1:4999"), ...listOf(names, "4888:4999") };
  expect(await findKinds(otherPort)).toEqual(["loopback"]);
});

sampleEach<[string, Files]>([
  ["a host that the list does not name", { ...netstat("[root@app ~]#", ":::22"), ...listOf(names) }],
  ["a proxy for the client port", { ...netstat("$", ":::2181"), ...listOf(names) }],
  ["the host of containers", { ...netstat("$", ":::22"), ...composeFile(officialServices()) }],
  ["servers on one host", { ...netstat("$", ...onLoopback), "zoo.cfg": cfg([], ...oneHostLines()) }],
  [
    "servers that all serve",
    {
      ...netstat("$", ":::22"),
      ...listOf(names),
      "srvr.txt": names.map((host, at) => srvr(host, at === 0 ? "leader" : "follower")).join("\n"),
    },
  ],
])("the server list explains the output of netstat: %s", async (_, files) => {
  expect((await findKinds(files)).filter((kind) => kind === "loopback" || kind === "not-listening")).toEqual([]);
});

function oneHostLines(): string[] {
  return [1, 2, 3].map((id) => `server.${id}=localhost:${2887 + id}:${3887 + id}`);
}
