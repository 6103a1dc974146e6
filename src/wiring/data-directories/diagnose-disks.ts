/** Reads the data directories among the files of a diagnosis. */

import { InputError } from "../../core/errors/input-error.ts";
import { compareZxids } from "../../core/zxid.ts";
import type { Startup } from "../../real-ensembles/data-directories/data-files/startup.ts";
import {
  describeLoaded,
  findNewestSnapshot,
  readWritten,
} from "../../real-ensembles/data-directories/data-files/written.ts";
import { parseDataFileName, type ReadDirectory } from "../../real-ensembles/diagnose/evidence/data-dir.ts";
import { readConfigFile } from "../../real-ensembles/diagnose/evidence/zoo-cfg.ts";
import type { ClassifiedFiles } from "../../real-ensembles/diagnose/input/classify-files.ts";
import type { LogWarning } from "../../real-ensembles/logs/records.ts";
import { isRealConfigName } from "../files/recognize-log-files.ts";
import {
  type DataDirectory,
  findDataDirectories,
  isDataFile,
  isEpochName,
  nameOf,
  parentOf,
} from "./find-directories.ts";
import { type DiskAccess, readDirectory } from "./read-directory.ts";

interface GivenDirectory extends DataDirectory {
  readonly myidFile: string | undefined;
  /** The given files that only the reader understands. */
  readonly files: readonly string[];
}

/** Epoch files alone, or a snapshot that was copied somewhere else, do not show how a server starts. */
export function findGivenDirectories(files: readonly string[]): GivenDirectory[] {
  return findDataDirectories(files).directories.flatMap((directory) => {
    const { path, dataFolder, logFolder } = directory;
    const inside = files.filter((file) => [dataFolder, logFolder].includes(parentOf(file)));
    const isWhole = dataFolder !== path || inside.some((file) => isEpochName(nameOf(file)));
    if (!isWhole || !inside.some((file) => parseDataFileName(file, false))) return [];
    const myidFile = files.find((file) => nameOf(file) === "myid" && parentOf(file) === path);
    return [{ ...directory, myidFile, files: inside.filter(isOnlyForReader) }];
  });
}

/** A backup says nothing about the server, even if it is damaged. */
export function leaveOutCopies(files: readonly string[], warn: (warning: LogWarning) => void): string[] {
  const { copies } = findDataDirectories(files);
  for (const file of copies) warn({ file, kind: "data-copy", args: [] });
  const isCopiedData = (file: string) => copies.includes(parentOf(file)) && (isDataFile(file) || isOnlyForReader(file));
  const isCopiedMyid = (file: string) => copies.some((copy) => file === copy.replace(/version-2$/, "myid"));
  return files.filter((file) => !isCopiedData(file) && !isCopiedMyid(file));
}

function isOnlyForReader(file: string): boolean {
  const name = nameOf(file);
  return !isEpochName(name) && (isDataFile(file) || /^(?:\w+Epoch\.tmp|updatingEpoch)$/.test(name));
}

/** Adds the directories to `classified`, whose configurations may change how they load. */
export async function addDirectories(
  classified: ClassifiedFiles,
  directories: readonly GivenDirectory[],
  access: DiskAccess,
  mayLackFiles: boolean,
  diskArguments: readonly string[] | undefined,
): Promise<void> {
  // A directory that lacks a file could look damaged, or behind.
  if (mayLackFiles) {
    classified.unusable.push(...directories.map(({ path }) => ({ file: path, fault: ["mayLackFiles"] }) as const));
    return;
  }
  const configs = classified.inputFiles.flatMap(({ file, inputs }) =>
    inputs.flatMap((input) => (input.kind === "config" ? [readConfigFile(file, input.text)] : [])),
  );
  const configFiles = configs.map(({ file }) => file).filter(isRealConfigName);
  const loaded: { given: GivenDirectory; startup: Startup }[] = [];
  for (const given of directories) {
    await reportFaults(classified, async () => {
      loaded.push({ given, startup: await readDirectory(given, directories, configs, access) });
    });
  }
  // Only older logs can show that a server has the writes of a damaged one that stopped before its last snapshot.
  const [compareFrom] = loaded
    .filter(({ startup }) => startup.kind === "refuses" || (startup.kind === "votes" && startup.holes.length > 0))
    .map(({ given }) => findNewestSnapshot(given.files.map((file) => ({ name: nameOf(file) }))))
    .sort(compareZxids);
  for (const { given, startup } of loaded) {
    await reportFaults(classified, async () => {
      const { path, dataFolder, logFolder, myidFile } = given;
      const folders = [dataFolder, logFolder].filter((folder) => folder !== undefined);
      const listFiles = () => folders.flatMap((folder) => access.list(folder));
      const written = compareFrom === undefined ? describeLoaded(startup) : await readWritten(listFiles(), compareFrom);
      const directory: ReadDirectory = { path, folders, myidFile, configFiles, diskArguments, startup, written };
      for (const file of given.files) {
        const named = parseDataFileName(file, false);
        if (named)
          classified.inputFiles.push({ file, inputs: [{ kind: "data-file", dataFile: { ...named, directory } }] });
      }
    });
  }
}

async function reportFaults(classified: ClassifiedFiles, read: () => Promise<void>): Promise<void> {
  try {
    await read();
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    // The logs in a sparse archive are still complete, so this is no failure of the diagnosis.
    const isSparse = error.faults.every(({ fault: [kind] }) => kind === "sparseFile");
    (isSparse ? classified.unusable : classified.faults).push(...error.faults);
  }
}
