import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { quickFiles, quickTests } from "./support/tier-files.ts";

function listFiles(mode: string): string[] {
  const args = ["node_modules/vitest/vitest.mjs", "list", "--filesOnly", "--mode", mode];
  return execFileSync(process.execPath, args, { encoding: "utf8" }).match(/test\/\S+/g) ?? [];
}

test("the two tiers together run every test file, except those that need real servers", () => {
  const files = readdirSync("test", { recursive: true, encoding: "utf8" }).map((file) => `test/${file}`);
  const existing = files.filter((file) => /\.(test|spec)\.\w+$/.test(file) && !file.startsWith("test/suites/real/"));
  expect(new Set([...listFiles("quick"), ...listFiles("slow")])).toEqual(new Set(existing));
});

test("everything that the quick tier lists exists", () => {
  expect(quickTests.filter((path) => !quickFiles.some((file) => file.startsWith(path)))).toEqual([]);
});

test.each([
  ["", []],
  ["core/", ["rounds", "timeline"]],
  ["real-ensembles/", ["archives"]],
])("the quick tier has a test for every folder of src/%s except %j", (part, exceptions) => {
  const folders = readdirSync(`src/${part}`, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  const untested = folders.filter(({ name }) => !quickFiles.some((file) => file.startsWith(`test/${part}${name}/`)));
  expect(untested.map(({ name }) => name).sort()).toEqual(exceptions);
});

test("the workflow has a job for each stage of .ci/run", () => {
  const script = readFileSync(".ci/run", "utf8");
  const defined = script.match(/(?<=^stage_)\w+/gm)?.filter((stage) => stage !== "install");
  const workflow = parse(readFileSync(".github/workflows/ci.yml", "utf8"));
  expect(script).toContain(`all_stages=(${defined?.join(" ")})`);
  expect(workflow.jobs.test.strategy.matrix.stage).toEqual(defined);
});
