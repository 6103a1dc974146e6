/** Finds the zoo.cfg files that containers mount. Their paths, such as `dataDir`, are those of a container. */

import type { Input, InputFile } from "./read-input.ts";

export function markMountedConfigs(files: InputFile[]): InputFile[] {
  const configs = files.filter(({ inputs }) => inputs.some(({ kind }) => kind === "config"));
  const mounted = new Set(files.flatMap((file) => findMountedConfigs(file, configs)));
  const mark = (input: Input) => (input.kind === "config" ? { ...input, isMounted: true } : input);
  return files.map((one) => (mounted.has(one) ? { ...one, inputs: one.inputs.map(mark) } : one));
}

/** A source that fits several files, as `$DIR/zoo.cfg` may, does not prove that any of them is mounted. */
function findMountedConfigs({ file, inputs }: InputFile, configs: readonly InputFile[]): InputFile[] {
  const containers = inputs.flatMap((input) => (input.kind === "containers" ? input.servers : []));
  const folder = file.replace(/[^/\\]*$/, "");
  return containers
    .flatMap(({ configSources }) => configSources ?? [])
    .flatMap((source) => {
      const fitting = configs.filter((config) => mayBeSameFile(source, config.file));
      const nearest = fitting.length > 1 ? fitting.filter((config) => config.file.startsWith(folder)) : fitting;
      return nearest.length === 1 ? nearest : [];
    });
}

/** The source may be a path on another machine, so only the names of the file and its folder are compared. */
function mayBeSameFile(source: string, file: string): boolean {
  const names = listLastNames(file);
  return listLastNames(source).every((name, index) => {
    const isUnknown = /[$`)]|^(?:\.\.?|~)$/.test(name);
    return isUnknown || name === (names[index] ?? name);
  });
}

/** The file's name comes first. */
function listLastNames(path: string): string[] {
  return path.split(/[/\\]/).filter(Boolean).slice(-2).reverse();
}
