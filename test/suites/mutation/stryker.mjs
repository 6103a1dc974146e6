// Stryker is installed on first use, because as a dependency it would add 60 MB to every first `npm start`.
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

// The version is exact, because runner.mjs uses parts of the Vitest runner that are not public.
const version = "10.3.0";
const folder = `node_modules/.cache/stryker-${version}`;

/** Imports a file from the `dist/src` folder of one of Stryker's packages. */
export function importStryker(name, file) {
  const path = resolve(folder, "node_modules/@stryker-mutator", name, "dist/src", file);
  if (!existsSync(path)) install();
  return import(pathToFileURL(path).href);
}

function install() {
  const packages = `@stryker-mutator/instrumenter@${version} @stryker-mutator/vitest-runner@${version}`;
  // Without peer dependencies, the runner finds the project's own Vitest.
  const command = `npm install --no-save --ignore-scripts --legacy-peer-deps --prefix ${folder} ${packages}`;
  const { status } = spawnSync(command, { shell: true, stdio: "inherit" });
  if (status !== 0) process.exit(status ?? 1);
}

export const silentLogger = { debug() {}, info() {}, warn() {}, isDebugEnabled: () => false };
