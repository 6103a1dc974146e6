/** Kafka's own logs, in the folder that also has ZooKeeper's. */

import { expect, test } from "vitest";
import { blankOutLogLines } from "../../../../src/real-ensembles/diagnose/evidence/pasted-text/document.ts";
import { TailBuffer } from "../../../../src/real-ensembles/diagnose/evidence/server-log/tail-buffer.ts";
import { isRoutineBrokerLog } from "../../../../src/real-ensembles/diagnose/input/broker-logs.ts";
import { explainUnusableFile } from "../../../../src/real-ensembles/diagnose/input/unusable-files.ts";
import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { run } from "../../../cli/fake-io.ts";

const entry = (message: string, level = "INFO", logger = "kafka.controller.KafkaController") =>
  `[2026-11-22 10:00:00,000] ${level} ${message} (${logger})\n`;
const routine = entry("[Controller id=0] Checking need to trigger auto leader balancing", "TRACE").repeat(3);
const standalone = entry(
  "Either no config or no quorum defined in config, running in standalone mode",
  "WARN",
  "org.apache.zookeeper.server.quorum.QuorumPeerMain",
);
const lostSession = `${entry("Error while electing", "ERROR")}org.apache.zookeeper.KeeperException$NoAuthException: KeeperErrorCode = NoAuth for /controller\n`;

async function* inChunks(text: string, size = text.length) {
  for (let at = 0; at < text.length; at += size) yield Buffer.from(text.slice(at, at + size));
}

test.each([
  ["controller.log.2026-11-22-10", routine, true],
  ["logs/state-change.log", routine.replaceAll("\n", "\r\n"), true],
  // It may continue the log of a server.
  ["server.log.2026-11-22-10", routine, false],
  ["controller.log", "", false],
  ["controller.log", routine + lostSession + routine, false],
  ["controller.log", routine + standalone, false],
  ["controller.log", routine + entry("Connection to zk1:2181 refused"), false],
  ["controller.log", `${routine}$ cat zoo.cfg`, false],
  ["controller.log", `clientPort=1\n${routine}`, false],
])("only a broker's routine lines are skipped, wherever the chunks end: case %#", async (file, text, isRoutine) => {
  for (const size of [1, 7, 100, 10_000])
    expect(await isRoutineBrokerLog(file, () => inChunks(text, size))).toBe(isRoutine);
});

test("a broker's routine logs are named as unused, and its errors about ZooKeeper are reported", async () => {
  const files = {
    "logs/server.log": standalone,
    "logs/controller.log": routine + lostSession,
    "logs/state-change.log": routine,
  };
  const { out, err } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  const { findings } = JSON.parse(out) as Diagnosis;
  expect(findings.map(({ kind }) => kind)).toEqual(["client-log", "stand-alone"]);
  expect(err).toContain("logs/state-change.log");
});

test.each([
  ["gc.log.0", "[0.003s][info][gc] Using G1\n", "notLog"],
  ["server.log", `${entry("KafkaConfig values:")}\tprocess.roles = [broker]\n`, "isKraft"],
  ["servers.txt", "S1, S2 and S3\n", "isDescription"],
])("a log is not parsed as a scenario: %s", async (file, text, kind) => {
  const tail = new TailBuffer();
  for await (const _ of tail.watch(inChunks(text)));
  const fault = await explainUnusableFile(file, tail, async () => "any text is a scenario");
  expect(fault[0]).toBe(kind);
});

test("the lines of a broker and a garbage collector are searched only if they have a connect string or a pause", () => {
  const kept = ["\tzookeeper.connect = zk1:2181,zk2:2181\n", "[9.5s][info][gc] GC(3) Pause Full 90M->80M 5000.1ms\n"];
  const pasted = ["\tserver.1 = zk1:2888:3888\n", "[root@zk1 ~]# jps\n", entry("Fatal error", "ERROR")];
  const others = [routine, "\tlog.retention.hours = 168\n", "[2026-11-22T10:00:00.000+0000][gc,init] CPUs: 8\n"];
  const text = blankOutLogLines([...others, ...kept, ...pasted].join(""));
  expect(text).toBe("\n".repeat(5) + [...kept, ...pasted].join(""));
});

test.each([
  ["dmesg", "[123456.789012][ T1234] Out of memory: Killed process 4321 (java)\n"],
  ["a script's log", "[2026-11-22 10:00:00] WARN zk1 exited with code 137\n"],
  ["a prompt with the time", "[10:00:01][root@zk1 ~]# cat /data/myid\n7\n[10:00:02][root@zk1 ~]# cat zoo.cfg\n"],
])("a line that only begins like theirs is searched: %s", (_, text) => {
  expect(blankOutLogLines(text)).toBe(text);
});
