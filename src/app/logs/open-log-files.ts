/** The logs that a command line names, opened as those of one ensemble. */

import { resolveLanguage } from "../../cli/options/language.ts";
import { LogNotices } from "../../cli/terminal/log-notices.ts";
import { formatProblem, InputError, type LocatedError } from "../../errors/input-error.ts";
import { summarizeErrors } from "../../errors/summarize.ts";
import { formatErrorCode } from "../../locales/format-error.ts";
import { errorMessagesOf, logMessagesOf } from "../../locales/index.ts";
import type { Language } from "../../locales/languages.ts";
import type { LogWarning } from "../../logs/model/record.ts";
import type { LogSource } from "../../logs/read/read-log.ts";
import type { Zone } from "../../logs/time/zone.ts";
import { sidsOf } from "../../trace/cluster/sids.ts";
import { findLogsCollectingErrors, openLog } from "../files/find-logs.ts";
import type { Io } from "../files/io.ts";
import { mountArchives } from "../files/mount-archives.ts";
import { findEnsembleConfig } from "./find-config.ts";
import { type OpenLogs, openLogs } from "./open-logs.ts";

/** Of logs of stand-alone servers: which these are, and the line that says so. */
export function formatStandaloneNotice({ alone }: OpenLogs, { words }: LogNotices): string {
  const [first] = alone;
  return words.alone(sidsOf(alone.filter(({ sid }) => sid >= 0)), `${first?.file}:${first?.line}`);
}

/** The files of a command that reads logs, with what is in archives among them; says on standard error which of these are damaged. */
export function mountLogArchives(
  names: readonly string[],
  { lang, config }: { readonly config?: string; readonly lang?: Language },
  io: Io,
): Promise<Io> {
  const notes = new LogNotices(logMessagesOf(resolveLanguage(lang, io.env)), io);
  return mountArchives(config === undefined ? names : [...names, config], io, (warning) => notes.warn(warning));
}

interface NamedLogs {
  readonly logs: OpenLogs;
  readonly notes: LogNotices;
  /** Whether some could not be read; the others are told all the same. */
  readonly isRefused: boolean;
}

/**
 * Opens logs, and says on standard error what there is to say of them.
 *
 * @param args as the user named them
 * @param command that is run, for the line that names another
 * @param begun the bytes of the first, where its beginning has been read
 * @throws InputError where there is no server's log among them, or they are of several ensembles
 */
export async function openLogFiles(
  args: readonly string[],
  options: { readonly config?: string; readonly tz?: Zone; readonly lang?: Language },
  command: "trace" | "explain",
  io: Io,
  begun?: LogSource["chunks"],
): Promise<NamedLogs> {
  const language = resolveLanguage(options.lang, io.env);
  const notes = new LogNotices(logMessagesOf(language), io);
  const texts = errorMessagesOf(language);
  const told = await findEnsembleConfig(args, options, notes.words, io);
  const { files: found, faults } = findLogsCollectingErrors(args, io);
  if (found.length === 0) throw new InputError(faults);
  const logFiles = found.filter((file) => !told.configs.includes(file));
  const files = logFiles.length > 0 ? logFiles : found;
  const refused = new Set<string | undefined>();
  const refuse = ({ fault, ...place }: LocatedError) => {
    refused.add(place.file);
    notes.refuse(formatProblem({ ...place, message: formatErrorCode(fault, texts) }));
  };
  // Of logs without elections it is said why, and no more.
  let early: LogWarning[] | undefined = [];
  const warn = (warning: LogWarning) => {
    if (refused.has(warning.file)) return;
    if (early) early.push(warning);
    else notes.warn(warning);
  };
  const sources = files.map((file, at) => {
    const source = begun && at === 0 ? { file, chunks: begun } : openLog(file, io, warn);
    return readable(notes.watching(source), refuse);
  });
  for (const fault of summarizeErrors(faults)) refuse(fault);
  for (const { file } of faults) refused.add(file);
  const logs = await openLogs(sources, told, { warn }, command);
  const { known, logged, alone } = logs;
  const isRefused = refused.size > 0;
  if (alone.length > 0) return { logs, notes, isRefused };
  if (told.note !== undefined) notes.note(told.note);
  const silent = files.filter((file) => !refused.has(file));
  const isNothing = silent.length > 0 && logged.size === 0;
  // Where no log has anything, that is the error.
  const said = early.filter(({ file, kind }) => !refused.has(file) && !(isNothing && kind === "nothing"));
  for (const warning of said) notes.warn(warning);
  early = undefined;
  if (isNothing) {
    throw new InputError(silent.map((file) => ({ file, fault: ["notServerLog"] })));
  }
  const first = Math.min(...logged);
  for (const [sid, ms] of logs.timeline.clocksApart) notes.note(notes.words.skew(sid, ms, first));
  const weightless = known.members.filter(({ weight, group }) => weight === 0 && group === undefined);
  if (weightless.length > 0) notes.note(notes.words.weightless(sidsOf(weightless)));
  if (known.members.some(({ inferred }) => inferred)) {
    notes.note(notes.words.inferred(known.members.map(({ sid }) => sid)));
  }
  return { logs, notes, isRefused };
}

/** A log as far as it can be read: one that is refused does not keep the others from being told. */
function readable({ file, chunks }: LogSource, refuse: (fault: LocatedError) => void): LogSource {
  async function* tolerant(): AsyncGenerator<Uint8Array> {
    try {
      yield* chunks;
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      for (const fault of error.faults) refuse(fault);
    }
  }
  return { file, chunks: tolerant() };
}
