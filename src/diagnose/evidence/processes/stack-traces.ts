import { failurePatterns } from "../../../logs/patterns/failures.ts";
import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../pasted-text/split-into-lines.ts";

export interface StackTrace {
  /** The innermost exception. */
  readonly evidence: Evidence;
  /** "untold" if the text does not show where it was thrown. */
  readonly from: "start" | "elsewhere" | "untold";
}

const exceptionLine = /^\s*(?:Caused by: |Exception in thread "[^"]*" )?((?:[\w$]+\.)+[\w$]*(?:Exception|Error)\b.*)$/;
/** These are assumed to come from a starting server, even without a stack trace. */
const startupException =
  /DatadirException|QuorumPeerConfig[$.]ConfigException|data directory|\bmyid file is missing|not in the peer list|No snapshot found|SSL isn't supported/;
const frame = /^\s*at |^\s*\.\.\. \d+ more/;
/** An exception that is thrown elsewhere may not stop the server. */
const startupFrame =
  /\bat org\.apache\.zookeeper\.server\.(?:quorum\.QuorumPeerMain|ZooKeeperServerMain|quorum\.QuorumPeer\.start)\b/;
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

function belongsToLogMessage(line: string): boolean {
  if (systemdLine.test(line)) return false;
  return (
    logLine.test(line) ||
    frame.test(line) ||
    exceptionLine.test(line) ||
    failurePatterns.some(({ parse }) => parse(line.trim(), ""))
  );
}
