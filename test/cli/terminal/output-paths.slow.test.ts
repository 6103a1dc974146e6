/** Runs the program from a shell, because only a real process has descriptors and a working directory. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { run } from "../fake-io.ts";

const launcher = join(import.meta.dirname, "../../../bin/zk-elect.cjs");
const { out: table } = await run(["simulate", "observer"]);

/** In the script, `save FILE` writes the table with `-o`. */
function runInEmptyFolder(script: string): string {
  const cwd = mkdtempSync(join(tmpdir(), "zk-elect-paths-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const env = { PATH: process.env["PATH"], NODE: process.execPath, LAUNCHER: launcher };
  const functions = 'zk() { "$NODE" "$LAUNCHER" "$@"; }; save() { zk simulate observer -o "$1"; }';
  const stdio = ["ignore", "pipe", "pipe"] satisfies ("ignore" | "pipe")[];
  return execFileSync("sh", ["-ec", `${functions}; ${script}`], { cwd, env, stdio, encoding: "utf8" });
}

test.each([
  ["a relative link in a linked folder", "ln -s ../run a/b/out", "link/out"],
  ["a link whose target leaves a linked folder", "ln -s link/../run out", "out"],
  ["a chain of links", 'ln -s ../run a/b/next; ln -s "$PWD/link/next" out', "out"],
  ["a path that leaves a linked folder", "mkdir a/c", "link/../c/run"],
])("-o creates the same file as the shell for %s", (_, prepare, file) => {
  const listAfter = (write: string) =>
    runInEmptyFolder(`mkdir -p a/b; ln -s a/b link; ${prepare}; ${write}; find . -type f; cat ${file}`);
  expect(listAfter(`save ${file}`)).toBe(listAfter(`: >${file}`) + table);
});

test.each([
  "{ echo before; save /dev/fd/1; echo after; } >log; cat log",
  "echo before >log; { save /dev/stdout; echo after; } >>log; cat log",
  "{ echo before >&3; save /dev/fd/3; echo after >&3; } 3>log; cat log",
  "ln -s /dev/fd/1 out; { echo before; save out; echo after; } >log; cat log",
  "echo before; save /dev/fd/1 | cat; echo after",
  // Node.js gives a child a socket as its standard output.
  "echo before; save /dev/fd/1; echo after",
])("-o keeps the other lines of an open descriptor: %s", (script) => {
  expect(runInEmptyFolder(script)).toBe(`before\n${table}after\n`);
});

test("-o replaces an ordinary file whose name is a number", () => {
  expect(runInEmptyFolder("mkdir fd; echo old >fd/1; save fd/1; cat fd/1")).toBe(table);
});

test.each([
  ["is open only for reading", "save /dev/fd/3 3<c.yaml"],
  ["is an input", "zk simulate c.yaml -o /dev/fd/3 3>>c.yaml"],
])("-o refuses a descriptor whose file %s", (_, command) => {
  const out = runInEmptyFolder(`echo 'servers: 3' >c.yaml; ${command} 2>&1 || echo "exit $?"; cat c.yaml`);
  expect(out).toMatch(/^zk-elect: \/dev\/fd\/3: .+\nexit 2\nservers: 3\n$/m);
});
