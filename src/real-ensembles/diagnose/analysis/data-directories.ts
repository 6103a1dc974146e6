import type { ReadDirectory } from "../evidence/data-dir.ts";
import type { Facts } from "../facts/facts.ts";
import type { Evidence } from "../model/finding.ts";

export interface OwnedDirectory extends ReadDirectory {
  /** Empty if the directory's myid file was not given. */
  readonly sids: readonly number[];
}

export function listDirectories({ dataFiles, myids }: Facts): OwnedDirectory[] {
  const directories = new Set(dataFiles.flatMap(({ directory }) => directory ?? []));
  return [...directories].map((directory) => {
    const sid = myids.find(({ file }) => file === directory.myidFile)?.id;
    return { ...directory, sids: sid === undefined ? [] : [sid] };
  });
}

/** Never quotes a snapshot or a transaction log, because they hold the users' data. */
export function citeFile(file: string, { epochs }: Facts): Evidence {
  const quoted = epochs.find(({ evidence }) => evidence.file === file)?.evidence;
  return quoted ?? { file, line: 1, at: null, ms: null, text: "" };
}
