import { describe, expect, test } from "vitest";
import { tallyElections } from "../../../src/real-ensembles/replay/elections.ts";
import { mountLogArchives, openLogFiles } from "../../../src/wiring/logs/open-log-files.ts";
import { tarOf } from "../../real-ensembles/archives/build-archive.ts";
import { cfg, logOf } from "../../real-ensembles/diagnose/support/log-builder.ts";
import { inFolder, serverLog, sharedLog, threeLogs, zooCfg } from "../../real-ensembles/inputs.ts";
import { createContext, type Files, refusalOf, type Setup } from "../../support/machine.ts";
import { sampleEach } from "../../support/tiers.ts";

async function open(args: string, files: Files, { config, ...setup }: Setup & { config?: string } = {}) {
  const context = createContext(files, setup);
  const io = await mountLogArchives(args.split(" "), config, context);
  const options = { command: "trace", ...(config && { config }) } as const;
  const opened = await openLogFiles(args.split(" "), options, { ...context, io }, context.listener);
  return { ...opened, ...opened.logs.known, notes: context.notes };
}

const log = { "zk1.log": serverLog(1) };
const four = cfg([4, 3, 2, 1]);
const used = (file: string) => ({ kind: "config-used", file });
const inferred = { kind: "members-inferred", sids: [1, 2, 3] };

describe("the members", () => {
  sampleEach<[string, string, Files, number, object[]]>([
    ["the logs", ".", { "zoo_sample.cfg": four, "web.cfg": "port=80" }, 3, [inferred]],
    ["the folder's configuration with a list", ".", { "a.cfg": cfg([]), "zoo.cfg": four }, 4, [used("./zoo.cfg")]],
    ["equal lists in any order", ".", { "a.cfg": cfg([1, 2, 3, 4]), "b.cfg": four }, 4, [used("./a.cfg")]],
    ["a named file, before the folder's", ". b.cfg", { "a.cfg": zooCfg, "b.cfg": four }, 4, [used("b.cfg")]],
    [
      "the logs if one list differs",
      ".",
      { "a/zoo.cfg": four, "b/zoo.cfg": four, "c/zoo.cfg": zooCfg },
      3,
      [{ kind: "configs-differ", folder: "." }, inferred],
    ],
  ])("come from %s", async (_, args, files, count, notes) => {
    const opened = await open(args, { ...log, ...files });
    expect(opened.members).toHaveLength(count);
    expect(opened).toMatchObject({ notes, files: ["./zk1.log"], hasUnreadableFiles: false });
  });

  test("come from an archive on standard input", async () => {
    expect((await open("-", {}, { stdin: tarOf({ ...log, "zoo.cfg": four }) })).notes).toEqual([used("-/zoo.cfg")]);
  });

  test("come from --config before all others, with their weights and groups", async () => {
    const archive = tarOf({ "zoo.cfg": cfg([1, 2, 3], "group.1=1:2", "group.2=3", "weight.2=5") });
    const { members } = await open(
      "zk1.log zoo.cfg",
      { ...log, "zoo.cfg": four, "a.tar": archive },
      { config: "a.tar/zoo.cfg" },
    );
    expect(members).toMatchObject([{ group: 1 }, { group: 1, weight: 5 }, { group: 2 }]);
  });

  test("are not disputed by an outdated dynamic configuration", async () => {
    const { notes, members } = await open(".", {
      ...log,
      "zoo.cfg.dynamic.100000000": cfg([1, 2]),
      "zoo.cfg.dynamic.200000000": zooCfg,
    });
    expect(members).toHaveLength(3);
    expect(notes).not.toContainEqual(expect.objectContaining({ kind: expect.stringContaining("config") }));
  });

  test("are known for each server that has only one list", async () => {
    const configs = {
      "zk1/zoo.cfg": zooCfg,
      "zk2/zoo.cfg": four,
      "zk3/a.cfg": zooCfg,
      "zk3/b.cfg": four,
      "zoo.cfg": four,
    };
    const { ownLists = [] } = await open(".", { ...log, ...configs });
    expect([...ownLists].map(([sid, list]) => `S${sid} lists ${list.length}`)).toEqual(["S1 lists 3", "S2 lists 4"]);
  });
});

test("each unusable file is mentioned once, and the other logs are still read", async () => {
  const files = { ...log, "zk2.log": serverLog(2), "gc.log": "GC\n", "web.log": "GET\n" };
  const opened = await open("missing.cfg zk2.log gc.log web.log zk1.log", files, { forbidden: ["zk2.log"] });
  expect(opened.hasUnreadableFiles).toBe(true);
  expect(opened.notes).toEqual([
    "missing.cfg: no such file or directory",
    "zk2.log: permission denied",
    { kind: "nothing", file: "gc.log", args: ["web.log"] },
    inferred,
  ]);
});

test.each([
  ["missing", /^missing: no such file or directory$/],
  ["zoo.cfg", /^zoo.cfg: this input is not a ZooKeeper server log.*$/],
  ["gc.log zk1.log", /^gc.log: this input is not a ZooKeeper server log.*$/],
])("%s is refused with %s", async (args, error) => {
  const files = { ...log, "zoo.cfg": zooCfg, "gc.log": "GC\n" };
  expect(await refusalOf(() => open(args, files, { forbidden: ["zk1.log"] }))).toMatch(error);
});

test("the lines of an unknown server are skipped with a warning", async () => {
  const unnamed = logOf(9, [50, "LOOKING"], [51, "FOLLOWING"]).replaceAll("myid:9", "myid:");
  const { logs, notes } = await open("zk1.log other.log", { ...log, "other.log": unnamed });
  expect((await tallyElections(logs, null)).elections).toHaveLength(1);
  expect(notes).toMatchObject([{ kind: "no-server", file: "other.log" }, inferred]);
});

test("a clock is compared with that of the lowest sid", async () => {
  const { notes } = await open(".", { ...threeLogs(), "zk2.log": serverLog(2, 3600) });
  expect(notes).toContainEqual({ kind: "clock-skew", sid: 2, ms: 3_600_000, reference: 1 });
});

test("the election's timeouts come from the log", async () => {
  const setting = (name: string) => logOf(1, [0, `zookeeper.fastleader.${name} ms`]);
  const text = setting("minNotificationInterval = 50") + setting("maxNotificationInterval = 900") + serverLog(1);
  const { logs } = await open("zk1.log", { "zk1.log": text });
  expect(logs.electionTimeouts).toEqual({
    minNotificationInterval: 50,
    maxNotificationInterval: 900,
    finalizeWait: 200,
  });
});

test("two ensembles are refused, with a command for each", async () => {
  const files = {
    ...inFolder("prod", threeLogs()),
    ...inFolder("test", { ...threeLogs(0.1), "zk1.log.1": "", "gc.log": "GC\n" }),
  };
  expect(await refusalOf(() => open("prod test", files))).toMatch(
    /2 ensembles.*: zk-elect trace prod\/?, or zk-elect trace test\/?$/,
  );
});

test("a trace lacks roles if servers share a file, but not after another warning", async () => {
  expect((await open(".", { "server.log": sharedLog })).lacksRoles?.()).toBe(true);
  expect((await open(".", { ...log, "gc.log": "GC\n" })).lacksRoles?.()).toBe(false);
});
