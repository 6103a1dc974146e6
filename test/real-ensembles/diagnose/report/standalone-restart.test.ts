import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { cfg, logOf } from "../support/log-builder.ts";

const srvr = (mode: string) => readFileSync(`fixtures/status/${mode}/srvr.txt`, "utf8");
const withoutId = (log: string) => log.replaceAll("[myid:1]", "[myid:]");
const misread = (ids: number[]) => cfg(ids, "dataLogDir=/log # fast disk");

const byStatus = { "srvr.txt": srvr("standalone"), "zoo.cfg": misread([]) };
const byLog = {
  "zookeeper.out": withoutId(
    logOf(
      1,
      [0, "Either no config or no quorum defined in config, running in standalone mode"],
      [60, "fsync-ing the write ahead log in SyncThread:0 took 15000ms which will adversely effect operation latency."],
    ),
  ),
};
const compose = {
  "docker-compose.yml": "services:\n  zk:\n    image: zookeeper:3.8\n    environment:\n      ZOO_MY_ID: 1\n",
};
const slowSync =
  "fsync-ing the write ahead log in SyncThread:2 took 15000ms which will adversely effect operation latency.";

async function diagnose(files: Record<string, string>, ...options: string[]): Promise<string> {
  const { out } = await run(["diagnose", ...Object.keys(files), ...options], { files });
  return out.replace(/\s+/g, " ");
}

sampleEach([
  ["its log", byLog, "restart the server."],
  ["its status", byStatus, "restart the server."],
  ["its log and Compose file", { ...byLog, ...compose }, "recreate the container, keeping its data volumes"],
])("the fix for a standalone server announces the outage, given %s", async (_, files, step) => {
  const text = await diagnose(files);
  expect(text).toContain(step);
  expect(text).toContain("Clients get no service until it is back.");
  expect(text).not.toContain("Caution");
  const chinese = await diagnose(files, "--lang", "zh-TW");
  expect(chinese.replaceAll(" ", "")).toContain("在它恢復之前，用戶端得不到服務。");
});

sampleEach([
  ["a server list", { ...byStatus, "zoo.cfg": misread([1, 2, 3]) }],
  ["a member's log without an election", { ...byStatus, "zk.log": logOf(2, [0, slowSync]) }],
  ["an election without ids", { ...byStatus, "zk.log": withoutId(logOf(1, [0, "LOOKING"], [1, "FOLLOWING"])) }],
  ["a follower's status", { ...byLog, "srvr.txt": srvr("follower") }],
])("the restart stays a rolling one if the input has both a standalone server and %s", async (_, files) => {
  const text = await diagnose(files);
  expect(text).toContain("runs standalone");
  expect(text).toContain("restart the changed servers one at a time");
});

test("the status of a standalone server does not remove the caution for an ensemble of two", async () => {
  expect(await diagnose({ ...byStatus, "zoo.cfg": misread([1, 2]) })).toContain("Caution: stopping one of S1 and S2");
});

test("a standalone server's container is recreated for a missing variable, although its zoo.cfg is a file", async () => {
  const definition =
    "services:\n  zk:\n    image: confluentinc/cp-zookeeper:7.6.0\n    environment:\n      ZOOKEEPER_TICK_TIME: 2000\n";
  const text = await diagnose({ ...byLog, "zoo.cfg": cfg([]), "docker-compose.yml": definition });
  expect(text).toMatch(/ZOOKEEPER_CLIENT_PORT.*recreate the container, keeping its data volumes/);
});
