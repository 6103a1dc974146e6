import { describe, expect, test } from "vitest";
import type { ScenarioFlags } from "../../src/core/scenario/flags/apply-flags.ts";
import { findDiskInputs } from "../../src/real-ensembles/files/find-disks.ts";
import { formatDisksCommand, meansDisks, openDisks } from "../../src/wiring/open-disks.ts";
import { z } from "../core/trace/zab-events.ts";
import { tarOf } from "../real-ensembles/archives/build-archive.ts";
import { cfg } from "../real-ensembles/diagnose/support/log-builder.ts";
import {
  dataDir,
  dataUpTo,
  firstSnapshot,
  inFolder,
  serverLog,
  transactions,
  zooCfg,
} from "../real-ensembles/inputs.ts";
import { createContext, type Files, refusalOf, type Setup } from "../support/machine.ts";
import { sampleEach, slowTest } from "../support/tiers.ts";

const twoDisks = { ...dataDir(1, dataUpTo(3)), ...dataDir(2) };
const splitDisk = {
  ...dataDir(1, firstSnapshot, "zk1/data"),
  ...inFolder("zk1/txn/version-2", transactions("1:1-1:4")),
};

async function open(names: string, files: Files, { flags = {}, ...setup }: Setup & { flags?: ScenarioFlags } = {}) {
  const context = createContext(files, setup);
  const opened = await openDisks(await findDiskInputs(names.split(" "), context), flags, {}, context);
  return { ...opened, ...opened.disks };
}

sampleEach<[string, Files, Setup]>([
  ["zk2/ zk1", { ...twoDisks, "zk1/pid": "7", "zk1/version-2/log.100000009/": "" }, {}],
  ["zk1/version-2 zk2/version-2", twoDisks, {}],
  ["zk1 zk2", { ...twoDisks, myid: "7" }, {}],
  ["all.tar", { "all.tar": tarOf(twoDisks) }, {}],
  ["-", {}, { stdin: tarOf(twoDisks) }],
  [".", { ...twoDisks, "lost+found/": "" }, { forbidden: ["lost+found"] }],
  [".", { ...twoDisks, "logs/snapshot.1.log": serverLog(1) }, {}],
  [
    "all",
    inFolder("all", { ...dataDir(1, dataUpTo(3)), "zk2/myid": "2", ...inFolder("zk2/ssd", dataUpTo(2)) }),
    { links: { "all/zk2/version-2": "all/zk2/ssd" } },
  ],
])("the arguments %s give each server its own data (%#)", async (names, files, setup) => {
  expect((await open(names, files, setup)).disks).toMatchObject([
    { sid: 1, isSidFromName: false, startup: { zxid: z("1:3") } },
    { sid: 2, isSidFromName: false, startup: { zxid: z("1:2") } },
  ]);
});

test.each<[string, number, Files]>([
  ["zk1", 7, dataDir(7, dataUpTo(2), "zk1")],
  ["zk4/version-2", 4, inFolder("zk4/version-2", dataUpTo(2))],
  [".", 5, { ...dataUpTo(2), "../myid": "5" }],
  [".", 6, { ...dataUpTo(2), myid: "6", "../myid": "5" }],
])("the folder %s is that of S%i", async (name, sid, files) => {
  expect((await open(name, files)).disks).toMatchObject([{ sid }]);
});

sampleEach(["zk2/txn", "zk2/txn/version-2"])("%s counts as a dataLogDir although it is empty", async (name) => {
  const files = { ...splitDisk, ...dataDir(2, firstSnapshot, "zk2/data"), "zk2/txn/version-2/": "", ...dataDir(3) };
  const { disks } = await open(`zk1 zk2/data ${name} zk3`, files);
  expect(disks.map(({ paths }) => paths)).toEqual([
    ["zk1/data", "zk1/txn/version-2"],
    ["zk2/data", "zk2/txn/version-2"],
    ["zk3"],
  ]);
});

sampleEach<[string, RegExp, Files, string[]]>([
  ["zk1 zk9", /^zk9: no such file.*$/, {}, []],
  ["zk1 notes1", /^notes1: this path has no ZooKeeper data/, { "notes1/a.md": "" }, []],
  ["zk1 *.log", /^\*.log: this path has no ZooKeeper data/, {}, []],
  ["zk1/version-2/snapshot.0", /snapshot.0: this path has no ZooKeeper data/, {}, []],
  ["east", /^east: this data directory has no server id/, inFolder("east/version-2", dataUpTo(2)), []],
  ["zk1 zk2 txn", /^txn\/version-2: .* only transaction logs/, inFolder("txn/version-2", transactions("1:1")), []],
  ["zk1 zk3.tar", /^zk3.tar: .* truncated/, { "zk3.tar": tarOf(dataDir(3)).subarray(0, 2100) }, []],
  ["zk1 zk3.tgz.aa", /^zk3.tgz.aa: .* split archive/, { "zk3.tgz.aa": "part" }, []],
  [".", /^.\/zk2: .* cannot be listed.*$/, {}, ["zk2"]],
  [".", /^.\/data: .* cannot be listed.*$/, { "data/": "" }, ["data"]],
  ["zk1", /^zk1\/version-2: .* cannot be listed.*$/, {}, ["zk1/version-2"]],
  ["zk1", /snapshot.0: permission denied$/, {}, ["zk1/version-2/snapshot.0"]],
])("the arguments %s are refused with %s", async (names, error, files, forbidden) => {
  expect(await refusalOf(() => open(names, { ...twoDisks, ...files }, { forbidden }))).toMatch(error);
});

describe("the members", () => {
  const differing = { "zk1/zoo.cfg": zooCfg, "zk2/zoo.cfg": zooCfg, "zk3/zoo.cfg": cfg([1, 2, 3, 4]) };

  test.each<[string, Files, ScenarioFlags, number, unknown]>([
    ["the directories", { "zoo_sample.cfg": zooCfg }, {}, 2, "assumed"],
    ["equal configurations", { "zk1/zoo.cfg": zooCfg, "zk2/zoo.cfg": zooCfg }, {}, 3, { file: "./zk1/zoo.cfg" }],
    [
      "the configuration with a list",
      { "zk1/zoo.cfg": cfg([]), "zk2/zoo.cfg": zooCfg },
      {},
      3,
      { file: "./zk2/zoo.cfg" },
    ],
    ["--servers", differing, { servers: "5" }, 5, "given"],
  ])("come from %s", async (_, configs, flags, count, members) => {
    const opened = await open(".", { ...twoDisks, ...configs }, { flags });
    expect(opened.cluster.servers).toHaveLength(count);
    expect(opened).toMatchObject({ members, isAsFound: true });
  });

  test("are not guessed if one configuration differs", async () => {
    expect(await refusalOf(() => open(".", { ...twoDisks, ...differing }))).toContain("lists other members");
  });

  test("can be named by their hosts", async () => {
    const files = { ...twoDisks, "zoo.cfg": zooCfg.replace("zk2", "west") };
    const { cluster } = await open(".", files, { flags: { steps: [{ flag: "start", text: "west" }] } });
    expect(cluster.steps).toMatchObject([{ action: { kind: "start", sids: [2] } }]);
  });
});

sampleEach<[string, Files, boolean, boolean]>([
  ["data and notes", { ...twoDisks, "notes.md": "" }, true, true],
  ["data and a log", { ...twoDisks, "zk3/myid": "3", "notes.md": "", "zk1.log": "" }, false, true],
  ["data and a log that is named like a snapshot", { ...twoDisks, "logs/snapshot.1.log": "" }, false, true],
  ["a snapshot that is named like a log", dataDir(1, { "snapshot.1.log": "" }), true, true],
  ["a myid and a configuration", { myid: "1", "zoo.cfg": zooCfg }, true, true],
  ["a myid and notes", { myid: "1", "notes.md": "" }, false, false],
  ["an empty server, data and notes", { ...twoDisks, "zk3/myid": "3", "notes.md": "" }, true, true],
  ["transaction logs and notes", { "version-2/log.1": "", "notes.md": "" }, true, true],
  ["a configuration", { "zoo.cfg": zooCfg }, false, false],
])("a folder with %s is read as disks or as logs", async (_, files, isDisks, isDisksWithFlag) => {
  const inputs = await findDiskInputs(["."], createContext(files));
  expect([meansDisks(inputs, {}), meansDisks(inputs, { down: "1" })]).toEqual([isDisks, isDisksWithFlag]);
});

slowTest("a command for the disks names each server's folders, and needs data that can be read again", async () => {
  const files = { ...splitDisk, "zk1/zk.log": "", "zk2/myid": "2", "zk2/zoo.cfg": zooCfg };
  const stdin = tarOf(dataDir(3));
  const suggest = async (...names: string[]) =>
    formatDisksCommand(await findDiskInputs(names, createContext(files, { stdin })));
  expect(await suggest("zk1", "zk2")).toBe(
    "zk-elect explain zk1/data/version-2 zk1/txn/version-2 zk2/myid zk2/zoo.cfg",
  );
  expect(await suggest("zk2")).toBeUndefined();
  expect(await suggest("zk1", "-")).toBeUndefined();
  expect((await open("zk1 zk2", twoDisks, { flags: { down: "2" } })).arguments).toEqual(["zk1", "zk2", "--down", "2"]);
  expect((await open("zk1 -", twoDisks, { stdin })).arguments).toBeUndefined();
});

describe("the start of S1", () => {
  const config = (...lines: string[]) => cfg([1, 2, 3], ...lines);
  const own = (...lines: string[]) => ({ "zk1/zoo.cfg": config(...lines) });
  const onlyLog = dataDir(1, transactions("1:1-1:4"));
  const onlySnapshot = dataDir(1, firstSnapshot);
  const votes = { kind: "votes", remarks: [] };
  const mayLackLogs = { kind: "votes", remarks: [{ kind: "no-logs" }] };

  sampleEach<[string, Files, object]>([
    ["fails without a snapshot", { ...onlyLog, ...own("snapshot.trust.empty=false") }, { reason: "no-snapshot" }],
    [
      "needs no snapshot with snapshot.trust.empty",
      { ...onlyLog, ...own("snapshot.trust.empty=TRUE "), "zk1/zoo.cfg.dynamic": config() },
      votes,
    ],
    [
      "gives no vote without data and db.autocreate",
      { "zk1/myid": "1", ...own("db.autocreate=false") },
      { kind: "abstains" },
    ],
    [
      "gives a vote with an initialize file",
      { "zk1/myid": "1", "zk1/initialize": "", ...own("db.autocreate=false") },
      votes,
    ],
    ["reads the dataLogDir", splitDisk, { zxid: z("1:4") }],
    ["reads no dataLogDir that zoo.cfg does not set", { ...splitDisk, ...own() }, { zxid: 0n, ...mayLackLogs }],
    ["fails with logs outside the dataLogDir", { ...dataDir(1), ...own("dataLogDir=/txn") }, { reason: "mixed-up" }],
    ["allows the dataDir as dataLogDir", { ...dataDir(1), ...own("dataLogDir=/data/") }, votes],
    ["ignores the dataLogDir of S2", { ...dataDir(1), "zk2/zoo.cfg": config("dataLogDir=/txn") }, votes],
    [
      "ignores configurations that disagree",
      { ...dataDir(1), "zk1/a.cfg": config("dataLogDir=/txn"), ...own() },
      votes,
    ],
    ["may lack logs if no zoo.cfg rules out a dataLogDir", onlySnapshot, mayLackLogs],
    [
      "may lack logs if the configuration names no folder",
      { ...onlySnapshot, "zk1/zoo.cfg": zooCfg.replace("dataDir=/data", "") },
      mayLackLogs,
    ],
    ["lacks no logs if zoo.cfg has no dataLogDir", { ...onlySnapshot, ...own() }, votes],
  ])("%s", async (_, files, startup) => {
    expect((await open("zk1 zk2", { ...files, ...dataDir(2) })).disks[0]?.startup).toMatchObject(startup);
  });
});

test("a server with a dataLogDir looks for the initialize file there", async () => {
  const files = {
    "data/myid": "1",
    "txn/version-2/": "",
    "zoo.cfg": cfg([1, 2, 3], "db.autocreate=false"),
    ...dataDir(2),
  };
  const startWith = async (file: string) =>
    (await open("data txn zoo.cfg zk2", { ...files, [file]: "" })).disks[0]?.startup.kind;
  expect([await startWith("txn/initialize"), await startWith("data/initialize")]).toEqual(["votes", "abstains"]);
});
