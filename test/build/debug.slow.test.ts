import { spawnSync } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";
import { resolve } from "node:path";
import { expect, test } from "vitest";
import { run } from "../cli/fake-io.ts";

/** npm sets INIT_CWD to the folder in which the user typed the command. */
const env = { ...process.env, INIT_CWD: resolve("fixtures") };
const runNode = (...args: string[]) => spawnSync(process.execPath, args, { encoding: "utf8", env });

test("npm run debug names the line in src/ that crashed, and its build otherwise prints the usual output", async () => {
  rmSync(".debug", { recursive: true, force: true });
  const plantBug = 'data:text/javascript,Array.prototype.toSorted = () => { throw new TypeError("planted"); };';
  const scenario = "scenarios/five-server-restart.yaml";
  const { status, stderr } = runNode("--import", plantBug, "src/build/debug.mjs", "simulate", scenario);
  expect(status).toBe(3);
  const [, file = "", line] = /\b(src\/\S+\.ts):(\d+):\d+/.exec(stderr) ?? [];
  expect(readFileSync(file, "utf8").split("\n")[Number(line) - 1]).toContain(".toSorted(");

  for (const argv of [
    ["explain", "five-server-restart", "--lang", "zh-TW"],
    ["schema", "diagnosis"],
  ]) {
    const program = ".debug/cli/zk-elect.cjs";
    const { out } = await run(argv, { program: `node ${program}` });
    expect(runNode(program, ...argv)).toMatchObject({ status: 0, stdout: out });
  }
});
