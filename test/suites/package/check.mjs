// Tries the package with npm 11 and npm 12, outside the checkout: in a clone, globally from a git URL, and in a project
// from a tarball. Then it runs the program, the example of docs/library.md, and a typed library client.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { isMainThread, Worker, workerData } from "node:worker_threads";
import { checkClassSheets } from "./class-sheets.mjs";
import { checkReadmesInPowerShell, findPowerShell } from "./powershell.mjs";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const temporary = mkdtempSync(join(tmpdir(), "zk-elect-package-"));
const read = (file) => readFileSync(join(root, file), "utf8");
const golden = read("fixtures/golden/no-quorum.txt");

/** Strict compiler options: the package's declarations are checked too, without Node or DOM types. */
const compilerOptions = {
  strict: true,
  module: "nodenext",
  target: "es2022",
  lib: ["es2022"],
  types: [],
  skipLibCheck: false,
};

/** The environment of a user's shell, without the variables that describe the npm that started this script. */
const shellEnv = Object.fromEntries(
  Object.entries(process.env).filter(
    ([name]) => !/^npm_(?!config_)|^npm_config_(local_prefix|user_agent)$/.test(name) && name !== "INIT_CWD",
  ),
);

/** Runs a shell command, and returns its output. Fails if the exit code is not 0. */
function run(command, cwd, env = shellEnv) {
  const { status, stdout, stderr } = spawnSync(command, { cwd, env, shell: true, encoding: "utf8" });
  assert.equal(status, 0, `${command}\n${stdout}${stderr}`);
  return stdout;
}

function makeFolder(...names) {
  const folder = join(temporary, ...names);
  mkdirSync(folder, { recursive: true });
  return folder;
}

/** Returns an environment whose `npm` has the major version. */
function setUpNpm(major) {
  const folder = makeFolder(`npm-${major}`);
  const env = { ...shellEnv, PATH: [join(folder, "node_modules/.bin"), process.env["PATH"]].join(delimiter) };
  run(`npm install --prefix . npm@${major}`, folder, env);
  assert.equal(Number.parseInt(run("npm --version", folder, env), 10), major);
  return { ...env, npm_config_prefix: makeFolder(`npm-${major}`, "global") };
}

/** Makes a repository of the files that a build needs, as they are now, so that uncommitted changes are tested too. */
function makeClone(name) {
  const clone = makeFolder(name, "clone");
  const files = ["package.json", "package-lock.json", "tsconfig.json", ".gitignore", "fixtures/schemas.json"];
  const pages = ["README.md", "README.zh-CN.md", "CHANGELOG.md", "LICENSE"];
  for (const path of ["src", "bin", "docs", "fixtures/scenarios", ...files, ...pages]) {
    cpSync(join(root, path), join(clone, path), { recursive: true });
  }
  const identity = "-c user.name=test -c user.email=test@example.invalid -c commit.gpgsign=false";
  run(`git init -q && git add . && git ${identity} commit -q -m test`, clone);
  return clone;
}

function checkReadmeInstalls(name, env) {
  const clone = makeClone(name);
  assert.equal(run('npm start -s "--" simulate no-quorum', clone, env), golden);
  const pwsh = findPowerShell(join(temporary, "powershell"));
  if (pwsh) checkReadmesInPowerShell({ pwsh, root, clone, npmFolder: join(temporary, name), env });
  else process.stdout.write("skipped: the README's commands in PowerShell need pwsh or micromamba\n");
  checkClassSheets({ pwsh, root, folder: join(temporary, name, "class") });

  const [globalInstall] = /^npm install --global .*/m.exec(read("README.md"));
  run(globalInstall, clone, env);
  assert.equal(run(`"${env.npm_config_prefix}/bin/zk-elect" simulate no-quorum`, temporary, env), golden);

  const [uninstall] = /npm uninstall [^`]+/.exec(read("README.md"));
  run(uninstall, temporary, env);
  assert.ok(!existsSync(`${env.npm_config_prefix}/bin/zk-elect`), `${uninstall} leaves the command`);
}

/** Returns a new project that has the current build installed. */
function installTarball(name, env) {
  const project = makeFolder(name, "project");
  writeFileSync(join(project, "package.json"), '{ "private": true, "type": "module" }');
  const packed = run(`npm pack --ignore-scripts --json --pack-destination "${project}"`, root, env);
  // npm 11 prints a list of packages, and npm 12 an object.
  const [{ filename }] = Object.values(JSON.parse(packed));
  run(`npm install --no-audit --no-fund ./${filename}`, project, env);
  return project;
}

function checkProgram(project, env) {
  assert.equal(run("npx --no zk-elect simulate no-quorum", project, env), golden);
  // The schemas are a file next to the bundles, which only the built program reads.
  assert.match(JSON.parse(run("npx --no zk-elect schema lesson", project, env)).$schema, /json-schema\.org/);

  // `script` provides the terminal, and a stand-in for xdg-open records what it is asked to open.
  if (process.platform === "linux") {
    writeFileSync(join(project, "xdg-open"), '#!/bin/sh\nprintf %s "$1" > opened\n', { mode: 0o755 });
    const withBrowser = { ...env, TMPDIR: project, PATH: `${project}:${env.PATH}` };
    run('script -qefc "node_modules/.bin/zk-elect playground" /dev/null', project, withBrowser);
    assert.match(readFileSync(readFileSync(join(project, "opened"), "utf8"), "utf8"), /^<!doctype html>/);
  }
}

function checkShippedFiles(project) {
  const installed = join(project, "node_modules/zk-elect");
  assert.match(readFileSync(join(installed, "dist/THIRD_PARTY_LICENSES.txt"), "utf8"), /^open \d/m);
  assert.match(readFileSync(join(installed, "dist/bom.cdx.json"), "utf8"), /"purl": "pkg:npm\/yaml@\d/);

  for (const page of readdirSync(installed, { recursive: true }).filter((file) => file.endsWith(".md"))) {
    for (const [, target] of readFileSync(join(installed, page), "utf8").matchAll(/\]\((?!https?:)([^)#]+)/g)) {
      assert.ok(existsSync(join(installed, dirname(page), target)), `${page} links to ${target}, which is not shipped`);
    }
  }
}

function checkLibraryExample(project, env) {
  const page = read("docs/library.md");
  const [, example] = /^```js\n(\/\/ example\.mjs\n.*?)^```/ms.exec(page);
  const [, output] = /^\$ node example\.mjs\n(.*?)^```/ms.exec(page);
  writeFileSync(join(project, "example.mjs"), example);
  assert.equal(run("node example.mjs", project, env), output);
  assert.equal(run(`node -p 'require("zk-elect").simulate({ servers: 1 }).leader'`, project, env), "1\n");
}

function checkTypedClient(project, env) {
  writeFileSync(join(project, "tsconfig.json"), JSON.stringify({ compilerOptions }));
  cpSync(join(root, "test/suites/package/program.mts"), join(project, "program.mts"));
  run(`node "${join(root, "node_modules/typescript/bin/tsc")}" -p .`, project, env);
  const print = 'import { found } from "./program.mjs"; process.stdout.write(JSON.stringify(found));';
  assert.deepEqual(JSON.parse(run(`node --input-type=module -e '${print}'`, project, env)), {
    leader: 2,
    zxids: ["9", "9"],
    leaders: [1, 2, 4],
    losers: [1, 3],
    raft: true,
    hasScenarios: true,
    problem: "leader",
    line: 1,
  });
}

function checkWithNpm(major) {
  const env = setUpNpm(major);
  checkReadmeInstalls(`npm-${major}`, env);
  const project = installTarball(`npm-${major}`, env);
  checkProgram(project, env);
  checkShippedFiles(project);
  checkLibraryExample(project, env);
  checkTypedClient(project, env);
  process.stdout.write(`With npm ${major}, the package installs, runs and compiles.\n`);
}

/** A check keeps only one core busy. If it fails, the other one still finishes, and removes its files. */
function checkInThread(major) {
  new Worker(new URL(import.meta.url), { workerData: major }).on("error", (error) => {
    process.stderr.write(`With npm ${major}: ${error.stack}\n`);
    process.exitCode = 1;
  });
}

try {
  if (isMainThread) for (const major of [11, 12]) checkInThread(major);
  else checkWithNpm(workerData);
} finally {
  rmSync(temporary, { recursive: true, force: true });
}
