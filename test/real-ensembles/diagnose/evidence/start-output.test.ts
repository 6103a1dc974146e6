import { expect, test } from "vitest";
import { readLoadedConfigPaths } from "../../../../src/real-ensembles/diagnose/evidence/loaded-config.ts";
import { readImageMismatches } from "../../../../src/real-ensembles/diagnose/evidence/processes/image-mismatches.ts";
import { readStackTraces } from "../../../../src/real-ensembles/diagnose/evidence/processes/stack-traces.ts";
import { readFailedStartCommands } from "../../../../src/real-ensembles/diagnose/evidence/processes/start-errors.ts";
import {
  readServiceUnits,
  readSupervisorLogs,
} from "../../../../src/real-ensembles/diagnose/evidence/processes/supervisors.ts";
import { logLine, paste } from "./paste.ts";

const reads = (path: string) => `Reading configuration from: ${path}`;

test.each([
  [reads("/bin/../conf/zoo.cfg"), "ZOO_MY_ID"],
  [reads("/opt/bitnami/zoo.cfg"), "ZOO_SERVER_ID"],
  [`===> Launching\n${reads("/etc/kafka/zookeeper.properties")}`, "ZOOKEEPER_SERVER_ID"],
  [`${reads("/conf/zoo.cfg")}\n${reads("/etc/zoo.cfg")}`, undefined],
])("the last path in %j suggests the image that uses %s", (text, variable) => {
  expect(readLoadedConfigPaths(paste(text)).map(({ image }) => image?.id)).toEqual([variable]);
});

test("a missing main class is blamed on the image only in a container without the source package", () => {
  const command = "$ docker run zookeeper:3.9 java -cp /opt/zookeeper/lib";
  const error = "Could not find or load main class QuorumPeerMain";
  expect(readImageMismatches(paste(command, error))).toMatchObject([
    { image: "zookeeper:3.9", path: "/opt/zookeeper" },
  ]);
  for (const lines of [[command], [error], [command, error, "apache-zookeeper-3.9.2.tar.gz"]])
    expect(readImageMismatches(paste(...lines))).toEqual([]);
});

const exception = "java.io.IOException: failed";
const frame = (method: string) => `\tat org.apache.zookeeper.server.${method}(A.java:1)`;

test.each<[string, string[], object[]]>([
  [
    "no frames",
    [`${exception} `, "", "java.io.IOException: No snapshot found"],
    [{ from: "untold", isInServerContainer: false, evidence: { text: exception } }, { from: "start" }],
  ],
  ["another thread", [exception, frame("Worker.run")], [{ from: "elsewhere", isStandalone: false }]],
  [
    "a standalone start",
    [exception, frame("ZooKeeperServerMain.main"), `Caused by: ${exception}`, frame("Worker.run")],
    [{ from: "start", isStandalone: true, evidence: { line: 3 } }],
  ],
  [
    "two containers",
    [`zoo1 | ${exception}`, `kafka | ${exception}`],
    [{ isInServerContainer: true, evidence: { line: 1 } }],
  ],
  ["a line of systemd above", ["10:00:00 a systemd[1]: Started", exception], [{ from: "untold" }]],
  ["a log line above", [logLine, exception, exception, frame("Worker.run"), exception], []],
  ["a bare message above", [" Unable to load database on disk", exception], []],
])("an exception without a log message is traced to its origin: %s", (_, lines, traces) => {
  expect(readStackTraces(paste(...lines))).toMatchObject(traces);
});

test("a path error belongs to the nearest script within four lines", () => {
  const error = " The system cannot find the path specified.";
  expect(readFailedStartCommands(paste(">zkCli.cmd", ">zkServer.cmd", error))).toMatchObject([
    { call: "zkServer.cmd start" },
  ]);
  expect(readFailedStartCommands(paste(">zkServer.cmd", "", "", "", "", error))).toEqual([]);
});

test("the log of a supervisor gives its events, times and server lists", () => {
  const text = paste(
    "2026-11-22 10:00:01 Attempting to stop instance",
    "other",
    "will change the server list: 1:a,2:b",
    "error : 'zk' process is not running",
  );
  expect(readSupervisorLogs(text)).toMatchObject([
    { by: "Exhibitor", event: "stops", evidence: { at: "10:00:01", ms: Date.UTC(2026, 10, 22, 10, 0, 1) } },
    { event: "list", list: "1:a,2:b", evidence: { at: null, ms: null } },
    { by: "Monit", event: "down" },
  ]);
});

test("Type=forking helps only systemd, and a file limit is quoted only if it is set", () => {
  const units = ["Type=forking", "ExecStart=zkServer.sh start", "command=zkServer.sh start"];
  expect(readServiceUnits(paste(...units))).toMatchObject([
    { exitsImmediately: false, openFilesLimit: undefined },
    { exitsImmediately: true },
  ]);
  expect(readServiceUnits(paste("LimitNOFILE=9", ...units))[0]?.openFilesLimit?.line).toBe(1);
});
