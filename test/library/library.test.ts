import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { InputError } from "../../src/core/errors/input-error.ts";
import * as zk from "../../src/index.ts";
import { run as command, runIn } from "../cli/fake-io.ts";
import { oneListScenarios } from "../core/scenario/zookeeper-scenarios.ts";
import { sample, slowTest } from "../support/tiers.ts";

const scenarios = oneListScenarios.map(({ name }) => name);

describe("the library matches the commands' output", () => {
  test.each(sample(scenarios, 2))("for %s", async (name) => {
    const trace = await zk.run(name);
    expect(zk.traceText(trace)).toBe((await command(["simulate", name, "--json"])).out);
    expect(await zk.table(trace)).toBe((await command(["simulate", name])).out);
    expect(await zk.explain(name, { language: "zh-CN" })).toBe(
      (await command(["explain", name, "--lang", "zh-CN"])).out,
    );
  });

  slowTest("for a comparison, in every format", async () => {
    for (const format of ["text", "markdown", "csv", "json"] as const) {
      const typed = format === "text" ? [] : ["-f", format];
      expect(await zk.compare("five-server-restart", { format })).toBe(
        (await command(["compare", "five-server-restart", ...typed])).out,
      );
    }
  });

  slowTest("for logs", async () => {
    const folder = join(import.meta.dirname, "../../fixtures/logs/leader-crash");
    const names = readdirSync(folder).filter((name) => name.endsWith(".log"));
    const files = Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name))]));
    expect(zk.traceText(await zk.traceLogs(files))).toBe((await runIn(folder, ["trace", ...names])).out);
    expect(await zk.diagnose(files)).toBe((await runIn(folder, ["diagnose", ...names])).out);
  });
});

describe("a scenario", () => {
  test("can be a plain object, whose fields may be undefined", async () => {
    const scenario = { servers: 5, leader: 5, steps: [{ fail: [5] }], epoch: undefined } as zk.ClusterDescription;
    expect(zk.simulate(scenario).leader).toBe(4);
    expect((await zk.run(scenario, { protocol: "raft" })).header.protocol).toBe("raft");
  });

  test("object gives the same result as the same data in a file", () => {
    const servers = [
      { sid: "1", zxid: "8" },
      { sid: "zk2", zxid: "9" },
      { sid: 3 },
    ] as unknown as zk.ServerDescription[];
    expect(zk.simulate({ servers, leader: 3, steps: [{ fail: 3 }] }).leader).toBe(2);
  });

  test("can be parsed in advance and then modified", () => {
    const cluster = zk.builtin("five-server-restart") as zk.Cluster;
    const { seed } = cluster.network;
    const later = { ...cluster, network: { ...cluster.network, seed: seed + 1, latency: { min: 1, max: 9 } } };
    expect(zk.simulate(later)).not.toEqual(zk.simulate(cluster));
  });

  test("of another protocol is not run as ZooKeeper's", async () => {
    expect(() => zk.simulate("raft-leader-fails")).toThrow(RangeError);
    const { result } = await zk.run("raft-leader-fails");
    expect(result.leader).toBe(1);
  });

  test("that is invalid is rejected with every problem and its path", () => {
    const wrong = { servers: [{ sid: 1, zxid: "x" }], leader: 7 };
    const refused = () => zk.simulate(wrong);
    expect(refused).toThrow(InputError);
    expect(refused).toThrow(/servers\[0\]\.zxid: /);
    expect(() => zk.simulate("five-server-restrt")).toThrow("did you mean five-server-restart?");
  });
});

describe("options from untyped callers", () => {
  const raft = { servers: 3, leader: 3, protocol: "raft", steps: [{ fail: [3] }] };

  test("`set` takes one setting, several, or an object", async () => {
    const asked = zk.traceText(await zk.run(raft, { set: ["raft.preVote=true", "timing.tickTime=1000"] }));
    expect(zk.traceText(await zk.run(raft, { set: { "raft.preVote": true, "timing.tickTime": 1000 } }))).toBe(asked);
    expect(zk.traceText(await zk.run(raft, { set: { raft: { preVote: true }, timing: { tickTime: 1000 } } }))).toBe(
      asked,
    );
    const one = zk.traceText(await zk.run(raft, { set: "raft.preVote=true" }));
    expect(one).toBe(zk.traceText(await zk.run(raft, { set: ["raft.preVote=true"] })));
  });

  const wrong: Record<string, () => Promise<unknown>> = {
    'protocols: unknown protocol "kraft"; its election is based on raft, so use raft instead': () =>
      zk.compare(raft, { protocols: ["kraft"] }),
    "runs: expected an integer from 1 to 100000, found 0": () => zk.compare(raft, { runs: 0 }),
    "runs: expected an integer from 1 to 100000, found -5": () => zk.compare(raft, { runs: -5 }),
    'language: unknown language "xx"; known: en': () => zk.explain(raft, { language: "xx" as "en" }),
    'format: unknown format "html"; known: text': () => zk.table(raft, { format: "html" as "text" }),
    'format: unknown format "bogus"; known: text': () => zk.diagnose({}, { format: "bogus" as "text" }),
    "protocols: this input is empty": () => zk.compare(raft, { protocols: [] }),
    "set: expected an option and its value": () => zk.run(raft, { set: 5 as unknown as string }),
    "files: this input is empty": () => zk.traceLogs({}),
    "files: this input is  empty": () => zk.diagnose({}),
  };
  test.each(Object.entries(wrong))("an invalid option is rejected with: %s", async (message, run) => {
    const error = await run().catch((thrown: unknown) => thrown);
    expect(error).toBeInstanceOf(InputError);
    expect((error as InputError).message).toContain(message.replace("  ", " "));
  });

  slowTest("the language can be a locale name, and SVG is returned as a string", async () => {
    expect(await zk.table(raft, { language: "zh" as "zh-CN" })).toBe(await zk.table(raft, { language: "zh-CN" }));
    expect(await zk.table(raft, { format: "svg" })).toMatch(/^<svg/);
  });
});

test("a trace of any protocol can be read back", async () => {
  for (const name of ["raft-leader-fails", "five-server-restart"]) {
    const text = zk.traceText(await zk.run(name));
    const lines: string[] = [];
    for await (const line of zk.readTrace([text])) lines.push(zk.encodeLine(line));
    expect(lines.join("")).toBe(text);
  }
});

describe("a wrong kind of input gets one error, which names the right function", () => {
  test.each([zk.explain, zk.table])("for the result of simulate", async (render) => {
    const result = zk.simulate("five-server-restart") as unknown as zk.Subject;
    await expect(render(result)).rejects.toThrow(/^expected a scenario, .*await run\(scenario\)$/);
  });

  test.each(["servers: 3\nleader: 3", '{"servers":3}', "三台服务器依次启动"])("for the text %j", async (text) => {
    expect(() => zk.simulate(text)).toThrow(/^.*await readScenario\(text, fileName\)$/);
    expect(zk.simulate(await zk.readScenario(text, "f")).servers).toHaveLength(3);
  });

  test("but a mistyped name gets the right name", () => {
    expect(() => zk.simulate("late joiner")).toThrow("did you mean late-joiner?");
  });
});
