/** Finds the zoo.cfg files that containers mount. Their paths, such as `dataDir`, are those of a container. */

import type { Mount } from "../../../core/formats/containers/ports-and-volumes.ts";
import type { Input, InputFile } from "./read-input.ts";

export function markMountedConfigs(files: InputFile[]): InputFile[] {
  const configs = files.filter(({ inputs }) => inputs.some(({ kind }) => kind === "config"));
  const mountsByConfig = new Map(files.flatMap((file) => findMountedConfigs(file, configs)));
  // A single container may only try out the file of a server that runs on the host.
  if (mountsByConfig.size < 2) return files;
  return files.map((one) => {
    const mounts = mountsByConfig.get(one);
    if (!mounts) return one;
    return {
      ...one,
      inputs: one.inputs.map((input): Input => (input.kind === "config" ? { ...input, mounts } : input)),
    };
  });
}

/** Returns each zoo.cfg with all mounts of its container. */
function findMountedConfigs({ file, inputs }: InputFile, configs: readonly InputFile[]): [InputFile, Mount[]][] {
  const containers = inputs.flatMap((input) => (input.kind === "containers" ? input.servers : []));
  const folder = file.replace(/[^/\\]*$/, "");
  // `./data`, `$PWD/data` and a named volume of Compose differ by directory. A script's named volume does not.
  const isScript = containers.some(({ command }) => command);
  const isGlobal = (source: string) => /^(?:[/~]|\$\{?HOME\b|$)/.test(source) || (isScript && /^\w/.test(source));
  const locate = ({ source, target }: Mount) => ({
    source: isGlobal(source) ? source : (folder + source).replace(/[^/\\]+[/\\]\.\.\//, ""),
    target,
  });
  return containers.flatMap(({ configSources = [], mounts = [] }) =>
    configSources
      .flatMap((source) => findConfig(source, folder, configs) ?? [])
      .map((config): [InputFile, Mount[]] => [config, mounts.map(locate)]),
  );
}

/** A source that fits several files, as `$DIR/zoo.cfg` may, does not prove that any of them is mounted. */
function findConfig(source: string, folder: string, configs: readonly InputFile[]): InputFile | undefined {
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
