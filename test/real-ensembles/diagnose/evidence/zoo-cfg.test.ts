import { expect, test } from "vitest";
import { readMyidFile } from "../../../../src/real-ensembles/diagnose/evidence/data-dir.ts";
import { listDataFolders } from "../../../../src/real-ensembles/diagnose/evidence/data-folders.ts";
import { restoreLineEndings } from "../../../../src/real-ensembles/diagnose/evidence/line-endings.ts";
import {
  findConfigOwner,
  findOwnServerLine,
  looksLikeConfig,
  membersOf,
  myidBelongsToConfig,
  parseConfig,
  readConfigFile,
  SourceText,
  selectActiveConfigs,
} from "../../../../src/real-ensembles/diagnose/evidence/zoo-cfg.ts";

const server = (id: number, host = `zk${id}`) => `server.${id}=${host}:2888:3888`;
const configOf = (file: string, ...lines: string[]) => readConfigFile(file, lines.join("\n"));
const shownOn = (host: string, path: string, isPod = false) => ({
  ...configOf("paste.txt", server(1), server(2)),
  shown: { host, path, isPod, from: 0 },
});

test.each([
  ["# a\n# b\ndataDir=/d\nx=1\ntext", true],
  ["dataDir=/d\ntext", false],
  ["dataDir=/d\n10:00:00 started", false],
  ["x=1", false],
])("a configuration has mostly settings, and a common one: %j", (text, expected) => {
  expect(looksLikeConfig(text)).toBe(expected);
});

test("the last line of a key wins, and repeated or invalid server lines are reported", () => {
  const config = configOf(
    "zoo.cfg",
    "tickTime=1",
    "tickTime=2",
    server(1, "a"),
    server(1, "b"),
    server(1, "c"),
    "server.2=",
    server(2),
    "server.x=a:1:2",
    "server.3=a",
  );
  expect(config.lines.filter(({ key }) => key === "tickTime")).toMatchObject([{ value: "2" }]);
  expect(config.servers.get(1)?.endpoints).toMatchObject([{ host: "c" }]);
  expect(config.duplicateIds.map(({ evidence }) => evidence.map(({ line }) => line))).toEqual([
    [3, 4, 5],
    [6, 7],
  ]);
  expect(config.badLines.map(({ key }) => key)).toEqual(["server.x", "server.3"]);
  expect(configOf("zoo.cfg").firstSetting.text).toBe("");
});

test("weights apply only to voters, and only with groups", () => {
  const lines = [server(0), server(1), `${server(2)}:observer`, "weight.1=3"];
  const [first, second, observer] = [
    { sid: 0, role: "participant" },
    { sid: 1, role: "participant" },
    { sid: 2, role: "observer" },
  ];
  expect(membersOf(configOf("zoo.cfg", ...lines))).toEqual([first, second, observer]);
  expect(membersOf(configOf("zoo.cfg", ...lines, "group.7=1:2:3:"))).toStrictEqual([
    { ...first, weight: 1 },
    { ...second, weight: 3, group: 7 },
    observer,
  ]);
});

test.each([
  ["zoo.cfg", "dataDir=/d\r\n", 1],
  ["zoo.cfg", "# a^M$\ndataDir=/d^M$\n", 2],
  ["zoo.cfg", "dataDir=/d\n", undefined],
  ["zoo.cfg", "dataDir=C:/d\r\n", undefined],
  ["zookeeper.properties", "dataDir=/d\r\n", undefined],
])("Windows line ends matter only to zkServer.sh: %s with %j", (file, text, line) => {
  expect(readConfigFile(file, text).crlfLine?.line).toBe(line);
});

test("a final $ is removed only if each of several lines has one", () => {
  expect(["a$\nb$\n", "a$\nb", "a$"].map(restoreLineEndings)).toEqual(["a\nb\n", "a$\nb", "a$"]);
});

test.each([
  ["  ZOO_TICK_TIME: 5", "tickTime", "ZOO_TICK_TIME: 5"],
  ["ZOO_TICK_TIME: $TICK", "tickTime", "tickTime=5"],
  ["ZOO_CFG_EXTRA: tickTime=5", "tickTime", "tickTime=5"],
  ["value: 5", "tickTime", "tickTime=5"],
  ["ZOO_WEIGHTS: 5", "weight.1", "weight.1=5"],
])("a container's line is quoted only if it is the variable of one setting: %j", (text, key, quoted) => {
  const { lines } = parseConfig("zk", new SourceText({ file: "a.yml", text }), [
    { key, value: "5", line: 1, column: 1 },
  ]);
  expect(lines[0]?.evidence.text).toBe(quoted);
});

test("the lines of an override file follow those of the main file", () => {
  const source = new SourceText({ file: "main", text: "a\nb" }, { file: "override", text: "c" });
  expect([source.quote(2), source.quote(3)]).toMatchObject([
    { file: "main", line: 2, text: "b" },
    { file: "override", line: 1, text: "c" },
  ]);
});

test("only the newest dynamic file of each host is active", () => {
  const active = [
    configOf("zoo.cfg"),
    configOf("zoo.cfg.dynamic", "version=a"),
    shownOn("a", "zoo.cfg.dynamic.2"),
    shownOn("b", "zoo.cfg.dynamic.f"),
  ];
  const outdated = [configOf("zoo.cfg.dynamic.9"), shownOn("a", "zoo.cfg.dynamic.1")];
  expect(selectActiveConfigs([...active, ...outdated])).toEqual(active);
  const main = configOf("zoo.cfg", "dynamicConfigFile=zoo.cfg.dynamic.2");
  expect(selectActiveConfigs([main, configOf("zoo.cfg.dynamic.1")])).toEqual([main]);
});

test.each([
  ["a/myid", "a/zoo.cfg", "b/zoo.cfg", true],
  ["a\\data\\myid", "a/zoo.cfg", "b/zoo.cfg", true],
  ["ab/myid", "a/zoo.cfg", "b/zoo.cfg", false],
  ["data/myid", "zoo.cfg", "b/zoo.cfg", true],
  ["a/data/myid", "a/zoo.cfg", "a/data/zoo.cfg.dynamic", true],
  ["a/myid", "a/1.cfg", "a/2.cfg", false],
  ["/var/zk/myid", "a/1.cfg", "a/2.cfg", true],
  ["compose (a)", "compose (a)", "compose (b)", true],
])("%s belongs to %s, next to %s: %s", (myid, file, other, expected) => {
  const config = configOf(file, "dataDir=/var/zk/");
  expect(myidBelongsToConfig(readMyidFile(myid, "1"), config, [config, configOf(other)])).toBe(expected);
});

test.each([
  ["its name", "zk2/zoo.cfg", [server(1), server(2)], 2],
  ["its name, counted from 0", "zk0/zoo.cfg", [server(1), server(2)], 1],
  ["no name outside its list", "zk3/zoo.cfg", [server(1), server(2)], undefined],
  ["its only wildcard", "zk2/zoo.cfg", [server(1, "0.0.0.0"), server(2)], 1],
  ["its name, despite two wildcards", "zk2/zoo.cfg", [server(1, "0.0.0.0"), server(2, "0.0.0.0")], 2],
  ["its myid before all else", "zk1/zoo.cfg", [server(1, "0.0.0.0"), server(2)], 2],
])("a configuration's server is known by %s", (_, file, lines, id) => {
  const config = configOf(file, ...lines);
  const myids = [readMyidFile("zk1/myid", "2")];
  expect(findConfigOwner(config, myids, [config])).toBe(id);
  expect(findOwnServerLine(config, myids, [config])?.id).toBe(id);
});

test("a pasted configuration takes the only myid that was printed on its host, or else the pod's number", () => {
  const config = shownOn("zk-1", "zoo.cfg", true);
  const printed = (host: string, file = "paste.txt") => ({
    ...readMyidFile(file, "7"),
    file: `${host}/myid`,
    host,
    isPrinted: true as const,
  });
  expect(findConfigOwner(config, [printed("zk-1"), printed("zk-2"), printed("zk-1", "other.txt")], [config])).toBe(7);
  expect(findConfigOwner(config, [printed("zk-1"), printed("zk-1")], [config])).toBe(2);
});

test("files with the same data folders are listed together", () => {
  const configs = [
    configOf("a", "dataDir=/d"),
    configOf("b", "dataDir=/d", "dataLogDir=/l"),
    configOf("c", "dataDir=/d "),
    configOf("d"),
  ];
  expect(listDataFolders(configs)).toEqual([
    { files: ["a", "c"], settings: ["dataDir=/d"] },
    { files: ["b"], settings: ["dataDir=/d", "dataLogDir=/l"] },
  ]);
});
