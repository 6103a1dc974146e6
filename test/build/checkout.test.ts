import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { setUp } from "../../src/build/checkout.mjs";

describe("setting up a checkout", () => {
  let root = "";

  function write(path: string, text = ""): void {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }

  function lock(version: string): void {
    const packages = { "": {}, "node_modules/tool": { version }, "node_modules/for-macos": { optional: true } };
    write("package-lock.json", JSON.stringify({ packages }));
  }

  /** Runs the set-up with a stand-in for npm, and returns the npm commands that it ran. */
  function npmCommands(): string[] {
    const commands: string[] = [];
    setUp(root, (_, args) => {
      const isInstall = args[0] === "ci";
      commands.push(isInstall ? "install" : "build");
      if (isInstall) write("node_modules/tool/package.json", '{ "version": "1.0.0" }');
      else write("dist/index.js");
    });
    return commands;
  }

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), "zk-elect-checkout-"));
    for (const file of ["src/a/b.ts", "bin/a.cjs", "fixtures/scenarios/a.yaml", "package.json", "tsconfig.json"]) {
      write(file);
    }
    lock("1.0.0");
  });

  afterEach(() => rmSync(root, { recursive: true }));

  test("a fresh clone is installed and built once", () => {
    expect(npmCommands()).toEqual(["install", "build"]);
    expect(npmCommands()).toEqual([]);
  });

  test("a changed source file causes a build but no install", () => {
    npmCommands();
    write("src/a/b.ts", "changed");
    expect(npmCommands()).toEqual(["build"]);
  });

  test("a new version in the lock file causes an install", () => {
    npmCommands();
    lock("2.0.0-beta");
    expect(npmCommands()).toEqual(["install", "build"]);
  });

  test("a failed build is tried again", () => {
    npmCommands();
    write("src/a/b.ts", "changed");
    const failingNpm = () => {
      throw new Error("failed");
    };
    expect(() => setUp(root, failingNpm)).toThrow("failed");
    expect(npmCommands()).toEqual(["build"]);
  });
});

describe("npm start", () => {
  const root = join(import.meta.dirname, "../..");
  const golden = (name: string) => readFileSync(join(root, `fixtures/golden/${name}.txt`), "utf8");
  const start = (typedIn: string, ...args: string[]) =>
    execFileSync(process.execPath, ["src/build/npm-start.cjs", ...args], {
      cwd: root,
      env: { INIT_CWD: typedIn },
      encoding: "utf8",
    });

  test("prints the default election if there are no arguments", () => {
    expect(start(root)).toBe(golden("five-server-restart"));
  });

  test("passes arguments on, with file names relative to where it was typed", () => {
    expect(start(join(root, "fixtures/scenarios"), "simulate", "no-quorum.yaml")).toBe(golden("no-quorum"));
  });
});
