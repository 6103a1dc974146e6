/** Finds the data directories in a list of paths. */

import { groupBy } from "../../core/lists.ts";
import { sidFromName } from "../logs/sid-from-name.ts";
import { isRealConfigName } from "../recognize-files.ts";
import { parseDataFileName } from "./data-files/data-file.ts";

export interface DataDirectory {
  /** The server's dataDir, where its myid file belongs. */
  readonly path: string;
  /** The folder with the snapshots and epoch files. Undefined for a server without data. */
  readonly dataFolder: string | undefined;
  /** The folder with the transaction logs, if the server has a dataLogDir. */
  readonly logFolder?: string;
}

export interface FoundDirectories {
  readonly directories: readonly DataDirectory[];
  /** Folders with transaction logs that could belong to several servers, or to none. */
  readonly unpaired: readonly string[];
  /** Folders with a backup of a server's data, which the server does not read. */
  readonly copies: readonly string[];
}

/** @param files paths with forward slashes */
export function findDataDirectories(files: readonly string[]): FoundDirectories {
  const homes = new Set(files.filter((file) => nameOf(file) === "myid").map(parentOf));
  const folders = findDataFolders(files, homes);
  const copies = findCopies(folders, homes);
  for (const { home } of copies) homes.delete(home);
  const inUse = folders.filter((folder) => !copies.includes(folder));
  const logFolders = inUse.filter((folder) => isLogFolder(folder, homes));
  const dataFolders = inUse.filter((folder) => !logFolders.includes(folder));
  const directories = new Map<string, DataDirectory>();
  for (const path of homes) directories.set(path, { path, dataFolder: undefined });
  for (const { home, path } of dataFolders) directories.set(home, { path: home, dataFolder: path });
  const unpaired: string[] = [];
  for (const { path, home } of logFolders) {
    const owner = findOwner(home, [...directories.values()]);
    if (owner && owner.logFolder === undefined) directories.set(owner.path, { ...owner, logFolder: path });
    else unpaired.push(path);
  }
  return { directories: [...directories.values()], unpaired, copies: copies.map(({ path }) => path) };
}

/** Gives a server the empty `version-2` folder of its dataLogDir. Undefined if the folder fits no server. */
export function addEmptyLogFolder(directories: readonly DataDirectory[], folder: string): DataDirectory[] | undefined {
  const owner = findOwner(parentOf(folder), directories);
  if (!owner || owner.logFolder !== undefined || owner.path === parentOf(folder)) return undefined;
  return directories.map((one) => (one === owner ? { ...one, logFolder: folder } : one));
}

interface DataFolder {
  readonly path: string;
  /** The dataDir or dataLogDir that it belongs to. */
  readonly home: string;
  readonly hasEpochs: boolean;
  readonly hasSnapshots: boolean;
}

/** A copy of `version-2` may have another name, unless it is a backup such as `version-2.bak` in a dataDir. */
function findDataFolders(files: readonly string[], homes: ReadonlySet<string>): DataFolder[] {
  const all = groupBy(files.filter(isDataFile), parentOf).map((group) => {
    const path = parentOf(group[0]);
    const names = group.map(nameOf);
    return {
      path,
      home: nameOf(path) === "version-2" ? parentOf(path) : path,
      hasEpochs: names.some(isEpochName),
      hasSnapshots: names.some((name) => parseDataFileName(name)?.which === "snapshot"),
    };
  });
  const regular = all.filter(({ path, home }) => path !== home);
  const isBesideData = ({ path }: DataFolder) =>
    regular.some(({ home }) => home === path || home === parentOf(path)) ||
    (homes.has(parentOf(path)) && !homes.has(path));
  return all.filter((folder) => regular.includes(folder) || (folder.hasSnapshots && !isBesideData(folder)));
}

function findCopies(folders: readonly DataFolder[], homes: ReadonlySet<string>): DataFolder[] {
  const dataFolders = folders.filter((folder) => !isLogFolder(folder, homes));
  const originals = dataFolders.map(({ home }) => home).filter((home) => homes.has(home));
  const isCopy = (folder: DataFolder): boolean => {
    const { home } = folder;
    if (originals.some((original) => isNamedAsCopy(home, original, homes.has(home)))) return true;
    if (!dataFolders.includes(folder)) {
      const nearest = findNearest(home, dataFolders, (one) => one.home);
      return nearest.length > 0 && nearest.every(isCopy);
    }
    if (homes.has(home)) return false;
    if ([...homes].some((other) => isInside(home, other))) return true;
    // Without a server's number in the path, the folder may be that of another server.
    return sidFromName(home, false) !== undefined && originals.some((original) => isBeside(home, original));
  };
  return folders.filter(isCopy);
}

/** As `zk1/backup` is beside `zk1/data`. `zk2` is not beside `zk1`, because it names another server. */
function isBeside(home: string, original: string): boolean {
  return isInside(home, parentOf(original)) && sidFromName(home, false) === sidFromName(original, false);
}

const copyName = /backup|(?<![a-z])(?:bak|old|orig|copy)(?![a-z])/i;

function isNamedAsCopy(home: string, original: string, hasMyid: boolean): boolean {
  const ownPart = home.slice(original.lastIndexOf("/") + 1);
  if (!isBeside(home, original) || !copyName.test(ownPart) || copyName.test(nameOf(original))) return false;
  // A server's own name may be `backup`, so with a myid file the path must also point to the original.
  return !hasMyid || sidFromName(home, false) !== undefined || ownPart.split(/[/._-]/).includes(nameOf(original));
}

export function isDiskFile(file: string): boolean {
  return nameOf(file) === "myid" || isDataFile(file) || isRealConfigName(file);
}

export function isDataFile(path: string): boolean {
  const name = nameOf(path);
  return isEpochName(name) || parseDataFileName(name) !== undefined;
}

export function isEpochName(name: string): boolean {
  return name === "currentEpoch" || name === "acceptedEpoch";
}

/** A dataLogDir that has snapshots by mistake is known only by its name. */
function isLogFolder({ home, hasEpochs, hasSnapshots }: DataFolder, homes: ReadonlySet<string>): boolean {
  return !homes.has(home) && !hasEpochs && (!hasSnapshots || /(?:data|txn?)[-_]?log/i.test(nameOf(home)));
}

/** The nearest dataDir, whose path must have the same numbers: `datalog-zk-1` belongs to `data-zk-1`. */
function findOwner(logHome: string, directories: readonly DataDirectory[]): DataDirectory | undefined {
  const numbersOf = (path: string) => path.match(/\d+/g)?.join();
  const nearest = findNearest(logHome, directories, ({ path }) => path);
  const isNamedAlike = ({ path }: DataDirectory) => numbersOf(path) === numbersOf(logHome);
  const [owner, other] = nearest.filter((one) => isNamedAlike(one) || isInside(logHome, one.path));
  return other ? undefined : owner;
}

/** Returns the items whose paths share the most folders with `path`. */
export function findNearest<T>(path: string, items: readonly T[], pathOf: (item: T) => string): T[] {
  const parts = path.split("/");
  const countShared = (item: T) => {
    const others = pathOf(item).split("/");
    const firstDifference = parts.findIndex((part, at) => part !== others[at]);
    return firstDifference < 0 ? parts.length : firstDifference;
  };
  const most = Math.max(...items.map(countShared));
  return items.filter((item) => countShared(item) === most);
}

function isInside(path: string, folder: string): boolean {
  return folder === "." ? !/^(?:\/|\.\.|[a-z]:)/i.test(path) : path.startsWith(`${folder}/`);
}

export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}

export function parentOf(path: string): string {
  const end = path.lastIndexOf("/");
  return end < 0 ? "." : path.slice(0, Math.max(end, 1));
}
