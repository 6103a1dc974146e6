import { expect, test } from "vitest";
import { identifyInput } from "../../src/wiring/identify-input.ts";
import { startsLikeTrace } from "../../src/wiring/input/open-trace.ts";
import { tarOf } from "../real-ensembles/archives/build-archive.ts";
import { dataDir, inFolder, serverLog, srvr, zooCfg } from "../real-ensembles/inputs.ts";
import { createIo } from "../support/machine.ts";
import { sampleEach } from "../support/tiers.ts";

const files = {
  "run.json": '{"type":"trace"}\n',
  "invalid.yaml": "servers: many\n",
  "table.csv": "sid,zxid\n1,5\n2,6\n",
  "answer.txt": srvr,
  "logs.tar": tarOf({ "zk.log": "" }),
  pipe: "servers: 3\n",
  "secret/zk.log": "",
  "empty/myid": "1",
  "wiki/notes.md": "",
  ...inFolder("conf", { "zoo.cfg": zooCfg, "notes.md": "" }),
  ...inFolder("logs", { "zk.log": serverLog(1), myid: "1", "zoo.cfg": zooCfg }),
  ...inFolder("all", { ...dataDir(1), "zk2/myid": "2", "zk.log": "" }),
};

sampleEach([
  ["late-joiner", ["builtin"]],
  ["zk1:2181,10.0.0.2:2181/kafka", ["address"]],
  ["zk1:2181,notes", []],
  ["logs/*", ["logs"]],
  ["conf/*", []],
  ["run.json", ["trace"]],
  ["invalid.yaml", ["scenario"]],
  ["table.csv", ["scenario"]],
  ["logs/zk.log", ["logs"]],
  ["answer.txt", ["status"]],
  ["conf/zoo.cfg", ["config"]],
  ["wiki/notes.md", []],
  ["logs", ["logs"]],
  ["logs.tar", ["logs"]],
  ["all", ["logs", "disks"]],
  ["all/zk1", ["disks"]],
  ["empty", ["disks"]],
  ["conf", ["configFolder"]],
  ["wiki", []],
  ["secret", []],
  ["pipe", []],
  ["-", []],
])("the argument %s is identified as %j", async (argument, kinds) => {
  expect(await identifyInput(argument, createIo(files, { pipes: ["pipe"], forbidden: ["secret"] }))).toEqual(kinds);
});

test("a trace with sorted keys is told from a scenario under the heading cluster", () => {
  expect(startsLikeTrace('{"cluster":{"servers":3},"type":"trace"}')).toBe(true);
  expect(startsLikeTrace('{"cluster":{"servers":3}}')).toBe(false);
  expect(startsLikeTrace('{"cluster":{"servers":['.padEnd(4096, "1,"))).toBe(true);
  expect(startsLikeTrace('{"servers":['.padEnd(4096, "1,"))).toBe(false);
});
