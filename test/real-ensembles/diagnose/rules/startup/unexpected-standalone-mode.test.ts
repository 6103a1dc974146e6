/** Tests servers that run standalone although other input shows that an ensemble was intended. */

import { describe, expect, test } from "vitest";
import type { Diagnosis } from "../../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../../../support/tiers.ts";
import { cfg, logOf } from "../../support/log-builder.ts";
import { diagnoseFiles } from "../../support/test-rule.ts";

const log = (path = "/opt/zookeeper/conf/zoo.cfg") =>
  logOf(
    0,
    [0, `Reading configuration from: ${path}`],
    [1, "Either no config or no quorum defined in config, running in standalone mode"],
  ).replaceAll("[myid:0]", "[myid:]");

async function diagnoseWithStandaloneLog(otherFiles: Record<string, string>, path?: string) {
  const files = { "zookeeper.out": log(path), ...otherFiles };
  const { code, out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  const found = (JSON.parse(out) as Diagnosis).findings.filter((one) => !("explained" in one));
  return { code, found };
}

const containers = (image: string, variables: (id: number) => string) =>
  [1, 2, 3].map((id) => `docker run -d --name zoo${id} ${variables(id)} ${image}\n`).join("");

slowTest("one variable per server is reported, because no image reads such variables", async () => {
  const places = [1, 2, 3].map((id) => `10.1.0.${id}:2888:3888`);
  const own = (prefix: string) => places.map((place, at) => `-e ${prefix}_SERVER_${at + 1}=${place}`).join(" ");
  const confluents = containers(
    "confluentinc/cp-zookeeper:5.3.1",
    (id) => `-e ZOOKEEPER_CLIENT_PORT=2181 -e ZOOKEEPER_SERVER_ID=${id} ${own("ZOOKEEPER")}`,
  );
  expect(await diagnoseWithStandaloneLog({ "run.sh": confluents })).toMatchObject({
    code: 1,
    found: [{ kind: "ignored-variable", wanted: "ZOOKEEPER_SERVERS", servers: { places, id: "ZOOKEEPER_SERVER_ID" } }],
  });
  const compose = [1, 2, 3].map(
    (id) =>
      `  zk${id}:\n    image: zookeeper:3.8\n    environment:\n      ZOO_MY_ID: ${id}\n      ZOO_SERVER_1: zk1:2888:3888\n`,
  );
  expect(await diagnoseWithStandaloneLog({ "docker-compose.yml": `services:\n${compose.join("")}` })).toMatchObject({
    found: [{ kind: "ignored-variable", wanted: "ZOO_SERVERS", servers: { places: ["zk1:2888:3888"] } }],
  });
});

slowTest("containers without a server list are reported if they have ids", async () => {
  const bare = { kind: "no-server-list", hosts: ["zoo1", "zoo2", "zoo3"] };
  expect(
    await diagnoseWithStandaloneLog({ "run.sh": containers("zookeeper:3.8", (id) => `-e ZOO_MY_ID=${id}`) }),
  ).toMatchObject({
    found: [bare],
  });
  expect(await diagnoseWithStandaloneLog({ "run.sh": containers("zookeeper:3.8", () => "--net zk") })).toMatchObject({
    code: 0,
  });
  const mounted = containers("zookeeper:3.8", (id) => `-v /srv/zoo${id}.cfg:/conf/zoo.cfg`);
  expect(await diagnoseWithStandaloneLog({ "run.sh": mounted })).toMatchObject({ code: 0 });
});

sampleEach([
  ["elsewhere", { "notes.txt": `$ cat /etc/zookeeper/zoo.cfg\n${cfg([1, 2, 3])}` }, undefined],
  ["later", { "zoo.cfg": cfg([1, 2, 3]) }, undefined],
  ["later", { "notes.txt": `$ cat /conf/zoo.cfg\n${cfg([1, 2, 3])}` }, "/conf/zoo.cfg"],
  ["elsewhere", { "zoo.cfg": cfg([1, 2, 3]) }, "config/zookeeper.properties"],
])("server lines that the server did not read are reported: %s", async (why, beside, path) => {
  expect(await diagnoseWithStandaloneLog(beside, path)).toMatchObject({
    code: 1,
    found: [{ kind: "stand-alone", meant: true, unread: { why } }],
  });
});

sampleEach([
  ["server.properties", "broker.id=1\nzookeeper.connect=zk1:2181,zk2:2181,zk3:2181/kafka\n"],
  ["app.log", "Initiating client connection, connectString=zk1:2181,zk2:2181,zk3:2181 sessionTimeout=30000\n"],
  [
    "hbase-site.xml",
    "<property>\n<name>hbase.zookeeper.quorum</name>\n<value>zk1:2181,zk2:2181,zk3:2181</value>\n</property>\n",
  ],
])("a client's list of several servers shows that an ensemble was intended: %s", async (name, text) => {
  const listed = ["zk1:2181", "zk2:2181", "zk3:2181"];
  expect(await diagnoseWithStandaloneLog({ [name]: text })).toMatchObject({
    code: 1,
    found: [{ kind: "stand-alone", meant: true, listed }],
  });
});

test("several numbered pods show that an ensemble was intended", async () => {
  const rows = [0, 1, 2].map((pod) => `zk-${pod}   1/1     Running   0          12m\n`);
  const list = (count: number) => `NAME   READY   STATUS    RESTARTS   AGE\n${rows.slice(0, count).join("")}`;
  expect(await diagnoseWithStandaloneLog({ "pods.txt": list(3) })).toMatchObject({
    code: 1,
    found: [{ kind: "stand-alone", meant: true }],
  });
  expect(await diagnoseWithStandaloneLog({ "pods.txt": list(1) })).toMatchObject({ code: 0 });
});

test("a deliberately standalone server is not a problem", async () => {
  const one = "docker run -d --name zk -p 2181:2181 -e ZOOKEEPER_CLIENT_PORT=2181 confluentinc/cp-zookeeper:7.3.0\n";
  const broker = "zookeeper.connect=localhost:2181\nlisteners=PLAINTEXT://kafka1:9092,SSL://kafka1:9093\n";
  expect(await diagnoseWithStandaloneLog({ "run.sh": one, "server.properties": broker })).toMatchObject({ code: 0 });
});

sampleEach([
  ["one after another in one folder", "logs/zookeeper.out", 30, "ash", "note"],
  ["at the same time", "logs/zookeeper.out", 5, "ash", "error"],
  ["in different folders", "other/zookeeper.out", 30, "ash", "error"],
  ["on different hosts", "logs/zookeeper.out", 30, "oak", "error"],
])("two standalone logs without ids, written %s", async (_, file, minute, host, severity) => {
  const line = (at: number, text: string) =>
    `[2026-02-01 10:${at + 10}:00,000] INFO ${text} (org.apache.zookeeper.Z)\n`;
  const life = (at: number, name: string) =>
    line(at, "Either no config or no quorum defined in config, running in standalone mode") +
    line(at + 1, `Server environment:host.name=${name}`) +
    line(at + 10, "Snapshotting: 0x2c to /srv/zk/version-2/snapshot.2c");
  const files = { "logs/server.log": life(0, "ash"), [file]: life(minute, host) };
  const { out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  expect((JSON.parse(out) as Diagnosis).findings).toMatchObject([{ kind: "stand-alone", severity }]);
});

describe("standalone logs without ids in two folders", () => {
  const line = (minute: number, text: string) =>
    `[2026-02-01 10:${minute + 10}:00,000] INFO ${text} (org.apache.zookeeper.Z)\n`;
  const runs = (minute: number, host = "ash", port = 2181) =>
    line(minute, "Either no config or no quorum defined in config, running in standalone mode") +
    (host && line(minute, `Server environment:host.name=${host}`)) +
    line(minute, `binding to port 0.0.0.0/0.0.0.0:${port}`) +
    line(minute + 5, "Snapshotting: 0x2c to /srv/zk/version-2/snapshot.2c");

  sampleEach([
    ["one server if it keeps its host and port", runs(0), runs(10), "note"],
    ["one server if it goes back to the first folder", runs(0) + runs(20), runs(10), "note"],
    ["one server if only the domain of its host changes", runs(0, "ash.lan"), runs(10, "ash.local"), "note"],
    ["two servers if their ports differ", runs(0), runs(10, "ash", 2182), "error"],
    ["two servers if their hosts differ", runs(0), runs(10, "oak"), "error"],
    ["two servers if one names no host", runs(0), runs(10, ""), "error"],
    ["two servers if both hosts are localhost", runs(0, "localhost"), runs(10, "localhost.localdomain"), "error"],
    ["two servers if they run at the same time", runs(0), runs(2), "error"],
  ])("are %s", async (_, first, second, severity) => {
    const { findings } = await diagnoseFiles({ "bin/zookeeper.out": first, "logs/server.log": second });
    expect(findings).toMatchObject([{ kind: "stand-alone", severity }]);
  });
});
