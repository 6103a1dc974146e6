/** Inputs that show one server several times. */

import { describe, expect, test } from "vitest";
import { diagnose } from "../../../../src/index.ts";
import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { readRecording, standalone } from "../../../suites/incidents/same-answer/inputs.ts";
import { sampleEach, slowTest } from "../../../support/tiers.ts";
import { follows, leads, starts } from "../support/ensemble-logs.ts";
import { cfg, type LogEntry, logOf } from "../support/log-builder.ts";

type Files = Record<string, string>;

const diagnoseFiles = async (files: Files): Promise<Diagnosis> => JSON.parse(await diagnose(files, { format: "json" }));
const errorsOf = async (files: Files) =>
  (await diagnoseFiles(files)).findings.flatMap(({ kind, severity }) => (severity === "error" ? kind : []));

slowTest("an older copy of the logs hides no outage, and invents none", async () => {
  const { logs } = readRecording("fixtures/incidents/35-term-leader");
  const collect = (folder: string, share: number) =>
    Object.fromEntries(
      logs.map(({ name, entries }) => [`${folder}/${name}`, entries.slice(0, entries.length * share).join("")]),
    );
  const { incidents } = await diagnoseFiles(collect("later", 1));
  expect(incidents).toMatchObject([{ kind: "outage" }, { kind: "absence" }]);
  expect((await diagnoseFiles({ ...collect("earlier", 0.4), ...collect("later", 1) })).incidents).toEqual(incidents);
});

test("the rotated logs and the console output of a standalone server are no ensemble", async () => {
  const entries = standalone.logs[0]?.entries ?? [];
  const files = {
    "logs/server.log.2026-11-11-09": entries.slice(0, 5).join(""),
    "logs/server.log": entries.slice(5).join(""),
    "logs/zookeeper.out": entries.slice(10).join(""),
  };
  expect(await errorsOf(files)).toEqual([]);
});

describe("a myid file", () => {
  const list = [1, 2, 3].map((id) => `server.${id}=zoo${id}:2888:3888;2181`).join(" ");
  const service = (id: number) =>
    `  zoo${id}:\n    image: zookeeper:3.9\n    environment:\n      ZOO_MY_ID: ${id}\n      ZOO_SERVERS: ${list}\n`;
  const compose = { "docker-compose.yml": `services:\n${[1, 2, 3].map(service).join("")}` };

  sampleEach(["zoo#/data", "volumes/#"])("in %s is that of its container", async (folder) => {
    const myids = ["1", "2", "3"].map((id) => [`${folder.replace("#", id)}/myid`, `${id}\n`]);
    expect(await errorsOf({ ...compose, ...Object.fromEntries(myids) })).toEqual([]);
  });

  test("with the id of another container is a duplicate", async () => {
    expect(await errorsOf({ ...compose, "zoo2/data/myid": "1\n" })).toContain("duplicate-sid");
  });

  slowTest("is no duplicate of its copy in an earlier collection", async () => {
    const log = logOf(1, starts(0, 1), ...follows(1, 1, 3));
    const collect = (folder: string) => ({ [`${folder}/logs/zk.log`]: log, [`${folder}/data/myid`]: "1\n" });
    const both = { ...collect("monday/zk1"), ...collect("tuesday/zk1") };
    expect(await errorsOf(both)).toEqual([]);
    expect(await errorsOf({ ...both, "tuesday/zk2/data/myid": "1\n" })).toEqual(["duplicate-sid"]);
  });
});

describe("configurations with different members", () => {
  const logs = {
    "zk1.log": logOf(1, starts(0, 1), ...follows(1, 1, 2)),
    "zk2.log": logOf(2, starts(0, 2), ...leads(1, 2)),
  };
  const [three, four] = [cfg([1, 2, 3]), cfg([1, 2, 4])];

  test("give the same members in any order", async () => {
    const one = await diagnoseFiles({ ...logs, "a/zoo.cfg": three, "b/zoo.cfg": four });
    const other = await diagnoseFiles({ ...logs, "b/zoo.cfg": four, "a/zoo.cfg": three });
    expect(other.service).toEqual(one.service);
  });

  test("are decided by the list that most of them have", async () => {
    const { service } = await diagnoseFiles({ ...logs, "a/zoo.cfg": three, "b/zoo.cfg": four, "c/zoo.cfg": four });
    expect(service).toMatchObject({ unlogged: expect.arrayContaining([4]) });
  });

  test("do not call an id unlisted that the server's own file lists", async () => {
    const { findings } = await diagnoseFiles({
      "a/zoo.cfg": three,
      "a/myid": "3\n",
      "b/zoo.cfg": four,
      "b/myid": "4\n",
    });
    expect(findings.map(({ kind }) => kind)).not.toContain("not-in-list");
  });
});

slowTest("a transaction that is applied twice is no digest mismatch, even if the log is rotated after it", async () => {
  const entries = readRecording("fixtures/incidents/3170-power-cut").logs[0]?.entries ?? [];
  const cut = entries.findIndex((entry) => /digest/i.test(entry) && / - (WARN|ERROR)/.test(entry));
  expect(cut).toBeGreaterThan(0);
  const files = { "zk1.log.1": entries.slice(0, cut).join(""), "zk1.log": entries.slice(cut).join("") };
  expect(await errorsOf(files)).not.toContain("digest");
});

test("the newest file ends a log, even if it has no known message", async () => {
  const files = {
    "zk1.log.1": logOf(1, starts(0, 1), ...follows(1, 1, 3)),
    "zk1.log": logOf(1, [3600, "Nobody foresaw this", "java.io.IOException: bad table"]).replace("WARN ", "ERROR"),
  };
  const summarize = ({ service, findings }: Diagnosis) => [service, findings.map(({ kind, last }) => [kind, last?.at])];
  const rotated = await diagnoseFiles(files);
  expect(rotated.findings).toMatchObject([{ kind: "unknown-error" }]);
  expect(summarize(rotated)).toEqual(summarize(await diagnoseFiles({ "zk1.log": Object.values(files).join("") })));
});

test("a finding of a server without an id is explained by one in another of its rotations", async () => {
  const withoutId = (...entries: LogEntry[]) => logOf(1, ...entries).replaceAll("myid:1", "myid:");
  const older = withoutId([0, "First digest mismatch on txn: 1,2,4294967301,4,1"]);
  const newer = withoutId([9, "Unable to load database on disk", "java.io.IOException: CRC check failed"]);
  const causesOf = async (files: Files) =>
    (await diagnoseFiles(files)).findings.flatMap((one) => ("explained" in one ? [] : one.kind));
  expect(await causesOf({ "server.log.1": older, "server.log": newer })).toEqual(["database"]);
  expect(await causesOf({ "a/server.log": older, "b/server.log": newer })).toContain("digest");
});

test("two containers that log one line in the same millisecond are two servers", async () => {
  const line = logOf(1, [0, "Either no config or no quorum defined in config, running in standalone mode"]);
  const output = ["alder", "birch"].map((name) => `${name}  | ${line.replace("myid:1", "myid:")}`).join("");
  expect(await errorsOf({ "compose.log": output })).toEqual(["stand-alone"]);
});
