import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import * as zk from "../../src/index.ts";

const config = `tickTime=2000
initLimit=10
syncLimit=5
dataDir=/data
clientPort=2181
server.1=a:2888:3888
server.2=b:2888:3888
server.3=c:2888:3888
`;
const scenario = { servers: 3 };

describe("an unknown option", () => {
  const calls: Record<string, (options: never) => unknown> = {
    run: (options) => zk.run(scenario, options),
    table: (options) => zk.table(scenario, options),
    "table of a trace": async (options) => zk.table(await zk.run(scenario), options),
    explain: (options) => zk.explain(scenario, options),
    compare: (options) => zk.compare(scenario, options),
    check: async (options) => zk.check(scenario, options),
    traceLogs: (options) => zk.traceLogs({ "zoo.cfg": config }, options),
    diagnose: (options) => zk.diagnose({ "zoo.cfg": config }, options),
    grade: (options) => zk.grade({ "sheet.md": "" }, options),
  };

  test.each(Object.entries(calls))("is refused by %s", async (_, call) => {
    await expect(call({ blank: true } as never)).rejects.toMatchObject({
      problems: [{ path: "options", message: expect.stringContaining('unknown option "blank"') }],
    });
  });

  test.each([
    [{ lang: "zh" }, "did you mean language"],
    [{ whyNot: 2 }, 'unknown option "whyNot"'],
    ["markdown", 'found "markdown"'],
  ])("%j gets a reason", async (options, reason) => {
    await expect(zk.table(scenario, options as never)).rejects.toThrow(reason);
  });

  test("without a value is not given", async () => {
    expect(await zk.table(scenario, { blank: undefined } as never)).toBe(await zk.table(scenario));
  });
});

test("table applies the options that change the scenario", async () => {
  const options = { protocol: "raft", set: ["raft.preVote=true"] };
  expect(await zk.table(scenario, options)).toBe(await zk.table(await zk.run(scenario, options)));
});

test("a log that can be unpacked only in part is diagnosed as an excerpt", async () => {
  const log = gzipSync(readFileSync("fixtures/logs/leader-crash/zookeeper-5.log"));
  const report = await zk.diagnose({ "zk5.log.gz": Buffer.concat([log, log]) }, { format: "json" });
  expect(JSON.parse(report).verdict).toEqual({ kind: "undecided", doubt: { why: "excerpt" } });
});

describe("a configuration that can be unpacked only in part", () => {
  const joined = Buffer.concat([gzipSync(config), gzipSync("server.4=d:2888\n")]);

  test.each([
    ["two members", joined],
    ["a missing end", gzipSync(config).subarray(0, -16)],
  ])("is refused: %s", async (_, bytes) => {
    await expect(zk.diagnose({ "zoo.cfg.gz": bytes })).rejects.toThrow("zoo.cfg.gz: only a part of this");
  });

  test("leaves the diagnosis of the other configurations undecided", async () => {
    const report = await zk.diagnose({ "zk1/zoo.cfg": config, "zk2/zoo.cfg.gz": joined }, { format: "json" });
    expect(JSON.parse(report).verdict).toEqual({
      kind: "undecided",
      doubt: { why: "unread", files: ["zk2/zoo.cfg.gz"] },
    });
  });

  test("differs from a whole one", async () => {
    expect(await zk.diagnose({ "zoo.cfg.gz": gzipSync(config) })).toBe("No problem found in 1 configuration.\n");
  });
});
