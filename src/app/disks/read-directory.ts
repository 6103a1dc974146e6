import type { ConfigFile } from "../../diagnose/evidence/zoo-cfg.ts";
import type { DataFile, Gunzip } from "../../formats/data-files/data-file.ts";
import { predictStartup } from "../../formats/data-files/predict-startup.ts";
import type { Startup } from "../../formats/data-files/startup.ts";
import { type DataDirectory, findNearest, parentOf } from "./find-directories.ts";

/** The command reads real files, and the library reads files in memory. */
export interface DiskAccess {
  /** Reading a file throws InputError if it fails. */
  list(folder: string): DataFile[];
  exists(path: string): boolean;
  readonly gunzip: Gunzip;
}

export function readDirectory(
  { path, dataFolder, logFolder }: DataDirectory,
  configs: readonly ConfigFile[],
  access: DiskAccess,
): Promise<Startup> {
  const nearest = findNearest(path, configs, ({ file }) => file);
  // ZooKeeper turns the unknown keys of a zoo.cfg into Java properties.
  const isSet = (key: string, value: string) =>
    nearest.some(({ settings }) => settings.get(key)?.value.trim().toLowerCase() === value);
  const logHome = logFolder === undefined ? path : parentOf(logFolder);
  return predictStartup({
    data: dataFolder === undefined ? [] : access.list(dataFolder),
    dataLog: logFolder === undefined ? undefined : access.list(logFolder),
    gunzip: access.gunzip,
    trustsEmptySnapshot: isSet("snapshot.trust.empty", "true"),
    distrustsEmptyDatabase: isSet("db.autocreate", "false") && !access.exists(`${logHome}/initialize`),
  });
}
