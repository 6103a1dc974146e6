import type { LocatedError } from "../../../core/errors/input-error.ts";
import type { DiskAccess } from "../../data-directories/read-directory.ts";
import type { LogListener } from "../../logs/listener.ts";
import type { LogSource } from "../../logs/read/read-log.ts";
import type { LogWarning, Warn } from "../../logs/records.ts";
import type { TimeArgument } from "../../logs/time/since-and-until.ts";
import type { Zone } from "../../logs/time/time-zone.ts";
import type { Reread } from "../evidence/client-sessions.ts";
import { Period } from "../model/period.ts";
import { type ClassifiedFiles, classifyFiles, type FoundFiles } from "./classify-files.ts";
import { LogTraits } from "./collector.ts";
import { addDirectories, findGivenDirectories } from "./diagnose-disks.ts";
import { findMiddleFiles } from "./middle-files.ts";

/** Rejects a text that is not a scenario. It is passed in, because it knows the protocols of another wing. */
export type ScenarioReader = (text: string, file: string) => Promise<unknown>;

export interface DiagnosisOptions extends FoundFiles {
  readonly open: (file: string, warn: Warn) => LogSource;
  /** The time zone of timestamps that have none. */
  readonly zone: Zone;
  readonly listener?: Pick<LogListener, "warn" | "notify"> | undefined;
  readonly readScenario: ScenarioReader;
  /** The kinds in `--ignore`. An ensemble with only these can still count as healthy. */
  readonly ignored?: ReadonlySet<string> | undefined;
  /** Problems that ended before this time are not reported. */
  readonly since?: TimeArgument | undefined;
  /** Log lines after this time are ignored. */
  readonly until?: TimeArgument | undefined;
  /** As after a truncated archive. */
  readonly mayLackFiles?: boolean | undefined;
  /** For each path that led to no file, such as a folder without logs. */
  readonly emptyArgumentErrors?: readonly LocatedError[] | undefined;
  /** A stream cannot be read a second time. */
  readonly hasStream?: boolean | undefined;
  /** The arguments, if they lead only to data directories and configurations. `explain` takes them as they are. */
  readonly diskArguments?: readonly string[] | undefined;
  /** Without it, data directories are not read. */
  readonly disks?: DiskAccess | undefined;
}

/** The state that the stages of one diagnosis share. */
export interface Reading extends DiagnosisOptions {
  readonly files: readonly string[];
  readonly classified: ClassifiedFiles;
  readonly period: Period;
  /** By file name. They are complete once the file has been read. */
  readonly traits: ReadonlyMap<string, LogTraits>;
  readonly warn: Warn;
  /** Undefined if the input has a stream. */
  readonly reread: Reread | undefined;
}

/** Decides what each file is, and reads all but the logs. */
export async function classifyInput(files: readonly string[], options: DiagnosisOptions): Promise<Reading> {
  const { open, zone, listener, disks } = options;
  const traits = new Map(files.map((file) => [file, new LogTraits()]));
  const warn = (warning: LogWarning) => {
    traits.get(warning.file)?.add(warning);
    // The diagnosis reports these two itself.
    if (warning.kind !== "nothing" && warning.kind !== "same-server") listener?.warn(warning);
  };
  const openQuietly = (file: string) => open(file, () => {});
  const reread = options.hasStream ? undefined : (file: string) => openQuietly(file).chunks;
  const period = new Period(options.since, options.until, zone);

  const directories = disks ? findGivenDirectories(files) : [];
  const inDirectories = new Set(directories.flatMap((directory) => directory.files));
  const others = files.filter((file) => !inDirectories.has(file));
  const middleFiles = await findMiddleFiles(others, openQuietly, period, zone);
  const found = await classifyFiles(others, (file) => open(file, warn), options, warn, reread, middleFiles);
  const classified = dropPartialFiles(found, traits);
  if (disks) await addDirectories(classified, directories, disks, options.mayLackFiles ?? false, options.diskArguments);
  return { ...options, files, classified, period, traits, warn, reread };
}

/** A part of a log still shows what happened. A part of a configuration shows problems that it lacks, and hides others. */
function dropPartialFiles(classified: ClassifiedFiles, traits: Reading["traits"]): ClassifiedFiles {
  const logs = new Set(classified.sources.map(({ source }) => source.file));
  const partial = new Set([...traits.keys()].filter((file) => traits.get(file)?.isEndMissing && !logs.has(file)));
  const errors = Array.from(partial, (file): LocatedError => ({ file, fault: ["partlyUnpacked"] }));
  const inputFiles = classified.inputFiles.filter(({ file }) => !partial.has(file));
  return { ...classified, inputFiles, unusable: [...classified.unusable, ...errors] };
}
