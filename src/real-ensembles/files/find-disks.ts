import { InputError, type LocatedError } from "../../core/errors/input-error.ts";
import { isPipe } from "../../core/text/shell-quote.ts";
import type { Disk } from "../data-directories/disk.ts";
import {
  addEmptyLogFolder,
  type DataDirectory,
  type FoundDirectories,
  findDataDirectories,
  isDataFile,
  isDiskFile,
  nameOf,
  parentOf,
} from "../data-directories/find-directories.ts";
import { readDirectory } from "../data-directories/read-directory.ts";
import { readMyidFile } from "../diagnose/evidence/data-dir.ts";
import type { ConfigFile } from "../diagnose/evidence/zoo-cfg.ts";
import type { LogListener } from "../logs/listener.ts";
import { sidFromName } from "../logs/sid-from-name.ts";
import { isRealConfigName } from "../recognize-files.ts";
import { createFileAccess, findLinkedData } from "./disk-access.ts";
import { fileError } from "./file-errors.ts";
import { existsAs, type FileSystem, readInputText } from "./file-system.ts";
import { findFilesRecursively, isLog, toForwardSlashes } from "./find-log-files.ts";
import { mountArchives } from "./mount-archives.ts";

export interface DiskInputs<Io extends FileSystem = FileSystem> extends FoundDirectories {
  readonly names: readonly string[];
  /** Reads ordinary files, and those inside archives. */
  readonly io: Io;
  readonly configFiles: readonly string[];
  /** Whether the paths lead to more than data directories and configurations, and so may be meant as logs. */
  readonly hasLogs: boolean;
  /** Why the input is unfit to be read as data directories. */
  readonly faults: readonly LocatedError[];
}

/** Opens the archives among `names`. The result has no directories if the names are another kind of input. */
export async function findDiskInputs<Io extends FileSystem>(
  names: readonly string[],
  context: { readonly io: Io; createLogListener(): LogListener },
): Promise<DiskInputs<Io>> {
  const listener = context.createLogListener();
  const faults: LocatedError[] = [];
  const unlistable = new Set<string>();
  const io = await mountArchives(names, context.io, (warning) => {
    // A missing log would look like a server that is behind.
    if (warning.kind === "broken-archive") faults.push({ file: warning.file, fault: ["brokenArchive"] });
    if (warning.kind === "unlistable") unlistable.add(warning.file);
    listener.warn(warning);
  });
  for (const file of [...unlistable].filter(mayHoldData)) faults.push({ file, fault: ["unlistableData"] });
  const files = new Set<string>();
  const withoutData = new Set<string>();
  for (const name of names) {
    const path = toForwardSlashes(name, io).replace(/(?<=.)\/+$/, "");
    const found = await listFiles(path, unlistable, io, faults);
    if (found && !found.some(isDiskFile)) withoutData.add(path);
    for (const file of found ?? []) files.add(file);
  }
  const all = [...files];
  const found = findDataDirectories(all.filter((file) => !isTextLogNamedLikeData(file, io)));
  let { directories } = found;
  for (const path of withoutData) {
    const folder = nameOf(path) === "version-2" ? path : `${path}/version-2`;
    const paired = existsAs("directory", folder, io) ? addEmptyLogFolder(directories, folder) : undefined;
    if (paired) directories = paired;
    else faults.push({ file: path, fault: ["noDataDirectory"] });
  }
  const folders = [...found.directories.flatMap((one) => [one.dataFolder, one.logFolder]), ...found.unpaired];
  const others = all.filter((file) => (isDataFile(file) ? !folders.includes(parentOf(file)) : !isDiskFile(file)));
  const hasData = found.directories.some(({ dataFolder }) => dataFolder !== undefined) || found.unpaired.length > 0;
  return {
    ...found,
    directories,
    names,
    io,
    configFiles: all.filter(isRealConfigName),
    hasLogs: others.some((file) => !hasData || isLog(file, io)),
    faults: [...faults, ...found.unpaired.map((file): LocatedError => ({ file, fault: ["unpairedLogs"] }))],
  };
}

/** Without such a folder, a server would look empty or behind, or would not be counted. */
function mayHoldData(folder: string): boolean {
  const name = nameOf(folder);
  return /version-2|data|txn|zookeeper/i.test(name) || sidFromName(name, false) !== undefined;
}

/** Such as snapshot.1.log. In version-2, ZooKeeper itself takes it for a snapshot. */
function isTextLogNamedLikeData(file: string, io: FileSystem): boolean {
  return isDataFile(file) && nameOf(parentOf(file)) !== "version-2" && isLog(file, io);
}

/** Undefined after a fault. */
async function listFiles(
  path: string,
  unlistable: ReadonlySet<string>,
  io: FileSystem,
  faults: LocatedError[],
): Promise<string[] | undefined> {
  try {
    const kind = io.find(path);
    if (kind === "file" && isDataFile(path)) throw new InputError([{ file: path, fault: ["noDataDirectory"] }]);
    const files = kind === "directory" ? findFilesRecursively(path, io, () => true) : [path];
    // Reading reports why a file is missing, or why an archive could not be opened. A pattern stands for logs.
    const isUnreadable = (kind === undefined && !/[*?]/.test(path)) || io.archive?.(path) === "closed";
    if (isUnreadable && !isPipe(path)) for await (const _ of io.readBytes(path)) break;
    const myid = `${parentOf(path)}/myid`;
    if (nameOf(path) === "version-2" && io.find(myid) === "file") files.push(myid);
    files.push(...findLinkedData(files, unlistable, io));
    return files;
  } catch (error) {
    faults.push(...fileError(path, error).faults);
    return undefined;
  }
}

/** In the order of their sids. */
export async function readDisks(
  { directories, io }: DiskInputs,
  configs: readonly ConfigFile[],
  listener: LogListener,
): Promise<Disk[]> {
  const disks: Disk[] = [];
  for (const directory of directories) {
    const identity = await identify(directory, io);
    const paths = [directory.path, ...(directory.logFolder === undefined ? [] : [directory.logFolder])];
    disks.push({
      ...identity,
      directory: directory.path,
      paths,
      startup: await readDirectory(directory, directories, configs, createFileAccess(io, listener)),
    });
  }
  return disks.sort((a, b) => a.sid - b.sid);
}

async function identify({ path }: DataDirectory, io: FileSystem): Promise<Pick<Disk, "sid" | "isSidFromName">> {
  // "." may be a version-2 folder.
  const file = path === "." && !io.find("myid") && !io.find("version-2") ? "../myid" : `${path}/myid`;
  const isSidFromName = io.find(file) !== "file";
  const sid = isSidFromName ? sidFromName(path, false) : readMyidFile(file, await readInputText(file, io)).id;
  if (sid === undefined) throw new InputError([{ file: path, fault: ["noMyid"] }]);
  return { sid, isSidFromName };
}
