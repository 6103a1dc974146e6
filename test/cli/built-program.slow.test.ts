import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { closeSync, existsSync, mkdtempSync, openSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { slowTest } from "../support/tiers.ts";
import { run } from "./fake-io.ts";
import { runProgram, start, waitForExit } from "./run-program.ts";

// These tests run the built program in its own process, to cover what tests with a fake Io cannot.

const packageFolder = join(import.meta.dirname, "../..");

describe("the built program", () => {
  test.each([
    [[]],
    [["--version"]],
    [["help", "simulate"]],
    [["simulate"]],
    [["explain"]],
    [["rules"]],
    [["scenarios"]],
    [["schema", "trace"]],
  ])("%s gives the same output as the source code", async (argv) => {
    const { code, out, err } = await run(argv, { packageFolder });
    expect(await runProgram(argv)).toEqual({ code, out, err });
  });

  test.each([
    ["bin/zk-elect.cjs", "en", "README.md"],
    ["src/build/npm-start.cjs", "zh-CN", "README.zh-CN.md"],
    ["bin/zk-elect.cjs", "zh-TW", "README.zh-CN.md"],
  ])("says where the manual is, if started through a link to %s in %s", (script, language, readme) => {
    const folder = mkdtempSync(join(tmpdir(), "zk-elect-link-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    symlinkSync(join(packageFolder, script), join(folder, "zk-elect"));
    const argv = ["zk-elect", "--help", "--lang", language];
    const help = execFileSync(process.execPath, argv, { cwd: folder, encoding: "utf8" });
    const [, path] = /[:：] ?(.*)\n$/.exec(help) ?? [];
    expect(path).toBe(join(packageFolder, readme));
  });

  slowTest("reads every scenario format, loading its reader on demand", async () => {
    const yaml = "servers: 3\nleader: 3\nsteps:\n  - fail: [3]\nexpect: { leader: 2 }\n";
    const json = '{"servers":3,"leader":3,"steps":[{"fail":[3]}],"expect":{"leader":2}}';
    const { code, out, err } = await runProgram(["simulate", "-"], { input: yaml });
    expect({ code, err }).toEqual({ code: 0, err: "" });
    expect(await runProgram(["simulate", "-"], { input: json })).toEqual({ code, out, err });
    const zooCfg = "tickTime=2000\nserver.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=c:2888:3888\n";
    expect(await runProgram(["simulate", "-", "--zxid", "8"], { input: zooCfg })).toMatchObject({ code: 0, err: "" });
  });

  test.each<[string, string, number, string]>([
    ["an expectation that is met", "servers: 3\nexpect: { leader: 3 }\n", 0, ""],
    ["an expectation that fails", "servers: 3\nexpect: { leader: 1 }\n", 1, ""],
    [
      "an expected leader that does not exist",
      "servers: 3\nexpect: { leader: 4 }\n",
      2,
      "zk-elect: -:2:19: expect.leader: no server 4; servers are 1 to 3\n",
    ],
    ["invalid YAML", "servers: [\n", 2, "zk-elect: -:2:1: a closing ] is missing before this position\n"],
    ["empty input", "", 2, "zk-elect: -: this input is empty; expected a scenario (JSON, YAML or zoo.cfg)\n"],
  ])("simulate exits with the right code for %s", async (_, input, code, err) => {
    const ended = await runProgram(["simulate", "-"], { input });
    expect(ended).toEqual({ code, err, out: code === 2 ? "" : expect.stringContaining("S3 becomes the leader") });
  });

  slowTest("reads a trace from a pipe and from a named file", async () => {
    const { out: input } = await runProgram(["simulate", "observer", "--json"]);
    const expected = await runProgram(["simulate", "observer"]);
    expect(await runProgram(["table"], { input })).toEqual(expected);
    expect(await runProgram(["table", "-"], { input })).toEqual(expected);
  });

  test.each(["simulate", "table"])("%s refuses a directory", async (command) => {
    const refused = { code: 2, out: "", err: "zk-elect: .: this path is a directory; expected a file\n" };
    // This folder holds no input of any command.
    expect(await runProgram([command, "."], { cwd: join(import.meta.dirname, "usage") })).toEqual(refused);
  });

  test("table without a trace asks for one", async () => {
    const err =
      "zk-elect: no trace was given; pass a trace file, or use a pipe: zk-elect simulate --json | zk-elect table\n";
    expect(await runProgram(["table"])).toEqual({ code: 2, out: "", err });
  });
});

describe("a closed pipe ends the program quietly", () => {
  // A complete run of this command writes gigabytes, so finishing before the timeout proves that it stopped early.
  const large = ["simulate", "--servers", "2000", "--zxid", "8", "--json"];

  slowTest("when it closes in the middle of a large simulation", async () => {
    const child = start(large);
    const end = waitForExit(child);
    await once(child.stdout ?? child, "data");
    child.stdout?.destroy();
    expect(await end).toMatchObject({ code: 0, err: "" });
  });

  test("when it closes before the first line is written", async () => {
    const child = start(["simulate", "five-server-restart", "--json"]);
    child.stdout?.destroy();
    expect(await waitForExit(child)).toMatchObject({ code: 0, err: "" });
  });

  slowTest("when it closes while table copies a trace", async () => {
    const source = start(large);
    const copy = start(["table", "--format", "ndjson"], { input: source.stdout ?? "" });
    copy.stdin?.on("close", () => source.stdout?.destroy());
    const end = waitForExit(copy);
    await once(copy.stdout ?? copy, "data");
    copy.stdout?.destroy();
    expect(await end).toMatchObject({ code: 0, err: "" });
    expect((await once(source, "close"))[0]).toBe(0);
  });

  test("when it is the pipe of standard error", async () => {
    const child = start(["simulat"]);
    child.stderr?.destroy();
    expect(await waitForExit(child)).toMatchObject({ code: 2, out: "" });
  });
});

describe.each(["/dev/full"].filter(existsSync))("the full device %s", (device) => {
  async function withDevice<T>(action: (fd: number) => Promise<T>): Promise<T> {
    const fd = openSync(device, "w");
    try {
      return await action(fd);
    } finally {
      closeSync(fd);
    }
  }

  test.each([
    [["simulate", "observer"], "cannot write to standard output: no space left on device"],
    [["simulate", "observer", "--json"], "cannot write to standard output: no space left on device"],
    [["schema", "trace"], "cannot write to standard output: no space left on device"],
    [["--help"], "cannot write: no space left on device"],
  ])("is reported as an error when it is the standard output of %s", async (argv, problem) => {
    const result = await withDevice((stdout) => runProgram(argv, { stdout }));
    expect(result).toEqual({ code: 2, out: "", err: `zk-elect: ${problem}\n` });
  });

  test("does not change the exit code when it is standard error", async () => {
    expect(await withDevice((stderr) => runProgram(["simulat"], { stderr }))).toMatchObject({ code: 2, out: "" });
  });

  test("is reported as an error when it is the output file", async () => {
    const err = `zk-elect: ${device}: no space left on device\n`;
    expect(await runProgram(["simulate", "observer", "-o", device])).toEqual({ code: 2, out: "", err });
  });
});

slowTest("the election table handles a round with more votes than a function can take as arguments", async () => {
  const { code, out } = await runProgram(["simulate", "--servers", "600"]);
  expect([code, out.split("\n")[0]]).toEqual([0, "S1-S600 start together: S600 becomes the leader."]);
});
