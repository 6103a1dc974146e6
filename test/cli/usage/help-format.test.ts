import { realpathSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { createNodeIo } from "../../../src/cli/node/platform.ts";
import { run } from "../fake-io.ts";

test.each([
  ["en", "Manual: /opt/zk-elect/README.md"],
  ["zh-CN", "手册：/opt/zk-elect/README.zh-CN.md"],
  ["zh-TW", "手冊：/opt/zk-elect/README.zh-CN.md"],
])("the main help in %s ends with the installed manual in that language", async (language, line) => {
  const { out } = await run(["--help", "--lang", language], { packageFolder: "/opt/zk-elect" });
  expect(out.trimEnd().split("\n").at(-1)).toBe(line);
});

test.each([
  ["bin", "zk-elect.cjs"],
  ["src/build", "npm-start.cjs"],
])("the manual is found from the script in %s", (folder, script) => {
  const { argv } = process;
  onTestFinished(() => {
    process.argv = argv;
  });
  process.argv = [process.execPath, `${folder}/${script}`];
  expect(createNodeIo().installedPath("README.md")).toBe(realpathSync("README.md"));
});

test.each(["en", "zh-CN"])("help simulate shows servers that start in turn, in %s", async (language) => {
  expect((await run(["help", "simulate", "--lang", language])).out).toContain("--start 1,2,3,4,5");
});
