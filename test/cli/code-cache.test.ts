import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";

const root = join(import.meta.dirname, "../..");
const expected = readFileSync(join(root, "fixtures/golden/no-quorum.txt"), "utf8");
let folder = "";

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "zk-elect-cache-"));
  for (const part of ["bin", "dist"]) cpSync(join(root, part), join(folder, part), { recursive: true });
  // The build and other tests also leave caches of the other bundles.
  for (const file of caches()) if (!/quick-v[^/\\]*$/.test(file)) rmSync(file);
});

afterEach(() => rmSync(folder, { recursive: true }));

function caches(): string[] {
  const cli = join(folder, "dist/cli");
  return readdirSync(cli)
    .filter((name) => name.endsWith(".cache"))
    .map((name) => join(cli, name));
}

function run(args = ["simulate", "no-quorum"], nodeOptions: readonly string[] = []): string {
  const argv = [...nodeOptions, join(folder, "bin/zk-elect.cjs"), ...args];
  return execFileSync(process.execPath, argv, { encoding: "utf8", env: {} });
}

test("the build writes a code cache for its Node version, and the cache does not change the output", () => {
  expect(caches()).toEqual([expect.stringContaining(`${process.version}-${process.arch}`)]);
  expect(run()).toBe(expected);
});

test("a missing or truncated code cache does not change the output", () => {
  for (const file of caches()) truncateSync(file, 1000);
  expect(run()).toBe(expected);
  for (const file of caches()) rmSync(file);
  expect(run()).toBe(expected);
});

test("the first command writes a missing code cache, and the next command gives the same output", () => {
  const [built = ""] = caches();
  rmSync(built);
  run(["--version"]);
  expect(caches()).toEqual([]);
  expect(run()).toBe(expected);
  expect(caches()).toEqual([built]);
  const { mtimeMs } = statSync(built);
  expect(run()).toBe(expected);
  expect(statSync(built).mtimeMs).toBe(mtimeMs);
});

test("a command outside quick.cjs leaves a cache for its own bundle", () => {
  const [built = ""] = caches();
  const rules = run(["rules", "epoch"]);
  expect(caches()).toEqual(expect.arrayContaining([built.replace(/quick(?=-v)/, "commands"), built]));
  expect(run(["rules", "epoch"])).toBe(rules);
});

test("a long log, which changes V8's flags, writes no code cache, and an unusable cache is replaced", () => {
  const log = join(folder, "zookeeper.log");
  writeFileSync(log, `${"x".repeat(1023)}\n`.repeat(33 << 10));
  const [built = ""] = caches();
  expect(() => run(["diagnose", log])).toThrow("neither a server log");
  expect(caches()).toEqual([built]);
  run(undefined, ["--max-lazy"]);
  const { mtimeMs } = statSync(built);
  expect(run()).toBe(expected);
  expect(statSync(built).mtimeMs).toBeGreaterThan(mtimeMs);
  const replaced = statSync(built).mtimeMs;
  expect(run()).toBe(expected);
  expect(statSync(built).mtimeMs).toBe(replaced);
});

test("a full disk does not change the output, and leaves no partial code cache", () => {
  for (const file of caches()) rmSync(file);
  const before = readdirSync(join(folder, "dist/cli"));
  const fullDisk = join(folder, "full-disk.cjs");
  const source = `const fs = require("node:fs");
    fs.writeFileSync = (file) => { fs.closeSync(fs.openSync(file, "w")); throw new Error("ENOSPC"); };`;
  writeFileSync(fullDisk, source);
  expect(run(undefined, ["--require", fullDisk])).toBe(expected);
  expect(readdirSync(join(folder, "dist/cli"))).toEqual(before);
});

test.each(["simulate", "explain"])("%s of a built-in scenario loads only quick.cjs and its language", (command) => {
  const outputs = () => ["en", "zh"].map((language) => run([command, "five-server-restart", "--lang", language]));
  const before = outputs();
  const cli = join(folder, "dist/cli");
  for (const name of readdirSync(cli)) if (!/^(?:quick|zh-CN)\b/.test(name)) rmSync(join(cli, name));
  expect(outputs()).toEqual(before);
});

test("an input error that another bundle throws is reported as bad input", () => {
  writeFileSync(join(folder, "broken.json"), '{"servers": }');
  expect(() => run(["simulate", join(folder, "broken.json")])).toThrow(expect.objectContaining({ status: 2 }));
});
