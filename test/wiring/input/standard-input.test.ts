import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { start, waitForExit } from "../../cli/run-program.ts";
import { isQuickTier } from "../../support/tiers.ts";

const program = join(import.meta.dirname, "../../../bin/zk-elect.cjs");

const stdin = "servers: 3\nleader: 1\nsteps: [{ fail: [1] }]\n";

test.each(["simulate", "explain", "compare", "quiz"])("%s reads a pipe if no input is named", async (command) => {
  const { out } = await run([command], { stdin });
  expect(out).toBe((await run([command, "-"], { stdin })).out);
  expect(out).not.toBe((await run([command])).out);
});

test("simulate ignores an empty pipe, but explain reports it as an error", async () => {
  expect(await run(["simulate"], { stdin: "" })).toMatchObject({ code: 0, out: (await run(["simulate"])).out });
  expect(await run(["explain"], { stdin: "" })).toMatchObject({
    code: 2,
    out: "",
    err: expect.stringContaining("-: this input is empty"),
  });
});

/** Runs `writer | zk-elect command` in a shell, so that the writing process is a sibling of the program. */
const runInShellPipeline = (writer: string, command: string) =>
  waitForExit(spawn("sh", ["-c", `(${writer}) | "${process.execPath}" "${program}" ${command}`], { env: {} }));

test.runIf(existsSync("/proc/self/fd") && !isQuickTier)(
  "the program waits for a slow writer, but ignores a pipe that only its parent holds",
  async () => {
    const slow = runInShellPipeline("/bin/sleep 4; echo 'servers: 3'", "simulate --lang en");
    const open = waitForExit(start(["simulate", "--lang", "en"], { input: new PassThrough() }));
    expect((await slow).out).toContain("S1, S2 and S3 start together: S3 becomes the leader.");
    expect(await open).toMatchObject({
      out: (await run(["simulate"])).out,
      err: expect.stringContaining("standard input is ignored, because no data arrived within 2 s"),
    });
  },
);
