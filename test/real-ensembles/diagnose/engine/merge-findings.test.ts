import { expect, test } from "vitest";
import { type Kind, ofKind } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { myidFiles, srvr, threeServers } from "../support/case-inputs.ts";
import { serverLines } from "../support/compose-builder.ts";
import { disks, standalone } from "../support/data-inputs.ts";
import type { LogEntry } from "../support/log-builder.ts";
import { joins, logOf } from "../support/long-logs.ts";
import { aborts, cannotLoad, ensembleOf, logsOf } from "../support/small-ensembles.ts";
import { diagnoseFiles, type Files } from "../support/test-rule.ts";

const rejectsConfig = (reason: string): LogEntry[] => [
  [0, "Invalid config, exiting abnormally", `Caused by: java.lang.IllegalArgumentException: ${reason}`],
];
const badId = rejectsConfig("serverid one is not a number");
const lacking = (key: string) => threeServers.replace(new RegExp(`${key}=.*\n`), "");
const noLimit = logsOf({ 1: rejectsConfig("initLimit is not set") });

sampleEach<[string, Kind, Files, string[]]>([
  [
    "a log and a file show one fault",
    "myid-not-number",
    { ...myidFiles("one"), ...logsOf({ 1: badId }) },
    ["zk1/myid zk1.log"],
  ],
  [
    "a log and a file show different faults",
    "myid-not-number",
    { ...myidFiles("two"), ...logsOf({ 1: badId }) },
    ["zk1.log", "zk1/myid"],
  ],
  [
    "the fault in the log is over",
    "myid-not-number",
    { ...myidFiles("one"), ...logsOf({ 1: [...badId, ...joins(100)] }) },
    ["zk1.log", "zk1/myid"],
  ],
  [
    "a log and a status show one server",
    "stand-alone",
    { ...ensembleOf({ 1: [standalone] }), "a.txt": srvr("zk1", "standalone"), "b.txt": srvr("zk3", "leader") },
    ["zk1.log a.txt"],
  ],
  [
    "a log and a status show different servers",
    "stand-alone",
    { ...ensembleOf({ 1: [standalone] }), "a.txt": srvr("zk2", "standalone"), "b.txt": srvr("zk3", "leader") },
    ["a.txt", "zk1.log"],
  ],
  [
    "two servers fail differently",
    "aborted",
    logsOf({ 1: aborts(0, "java.lang.IllegalStateException: a"), 2: aborts(0, "java.lang.IllegalStateException: b") }),
    ["zk1.log", "zk2.log"],
  ],
  [
    "five servers fail alike",
    "invalid-config",
    logsOf(Object.fromEntries([1, 2, 3, 4, 5].map((sid) => [sid, rejectsConfig("/conf/zoo.cfg file is missing")]))),
    ["zk1.log zk2.log zk3.log zk4.log"],
  ],
  [
    "a start complains of the only mistake",
    "setting-missing",
    { "zoo.cfg": lacking("initLimit"), ...noLimit },
    ["zoo.cfg zk1.log"],
  ],
  [
    "a start may complain of either mistake",
    "setting-missing",
    { "zoo.cfg": `${lacking("initLimit")}server.x=zk4:2888:3888\n`, ...noLimit },
    ["zoo.cfg"],
  ],
])("each finding quotes its own files if %s", async (_, kind, files, quoted) => {
  const { findings } = await diagnoseFiles(files);
  const filesByFinding = ofKind(kind, findings).map(({ evidence }) => evidence.map(({ file }) => file).join(" "));
  expect(filesByFinding.sort()).toEqual(quoted);
});

test("damage in one server's log and on another server's disk stays two findings", async () => {
  const { findings } = await diagnoseFiles({ ...logsOf({ 1: cannotLoad(0) }), ...disks([5], [5, "checksum"], [5]) });
  expect(ofKind("database", findings).map(({ sids }) => sids)).toEqual([[2], [1]]);
});

test("one finding names the settings that different files lack", async () => {
  const { findings } = await diagnoseFiles({ "a/zoo.cfg": lacking("initLimit"), "b/zoo.cfg": lacking("syncLimit") });
  expect(findings).toMatchObject([{ kind: "setting-missing", keys: ["initLimit", "syncLimit"], count: 2 }]);
});

test("a failure that two servers share has the count and time of the first", async () => {
  const exception = "java.lang.IllegalStateException: it broke";
  const { findings } = await diagnoseFiles(logsOf({ 1: aborts(0, exception), 2: aborts(5, exception) }));
  expect(findings).toMatchObject([{ kind: "aborted", sids: [1, 2], count: 1, last: { file: "zk1.log" } }]);
});

test("a failure that two servers log in one file quotes the line of each", async () => {
  const lines = [1, 2].map((sid) => logOf(sid, ...aborts(sid, "java.lang.IllegalStateException: it broke")));
  const { findings } = await diagnoseFiles({ "all.log": lines.join("") });
  expect(findings).toMatchObject([{ evidence: [{ line: 1 }, { line: 4 }] }]);
});

test("a line that several containers share is quoted once", async () => {
  const services = [1, 2, 3].map(
    (id) =>
      `  zk${id}: { image: "zookeeper:3.9", environment: { ZOO_MY_ID: ${id}, ZOO_SYNC_LIMIT: 0, ZOO_SERVERS: "${serverLines()}" } }`,
  );
  const text = `services:\n  {${services.join(",")} }\n`;
  const { findings } = await diagnoseFiles({ "compose.yaml": text });
  expect(findings).toMatchObject([{ sids: [1, 2, 3], evidence: [{ line: 2 }] }]);
});
