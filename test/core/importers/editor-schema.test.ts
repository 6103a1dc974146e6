import { expect, test } from "vitest";
import { parse } from "yaml";
import { builtinScenarios } from "../../../src/core/importers/builtin-scenarios.ts";
import { run } from "../../cli/fake-io.ts";
import { codeBlock, listTableExamples, manualPages, readPage } from "../../support/manual.ts";
import { slowTest } from "../../support/tiers.ts";
import { problemsOf } from "../scenario/helpers.ts";
import { accepts } from "../scenario/json-schema-check.ts";

const schema = JSON.parse((await run(["schema", "cluster"])).out);
const listRejected = (texts: readonly string[]) => texts.filter((text) => !accepts(schema, parse(text)));

slowTest("the printed schema accepts every scenario of the manual", () => {
  const scenarios = manualPages.map(readPage).flatMap((page) => {
    const blocks = [...page.matchAll(codeBlock)].flatMap(([, language, text = ""]) =>
      language === "yaml" ? text : [],
    );
    const inTables = listTableExamples(page).flatMap(({ file }) => file || []);
    return [...blocks.filter((text) => !/^(?:services|apiVersion|jobs):/m.test(text)), ...inTables];
  });
  expect(scenarios.length).toBeGreaterThan(15);
  expect(listRejected(scenarios)).toEqual([]);
});

slowTest("the printed schema accepts the built-in scenarios", () => {
  expect(listRejected(builtinScenarios().map(({ text }) => text))).toEqual([]);
});

test.each(["en", "zh-CN"])("the printed schema accepts the example of the help in %s", async (language) => {
  const { out } = await run(["help", "scenario", "--lang", language]);
  expect(listRejected([out.split("\n\n")[1] ?? ""])).toEqual([]);
});

test("the printed schema accepts the examples in errors", async () => {
  const examplesFor = async (text: string) =>
    (await problemsOf(text, "c.yaml")).join().match(/\{".*?\}(?=[. ]|$)/g) ?? [];
  const scenarios: string[] = await examplesFor("servers: 3\nwhatever: 1\n");
  for (const server of await examplesFor('{"servers": [{"sid": 1, "whatever": 1}]}'))
    scenarios.push(`servers: [${server}]`);
  for (const option of ["--wait", "--for", "--at", "--cut", "--fail-at"]) {
    const { err } = await run(["simulate", option, "1"]);
    scenarios.push(`servers: 3\n${err.slice(err.indexOf("steps: "))}`);
  }
  expect(scenarios).toHaveLength(8);
  expect(listRejected(scenarios)).toEqual([]);
});

test.each([
  ["{ servers: 3, steps: [fail: 3, restart: 3] }", true],
  ["{ servers: [1, 2, 4] }", true],
  ["{ sids: [1, 2, 4], epochs: [1, 1, 2], observers: [4] }", true],
  ["{ servers: [{ sid: 1 }, { sid: 2, observer: true }] }", true],
  ["{ 服务器: 3, 预期: { 领导者: 3 } }", true],
  ["{ leader: 3 }", false],
  ["{ servers: 3, steps: [fial: 3] }", false],
  ["{ servers: 3, steps: [for: 3] }", false],
  ["{ servers: 3, steps: [宕机: 1.5] }", false],
  ["{ servers: 3, steps: [crash: 1, recover: [1], 卡住: 2] }", false],
  ["{ servers: 3, steps: [crash: 1, recover: [1], freeze: 2, 继续运行: 2] }", true],
  ["{ servers: 3, steps: [isolate: [[1]]] }", false],
  ["{ servers: { 1: many } }", false],
  ["{ zxids: [8, many] }", false],
])("the printed schema and the reader agree on %s", async (text, isValid) => {
  expect([accepts(schema, parse(text)), (await problemsOf(text, "c.yaml")).length === 0]).toEqual([isValid, isValid]);
});
