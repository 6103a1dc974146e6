// Installs the package into an empty project outside the checkout, runs its program, and compiles and runs a library
// client. It also installs it globally under a temporary prefix. By default it packs the current build. Pass an
// argument such as git+file:///path/to/a/clone to install that instead.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { copyFileSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const project = mkdtempSync(join(tmpdir(), "zk-elect-package-"));

/** Runs a command in the test project, or in `cwd`, and returns its output. Fails if the exit code is not 0. */
function run(command, args, cwd = project) {
  const { status, stdout, stderr } = spawnSync(command, args, { cwd, encoding: "utf8" });
  assert.equal(status, 0, `${command} ${args.join(" ")}\n${stdout}${stderr}`);
  return stdout;
}

function pack() {
  const [{ filename }] = JSON.parse(
    run("npm", ["pack", "--ignore-scripts", "--json", "--pack-destination", project], root),
  );
  return join(project, filename);
}

/** Strict compiler options: the package's declarations are checked too, without Node or DOM types. */
const compilerOptions = {
  strict: true,
  module: "nodenext",
  target: "es2022",
  lib: ["es2022"],
  types: [],
  skipLibCheck: false,
};

try {
  writeFileSync(join(project, "package.json"), '{ "private": true, "type": "module" }');
  const install = ["install", "--no-audit", "--no-fund", process.argv[2] ?? pack()];
  run("npm", install);

  const golden = readFileSync(join(root, "fixtures/golden/no-quorum.txt"), "utf8");
  assert.equal(run("npx", ["--no", "zk-elect", "simulate", "no-quorum"]), golden);
  // The schemas are a file next to the bundles, which only the built program reads.
  assert.match(JSON.parse(run("npx", ["--no", "zk-elect", "schema", "lesson"])).$schema, /json-schema\.org/);

  const installed = join(project, "node_modules/zk-elect");
  // `script` provides the terminal, and a stand-in for xdg-open records what it is asked to open.
  if (process.platform === "linux") {
    writeFileSync(join(project, "xdg-open"), '#!/bin/sh\nprintf %s "$1" > opened\n', { mode: 0o755 });
    const command = `TMPDIR="${project}" PATH="${project}:$PATH" node_modules/.bin/zk-elect playground`;
    run("script", ["-qefc", command, "/dev/null"]);
    assert.match(readFileSync(readFileSync(join(project, "opened"), "utf8"), "utf8"), /^<!doctype html>/);
  }
  assert.match(readFileSync(join(installed, "dist/THIRD_PARTY_LICENSES.txt"), "utf8"), /^open \d/m);

  for (const page of readdirSync(installed, { recursive: true }).filter((file) => file.endsWith(".md"))) {
    for (const [, target] of readFileSync(join(installed, page), "utf8").matchAll(/\]\((?!https?:)([^)#]+)/g)) {
      assert.ok(existsSync(join(installed, dirname(page), target)), `${page} links to ${target}, which is not shipped`);
    }
  }

  const prefix = join(project, "global");
  run("npm", [...install, "--global", "--install-links", "--prefix", prefix]);
  assert.equal(run(join(prefix, "bin/zk-elect"), ["simulate", "no-quorum"]), golden);

  writeFileSync(join(project, "tsconfig.json"), JSON.stringify({ compilerOptions }));
  copyFileSync(join(root, "test/suites/package/program.mts"), join(project, "program.mts"));
  run(process.execPath, [join(root, "node_modules/typescript/bin/tsc"), "-p", "."]);
  const print = 'import { found } from "./program.mjs"; process.stdout.write(JSON.stringify(found));';
  assert.deepEqual(JSON.parse(run(process.execPath, ["--input-type=module", "-e", print])), {
    leader: 2,
    zxids: ["9", "9"],
    leaders: [1, 2, 4],
    losers: [1, 3],
    raft: true,
    hasScenarios: true,
    problem: "leader",
    line: 1,
  });
  process.stdout.write("The package installs, runs and compiles.\n");
} finally {
  rmSync(project, { recursive: true, force: true });
}
