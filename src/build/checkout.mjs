// @ts-check
// Installs the dependencies of a checkout and builds it, each only if needed. This file runs before anything is
// installed, so it may import only Node's own modules.
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const buildInputs = ["src", "bin", "fixtures/scenarios", "package.json", "package-lock.json", "tsconfig.json"];

/** A stamp holds a hash of the inputs: of the last whole build, and of the last time that the bundles were written. */
const stamps = { build: "dist/.built-from", bundles: "dist/.bundled-from" };

/**
 * Returns true if every required package of the lock file is installed in its locked version.
 *
 * @param {string} root
 */
export function isInstalled(root) {
  const read = (/** @type {string} */ file) => JSON.parse(readFileSync(join(root, file), "utf8"));
  return Object.entries(read("package-lock.json").packages).every(([folder, { version, optional }]) => {
    if (folder === "" || optional) return true;
    const manifest = join(folder, "package.json");
    return existsSync(join(root, manifest)) && read(manifest).version === version;
  });
}

/**
 * Returns a hash of the name, size and modification time of every build input.
 *
 * @param {string} root
 */
function fingerprint(root) {
  const hash = createHash("sha256");
  const add = (/** @type {string} */ path) => {
    const stats = statSync(join(root, path));
    if (stats.isDirectory()) for (const name of readdirSync(join(root, path)).sort()) add(join(path, name));
    else hash.update(`${path} ${stats.size} ${stats.mtimeMs}\n`);
  };
  for (const path of buildInputs) add(path);
  return hash.digest("hex");
}

/**
 * Returns true if no build input has changed since the stamp was written.
 *
 * @param {string} root
 * @param {keyof typeof stamps} part
 */
export function isUpToDate(root, part) {
  const stamp = join(root, stamps[part]);
  return existsSync(stamp) && readFileSync(stamp, "utf8") === fingerprint(root);
}

/**
 * Removes a stamp, and returns a function that writes the new one. The inputs are hashed now, so that a file that is
 * edited during the build causes another build.
 *
 * @param {string} root
 * @param {keyof typeof stamps} part
 */
export function beginBuild(root, part) {
  const stamp = join(root, stamps[part]);
  const inputs = fingerprint(root);
  rmSync(stamp, { force: true });
  return () => writeFileSync(stamp, inputs);
}

/**
 * Runs npm in the checkout, and throws if it fails. npm's output goes to stderr, so that it does not mix with the
 * output of `npm start`.
 *
 * @param {string} root
 * @param {string[]} args
 */
function runNpm(root, args) {
  // Remove the variables that `npm install --global GIT_URL` sets. Otherwise this npm call would install the
  // dependencies globally too.
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^npm_config_(global|prefix|location)$/i.test(name),
  );
  const { status } = spawnSync("npm", args, {
    cwd: root,
    env: Object.fromEntries(inherited),
    stdio: ["ignore", 2, 2],
    shell: process.platform === "win32", // On Windows, npm is a batch file and needs a shell.
  });
  if (status !== 0) throw new Error(`\`npm ${args.join(" ")}\` failed`);
}

/**
 * Builds everything, including the type declarations, if the source has changed.
 *
 * @param {string} root
 * @param {typeof runNpm} npm
 */
export function buildIfChanged(root, npm = runNpm) {
  if (isUpToDate(root, "build")) return;
  const writeStamp = beginBuild(root, "build");
  npm(root, ["run", "--silent", "build"]);
  writeStamp();
}

/**
 * Installs the dependencies if any is missing, then builds if the source has changed.
 *
 * @param {string} root
 * @param {typeof runNpm} npm
 */
export function setUp(root, npm = runNpm) {
  if (!isInstalled(root)) npm(root, ["ci", "--ignore-scripts", "--include=dev", "--global=false"]);
  buildIfChanged(root, npm);
}
