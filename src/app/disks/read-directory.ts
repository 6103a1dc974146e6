import { readMyidFile } from "../../diagnose/evidence/data-dir.ts";
import type { ConfigFile } from "../../diagnose/evidence/zoo-cfg.ts";
import { InputError } from "../../errors/input-error.ts";
import type { DataFile } from "../../formats/data-files/data-file.ts";
import { predictStartup } from "../../formats/data-files/predict-startup.ts";
import type { Startup } from "../../formats/data-files/startup.ts";
import { fileError } from "../files/file-errors.ts";
import type { Io } from "../files/io.ts";
import { readInputText } from "../input/load-scenario.ts";
import type { LogListener } from "../logs/warnings.ts";
import { type DataDirectory, findNearest, parentOf } from "./find-directories.ts";

/** @throws InputError if a file cannot be read */
export function readDirectory(
  { path, dataFolder, logFolder }: DataDirectory,
  configs: readonly ConfigFile[],
  io: Io,
  listener: LogListener,
): Promise<Startup> {
  const nearest = findNearest(path, configs, ({ file }) => file);
  // ZooKeeper turns the unknown keys of a zoo.cfg into Java properties.
  const isSet = (key: string, value: string) =>
    nearest.some(({ settings }) => settings.get(key)?.value.trim().toLowerCase() === value);
  const logHome = logFolder === undefined ? path : parentOf(logFolder);
  return predictStartup({
    data: dataFolder === undefined ? [] : listFolder(dataFolder, io, listener),
    dataLog: logFolder === undefined ? undefined : listFolder(logFolder, io, listener),
    trustsEmptySnapshot: isSet("snapshot.trust.empty", "true"),
    distrustsEmptyDatabase: isSet("db.autocreate", "false") && io.find(`${logHome}/initialize`) === undefined,
  });
}

/** Returns undefined if the myid file is missing, or has no number. */
export async function readMyid({ path }: DataDirectory, io: Io): Promise<number | undefined> {
  const file = `${path}/myid`;
  return io.find(file) === "file" ? readMyidFile(file, await readInputText(file, io)).id : undefined;
}

function listFolder(folder: string, io: Io, listener: LogListener): DataFile[] {
  const names = io.list(folder).flatMap(({ name, kind }) => (kind === "file" ? [name] : []));
  return names.sort().map((name) => {
    const path = `${folder}/${name}`;
    return { name, path, read: () => listener.watch({ file: path, chunks: readRaw(path, io) }).chunks };
  });
}

/** A file that we cannot read says nothing about the server, so the reader must not take it for a damaged one. */
async function* readRaw(path: string, io: Io): AsyncGenerator<Uint8Array> {
  try {
    yield* io.raw(path).part(0);
  } catch (error) {
    throw error instanceof InputError ? error : fileError(path, error);
  }
}
