/** Reads exceptions that were pasted without the log message above them. */

import { failurePatterns } from "../../../logs/patterns/failures.ts";
import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../pasted-text/split-into-lines.ts";

export interface StackTrace {
  /** The innermost exception in the stack trace's "Caused by" chain. */
  readonly evidence: Evidence;
  /**
   * Where the exception was thrown: in the server's startup code, elsewhere, or "untold" if the text does not show it.
   */
  readonly from: "start" | "elsewhere" | "untold";
}

const exceptionLine = /^\s*(?:Caused by: |Exception in thread "[^"]*" )?((?:[\w$]+\.)+[\w$]*(?:Exception|Error)\b.*)$/;
/** Matches exceptions that are assumed to come from a starting server, even without a stack trace. */
const startupException =
  /DatadirException|QuorumPeerConfig[$.]ConfigException|data directory|\bmyid file is missing|not in the peer list|No snapshot found|SSL isn't supported/;
const frame = /^\s*at |^\s*\.\.\. \d+ more/;
/** Matches a stack trace line from the server's startup code. An exception thrown elsewhere may not stop the server. */
const startupFrame =
  /\bat org\.apache\.zookeeper\.server\.(?:quorum\.QuorumPeerMain|ZooKeeperServerMain|quorum\.QuorumPeer\.start)\b/;
/** The prefix that journalctl adds to each line. */
const journalPrefix = /^\S.{0,80}? [\w@.-]+\[\d+\]: (?=\S)/;
const logLine = /\b(?:INFO|WARN|ERROR|DEBUG|FATAL)\b|\d:\d\d:\d\d/;
const systemdLine = /\bsystemd\[\d+\]: /;

export function readStackTraces(document: Document): StackTrace[] {
  if (!/Exception|Error/.test(document.text)) return [];
  const found: StackTrace[] = [];
  const { lines } = document;
  let isOpen = false;
  for (const [at, rawLine] of lines.entries()) {
    const line = rawLine.replace(journalPrefix, "");
    const last: StackTrace | undefined = isOpen ? found.pop() : undefined;
    const exception = exceptionLine.exec(line)?.[1]?.trim();
    if (frame.test(line)) {
      if (last) found.push({ ...last, from: last.from === "start" || startupFrame.test(line) ? "start" : "elsewhere" });
      continue;
    }
    if (last && exception === undefined) found.push(last);
    isOpen = exception !== undefined && (last !== undefined || !belongsToLogMessage(lines[at - 1] ?? ""));
    if (!isOpen) continue;
    const evidence = document.evidenceAt(at, exception);
    found.push({ from: last?.from ?? (startupException.test(evidence.text) ? "start" : "untold"), evidence });
  }
  return found;
}

/** Returns whether a line is part of a log message, including the message's stack trace. */
function belongsToLogMessage(line: string): boolean {
  if (systemdLine.test(line)) return false;
  return (
    logLine.test(line) ||
    frame.test(line) ||
    exceptionLine.test(line) ||
    failurePatterns.some(({ parse }) => parse(line.trim(), ""))
  );
}
