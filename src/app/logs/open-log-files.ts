import { InputError, type LocatedError, summarizeErrors } from "../../errors/input-error.ts";
import type { LogSource } from "../../logs/read/read-log.ts";
import type { LogWarning } from "../../logs/records.ts";
import type { Zone } from "../../logs/time/time-zone.ts";
import { sidsOf } from "../../trace/lists.ts";
import { mountArchives } from "../files/archives.ts";
import { findLogsCollectingErrors, openLog, toForwardSlashes } from "../files/find-log-files.ts";
import type { Io } from "../files/io.ts";
import type { Context } from "../input/caller.ts";
import { findEnsembleConfig } from "./find-zoo-cfg.ts";
import { type OpenLogs, openLogs } from "./identify-logs.ts";
import type { LogContext, LogListener } from "./warnings.ts";

export async function mountLogArchives(
  names: readonly string[],
  config: string | undefined,
  context: LogContext,
): Promise<Io> {
  const listener = context.createLogListener();
  return mountArchives(config === undefined ? names : [...names, config], context.io, (warning) =>
    listener.warn(warning),
  );
}

interface OpenLogFiles {
  readonly logs: OpenLogs;
  /** The readable files are still used. */
  readonly hasUnreadableFiles: boolean;
}

interface OpenLogOptions {
  /** The command to suggest in the error about several ensembles. */
  readonly command: "trace" | "explain";
  readonly config?: string;
  readonly tz?: Zone;
  /** Set if the caller has already started to read the first log. */
  readonly firstLogChunks?: LogSource["chunks"] | undefined;
}

/** @throws InputError if there is no server log, or if the logs belong to several ensembles */
export async function openLogFiles(
  args: readonly string[],
  options: OpenLogOptions,
  context: Context,
  listener: LogListener,
): Promise<OpenLogFiles> {
  const { command, firstLogChunks } = options;
  const { io } = context;
  const paths = args.map((arg) => toForwardSlashes(arg, io));
  const ensemble = await findEnsembleConfig(paths, options, context);
  const { files: found, faults } = findLogsCollectingErrors(args, io);
  if (found.length === 0) throw new InputError(faults);
  const logFiles = found.filter((file) => !ensemble.configs.includes(file));
  const files = logFiles.length > 0 ? logFiles : found;
  const unreadableFiles = new Set<string | undefined>();
  const reportUnreadable = (error: LocatedError) => {
    unreadableFiles.add(error.file);
    listener.reportError(error);
  };
  // Warnings are held back, and dropped if the servers turn out to run standalone.
  let pendingWarnings: LogWarning[] | undefined = [];
  const warn = (warning: LogWarning) => {
    if (unreadableFiles.has(warning.file)) return;
    if (pendingWarnings) pendingWarnings.push(warning);
    else listener.warn(warning);
  };
  const sources = files.map((file, at) => {
    const source = firstLogChunks && at === 0 ? { file, chunks: firstLogChunks } : openLog(file, io, warn);
    return catchReadErrors(listener.watch(source), reportUnreadable);
  });
  for (const fault of summarizeErrors(faults)) reportUnreadable(fault);
  for (const { file } of faults) unreadableFiles.add(file);
  const logs = await openLogs(sources, ensemble, { warn }, command);
  const { known, logged, standaloneRecords } = logs;
  const hasUnreadableFiles = unreadableFiles.size > 0;
  if (standaloneRecords.length > 0) return { logs, hasUnreadableFiles };
  if (ensemble.notice) listener.notify(ensemble.notice);
  const readableFiles = files.filter((file) => !unreadableFiles.has(file));
  const hasNoServerLog = readableFiles.length > 0 && logged.size === 0;
  // Skip the warnings that are also reported as errors.
  const warningsToReport = pendingWarnings.filter(
    ({ file, kind }) => !unreadableFiles.has(file) && !(hasNoServerLog && kind === "nothing"),
  );
  for (const warning of warningsToReport) listener.warn(warning);
  pendingWarnings = undefined;
  if (hasNoServerLog) {
    throw new InputError(readableFiles.map((file) => ({ file, fault: ["notServerLog"] })));
  }
  const reference = Math.min(...logged);
  for (const [sid, ms] of logs.timeline.clocksApart) listener.notify({ kind: "clock-skew", sid, ms, reference });
  const weightless = known.members.filter(({ weight, group }) => weight === 0 && group === undefined);
  if (weightless.length > 0) listener.notify({ kind: "zero-weight", sids: sidsOf(weightless) });
  if (known.members.some(({ inferred }) => inferred)) {
    listener.notify({ kind: "members-inferred", sids: known.members.map(({ sid }) => sid) });
  }
  return { logs, hasUnreadableFiles };
}

/** A read error goes to `onError`, so that the other logs can still be read. */
function catchReadErrors({ file, chunks }: LogSource, onError: (fault: LocatedError) => void): LogSource {
  async function* tolerant(): AsyncGenerator<Uint8Array> {
    try {
      yield* chunks;
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      for (const fault of error.faults) onError(fault);
    }
  }
  return { file, chunks: tolerant() };
}
