import { expect } from "vitest";
import { builtinScenarios } from "../../../src/core/importers/builtin-scenarios.ts";
import { builtin, readScenario } from "../../../src/wiring/protocols/parse-scenario.ts";
import { run } from "../../cli/fake-io.ts";
import { slowTest } from "../../support/tiers.ts";

const copyOf = async (name: string, format: string) => (await run(["scenarios", name, "--format", format])).out;

async function headlineOf(stdin: string, ...args: string[]) {
  return (await run(["simulate", "-", ...args], { stdin })).out.split("\n")[0];
}

slowTest("a copy of any built-in scenario keeps its title until it is edited", async () => {
  for (const { name } of builtinScenarios()) {
    const json = await copyOf(name, "json");
    for (const text of [await copyOf(name, "yaml"), json]) {
      expect((await readScenario(text, "f")).title, name).toEqual(builtin(name)?.title);
    }
    const edited = JSON.parse(json);
    edited.steps.push({ wait: 1 });
    expect((await readScenario(JSON.stringify(edited), "f")).title, name).toBeUndefined();
  }
});

const yaml = await copyOf("five-server-restart", "yaml");
const edited = yaml.replace("fail: [3, 5]", "fail: [3]");

slowTest("an edited copy gets its headline from the run", async () => {
  expect(await headlineOf(edited)).toBe("Leader S3 fails: S2 becomes the leader.");
  expect(await headlineOf(edited.replace(/^title:\n {2}en:(.*)\n.*\n.*/, "title:$1"))).not.toContain("S5");
  expect(await headlineOf(yaml, "--seed", "2")).toContain("together with S5");
});

slowTest("a title that the user wrote stays, without the stale translations", async () => {
  const own = edited.replace(/en: .*/, "en: Mine");
  expect(await headlineOf(own)).toMatch(/^Mine: /);
  expect(await headlineOf(own, "--lang", "zh-CN")).toMatch(/^Mine/);
  expect(await headlineOf(edited.replace(/zh-CN: .*/, "zh-CN: 我的"), "--lang", "zh-TW")).toMatch(/^我的/);
  expect(await headlineOf("title: Leader S3 fails together with S5\nservers: 5\nleader: 3\nfail: 3,5")).toContain(
    "together",
  );
});
