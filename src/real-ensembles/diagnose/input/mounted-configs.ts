/** Finds the zoo.cfg files that containers mount. Their paths, such as `dataDir`, are those of a container. */

import type { Input, InputFile } from "./read-input.ts";

export function markMountedConfigs(files: InputFile[]): InputFile[] {
  const sources = files
    .flatMap(({ inputs }) => inputs)
    .flatMap((input) => (input.kind === "containers" ? input.servers : []))
    .flatMap(({ configSources }) => configSources ?? []);
  // A single container does not explain the files of several servers.
  if (sources.length < 2) return files;
  const mark = (input: Input) => (input.kind === "config" ? { ...input, mayBeMounted: true } : input);
  return files.map(({ file, inputs }) => {
    const isMounted = sources.some((source) => mayBeSameFile(source, file));
    return { file, inputs: isMounted ? inputs.map(mark) : inputs };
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
