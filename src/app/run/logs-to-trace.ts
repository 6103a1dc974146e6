/** Converts server logs to a trace, so that `explain` and `quiz` can read them. */

import { readFileHead } from "../../diagnose/input/peek-file-start.ts";
import type { LogRecord } from "../../logs/model/record.ts";
import type { LogSource } from "../../logs/read/read-log.ts";
import { isSentence } from "../../scenario/importers/prose/is-sentence.ts";
import type { AnyLine } from "../../trace/format/protocol-events.ts";
import type { Io } from "../files/io-interface.ts";
import { headLength, isLogName } from "../files/recognize-logs.ts";
import { startsLikeTrace } from "../input/open-trace.ts";
import type { LogContext } from "../logs/log-reading-notices.ts";
import { openLogFiles } from "../logs/open-log-files.ts";
import { traceElections } from "../logs/read-elections.ts";
import type { Source } from "./explain.ts";

/** Returns whether an argument is a directory, a mounted archive or a glob pattern, which can only refer to logs. */
export function isDirectoryOrPattern(name: string, io: Io): boolean {
  if (name === "-") return io.archive?.(name) === "open";
  const found = io.find(name);
  return found === "directory" || (found === undefined && /[*?]/.test(name) && !isSentence(name));
}

/**
 * Checks that a file named like a log is not really a trace or a scenario.
 *
 * @returns the result, and an `Io` that replays the bytes already read, because a pipe can be read only once
 */
export async function detectLogFile(name: string, io: Io): Promise<{ readonly isLog: boolean; readonly io: Io }> {
  if (name === "-" || !isLogName(name) || io.find(name) !== "file") return { isLog: false, io };
  try {
    const { head: all, rest } = await readFileHead(io.readBytes(name));
    const head = all.slice(0, headLength);
    const readBytes: Io["readBytes"] = (file) => (file === name ? rest : io.readBytes(file));
    return { isLog: !startsLikeTrace(head) && !describesServers.test(head), io: { ...io, readBytes } };
  } catch {
    // If the file cannot be read, treat it as a log. The log reader then reports the error.
    return { isLog: true, io };
  }
}

/** Matches the `servers` field that every scenario file has. */
const describesServers = /^[\s{"]*(?:servers|服务器)"?\s*[:：]/m;

/** Logs that have no election to explain. */
export interface NoElection {
  /**
   * The log records in which servers report that they run standalone. Empty if no log could be read. In that case, the
   * read error has already been printed.
   */
  readonly standalone: readonly LogRecord[];
}

/**
 * Returns the last election in the logs as a trace.
 *
 * @param begun the bytes of the first log, if the caller has already started to read it
 */
export async function openLogsAsSource(
  names: readonly string[],
  context: LogContext,
  begun?: LogSource["chunks"],
): Promise<{ readonly source: Source } | NoElection> {
  const listener = context.createLogListener();
  const { logs } = await openLogFiles(names, { command: "explain", begun }, context, listener);
  if (logs.alone.length > 0 || logs.logged.size === 0) return { standalone: logs.alone };
  const lines: AnyLine[] = [];
  const { shown, elections } = await traceElections(logs, null, (line) => lines.push(line));
  listener.end();
  if (shown < elections) listener.notify({ kind: "last-election-only", elections });
  const name = names.join(" ");
  return { source: { kind: "trace", name, protocol: "zookeeper", lines: numberLines(lines) } };
}

async function* numberLines(lines: readonly AnyLine[]) {
  yield lines.map((line, at) => ({ line, place: at + 1 }));
}
