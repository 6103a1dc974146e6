/** Tests that programs which follow docs/library.md compile and run. */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { slowTest } from "../../support/tiers.ts";

const root = join(import.meta.dirname, "../../..");

/** A project that has this checkout as a dependency, so it uses dist/index.js and dist/types. */
const project = mkdtempSync(join(tmpdir(), "zk-elect-released-"));
cpSync(join(import.meta.dirname, "frozen"), project, { recursive: true });
mkdirSync(join(project, "node_modules"));
symlinkSync(root, join(project, "node_modules/zk-elect"));
afterAll(() => rmSync(project, { recursive: true }));

const filesEndingIn = (extension: string) => readdirSync(project).filter((file) => file.endsWith(extension));

function runNode(...args: string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: project, encoding: "utf8" });
  return { status, output: stdout + stderr };
}

test.each(filesEndingIn(".mjs"))("%s runs", (program) => {
  expect(runNode(program)).toEqual({ status: 0, output: "" });
});

slowTest("the programs that use the types compile", () => {
  const compiler = join(root, "node_modules/typescript/bin/tsc");
  const options = "--noEmit --strict --skipLibCheck --target es2022 --lib es2022 --module nodenext".split(" ");
  expect(runNode(compiler, ...options, ...filesEndingIn(".mts"))).toEqual({ status: 0, output: "" });
});
