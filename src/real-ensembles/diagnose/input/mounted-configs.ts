/** Finds the zoo.cfg files that containers mount. Their paths, such as `dataDir`, are those of a container. */

import type { MountingContainer } from "../evidence/zoo-cfg.ts";
import type { Input, InputFile } from "./read-input.ts";

interface MountedConfig {
  readonly config: InputFile;
  readonly container: MountingContainer;
}

/** The Compose file or script that names a source. */
interface Origin {
  readonly folder: string;
  readonly isScript: boolean;
}

export function markMountedConfigs(files: InputFile[]): InputFile[] {
  const configs = files.filter(({ inputs }) => inputs.some(({ kind }) => kind === "config"));
  const mounted = files.flatMap((file) => findMountedConfigs(file, configs));
  // A single container may only try out the file of a server that runs on the host.
  if (new Set(mounted.map(({ config }) => config)).size < 2) return files;
  return files.map((one) => {
    const mountedBy = mounted.filter(({ config }) => config === one).map(({ container }) => container);
    if (mountedBy.length === 0) return one;
    return {
      ...one,
      inputs: one.inputs.map((input): Input => (input.kind === "config" ? { ...input, mountedBy } : input)),
    };
  });
}

function findMountedConfigs({ file, inputs }: InputFile, configs: readonly InputFile[]): MountedConfig[] {
  const containers = inputs.flatMap((input) => (input.kind === "containers" ? input.servers : []));
  const origin = { folder: file.replace(/[^/\\]*$/, ""), isScript: containers.some(({ command }) => command) };
  return containers.flatMap(({ configSources = [], mounts = [] }) => {
    const container = { mounts: mounts.map(({ source, target }) => ({ source: locate(source, origin), target })) };
    const found = configSources.flatMap((source) => findConfig(source, origin, configs) ?? []);
    return found.map((config) => ({ config, container }));
  });
}

/** `./data`, `$PWD/data` and a named volume of Compose differ by directory. A script's named volume does not. */
function locate(source: string, { folder, isScript }: Origin): string {
  const isAnonymous = source === "";
  if (isAnonymous) return source;
  const isGlobal = /^(?:[/~]|\$\{?HOME\b)/.test(source) || (isScript && /^\w/.test(source));
  return normalizePath(isGlobal ? source : folder + source.replace(/^\$\{?PWD\b\}?/, "."));
}

/** Gives `./a/b` for `a/x/../b/`. The library must run in browsers, which have no `node:path`. */
function normalizePath(path: string): string {
  const names: string[] = [];
  for (const name of path.split(/[/\\]/)) {
    const canGoUp = names.length > 0 && names.at(-1) !== "..";
    if (name === ".." && canGoUp) names.pop();
    else if (name !== "" && name !== ".") names.push(name);
  }
  return (path.startsWith("/") ? "/" : "./") + names.join("/");
}

/** By default, a relative path of Compose starts at the file's folder. A script may run anywhere. */
function findConfig(source: string, origin: Origin, configs: readonly InputFile[]): InputFile | undefined {
  const isRelative = /^\.\.?\/[^$]*$/.test(source);
  if (origin.isScript || !isRelative) return findByLastNames(source, origin.folder, configs);
  return configs.find(({ file }) => normalizePath(file) === locate(source, origin));
}

/** A source that fits several files, as `$DIR/zoo.cfg` may, does not prove that any of them is mounted. */
function findByLastNames(source: string, folder: string, configs: readonly InputFile[]): InputFile | undefined {
  let fitting = configs.filter(({ file }) => endsAlike(source, file, 2));
  // The third name from the end tells `zk1/conf/zoo.cfg` from `zk2/conf/zoo.cfg`.
  if (fitting.length > 1) fitting = fitting.filter(({ file }) => endsAlike(source, file, 3));
  if (fitting.length > 1) fitting = fitting.filter(({ file }) => file.startsWith(folder));
  return fitting.length === 1 ? fitting[0] : undefined;
}

/** The source may be a path on another machine, so only the last names of the paths are compared. */
function endsAlike(source: string, file: string, count: number): boolean {
  const names = listLastNames(file, count);
  return listLastNames(source, count).every((name, index) => {
    const isUnknown = /[$`)]|^(?:\.\.?|~)$/.test(name);
    return isUnknown || name === (names[index] ?? name);
  });
}

/** The file's name comes first. */
function listLastNames(path: string, count: number): string[] {
  return path.split(/[/\\]/).filter(Boolean).slice(-count).reverse();
}
