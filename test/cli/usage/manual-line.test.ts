import { expect, test } from "vitest";
import { run } from "../fake-io.ts";

test.each([
  ["en", "Manual: /opt/zk-elect/README.md"],
  ["zh-CN", "手册：/opt/zk-elect/README.zh-CN.md"],
  ["zh-TW", "手冊：/opt/zk-elect/README.zh-CN.md"],
])("the main help in %s ends with the installed manual in that language", async (language, line) => {
  const { out } = await run(["--help", "--lang", language], { packageFolder: "/opt/zk-elect" });
  expect(out.trimEnd().split("\n").at(-1)).toBe(line);
});
