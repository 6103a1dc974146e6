/** Finds the zoo.cfg files that containers mount. Their paths, such as `dataDir`, are those of a container. */

import type { Input, InputFile } from "./read-input.ts";

export function markMountedConfigs(files: InputFile[]): InputFile[] {
  const configs = files.filter(({ inputs }) => inputs.some(({ kind }) => kind === "config"));
  const mounted = new Set(files.flatMap((file) => findMountedConfigs(file, configs)));
  const mark = (input: Input) => (input.kind === "config" ? { ...input, isMounted: true } : input);
  return files.map((one) => (mounted.has(one) ? { ...one, inputs: one.inputs.map(mark) } : one));
}

function findMountedConfigs({ file, inputs }: InputFile, configs: readonly InputFile[]): InputFile[] {
  const containers = inputs.flatMap((input) => (input.kind === "containers" ? input.servers : []));
  // Containers with the same data volume may share their dataDir after all.
  const volumes = containers.flatMap(({ dataSources }) => [...new Set(dataSources)]);
  if (new Set(volumes).size < volumes.length) return [];
  const sources = containers.flatMap(({ configSources }) => configSources ?? []);
  const folder = file.replace(/[^/\\]*$/, "");
  return sources.flatMap((source) => findConfig(source, folder, configs) ?? []);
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
