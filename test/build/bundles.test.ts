// The build splits the program by matching paths. If a file moves, a pattern can stop matching without an error, and
// the only symptom is a slower start. These tests fail instead.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

const contents: Record<string, string[]> = JSON.parse(
  readFileSync(join(import.meta.dirname, "../../dist/.contents.json"), "utf8"),
);

/** Returns the bundles of the command-line program that contain a file or a part of a folder. */
function bundlesWith(path: string): string[] {
  return Object.entries(contents)
    .filter(([bundle, files]) => bundle.startsWith("dist/cli/") && files.some((file) => file.startsWith(path)))
    .map(([bundle]) => bundle.slice("dist/cli/".length, -".cjs".length))
    .sort();
}

test.each([
  ["src/cli/commands/simulate.ts", ["entry", "quick"]],
  ["src/cli/commands/explain.ts", ["entry", "quick"]],
  ["src/zookeeper/election/fast-leader-election.ts", ["entry", "quick"]],
  ["src/cli/commands/diagnose.ts", ["entry"]],
  ["src/cli/commands/learn.ts", ["entry"]],
  ["src/diagnose/pipeline.ts", ["entry"]],
  ["src/diagnose/report/en/index.ts", ["entry"]],
  ["src/diagnose/report/zh-CN/", ["diagnose/zh-CN", "diagnose/zh-TW"]],
  ["node_modules/yaml/", ["yaml-parser"]],
  ["virtual:page", ["page-files"]],
  ["src/protocols/raft/rules/step.ts", ["protocols/raft"]],
  ["src/locales/zh-CN/help.ts", ["locales/zh-CN", "locales/zh-TW"]],
  ["src/zookeeper/locales/zh-CN/explain-short.ts", ["protocols/zookeeper/zh-CN", "protocols/zookeeper/zh-TW"]],
  ["src/protocols/raft/presenter/zh-CN/", ["protocols/raft/zh-CN", "protocols/raft/zh-TW"]],
])("%s is only in the bundles %j", (path, bundles) => {
  expect(bundlesWith(path)).toEqual(bundles);
});
