/** Exceptions that were pasted without their log message. */

import { failurePatterns } from "../../../logs/patterns/failures.ts";
import type { Evidence } from "../../model/finding.ts";
import { isFromStandaloneServer } from "../../parse/java-errors.ts";
import type { Document } from "../pasted-text/document.ts";

export interface StackTrace {
  /** The innermost exception. */
  readonly evidence: Evidence;
  /** "untold" if the text does not show where it was thrown. */
  readonly from: "start" | "elsewhere" | "untold";
  /** The Compose prefix of its lines names a ZooKeeper container. */
  readonly isInServerContainer: boolean;
  /** A frame shows that a standalone server threw it. */
  readonly isStandalone: boolean;
}

const exceptionLine = /^\s*(?:Caused by: |Exception in thread "[^"]*" )?((?:[\w$]+\.)+[\w$]*(?:Exception|Error)\b.*)$/;
/** These are assumed to come from a starting server, even without a stack trace. */
const startupException =
  /DatadirException|(?:QuorumPeerConfig[$.]|zookeeper\.common\.)ConfigException|data directory|\bmyid file is missing|not in the peer list|No snapshot found|SSL isn't supported/;
const frame = /^\s*at |^\s*\.\.\. \d+ more/;
/** An exception that is thrown elsewhere may not stop the server. */
const startupFrame =
  /\bat org\.apache\.zookeeper\.server\.(?:quorum\.QuorumPeerMain|ZooKeeperServerMain|quorum\.QuorumPeer\.start)\b/;
const journalPrefix = /^\S.{0,80}? [\w@.-]+\[\d+\]: (?=\S)/;
const composePrefix = /^([\w.-]+) +\| ?/;
const serverContainer = /(?:^|[_.-])(?:zk|zoo|zookeeper)[_.-]?\d*(?:[_.-]\d+)?$/i;
const logLine = /\b(?:INFO|WARN|ERROR|DEBUG|FATAL)\b|\d:\d\d:\d\d/;
const systemdLine = /\bsystemd\[\d+\]: /;

export function readStackTraces(document: Document): StackTrace[] {
  if (!/Exception|Error/.test(document.text)) return [];
  const found: StackTrace[] = [];
  /** The trace that the next line may continue. */
  let open: StackTrace | undefined;
  for (const { at, line, above, isInServerContainer } of linesOfServers(document)) {
    if (frame.test(line)) {
      if (open) open = addFrame(open, line);
      continue;
    }
    const exception = exceptionLine.exec(line)?.[1]?.trim();
    if (exception === undefined) {
      if (open) found.push(open);
      open = undefined;
    } else if (open || !belongsToLogMessage(above)) {
      const evidence = document.evidenceAt(at, exception);
      const from = open?.from ?? (startupException.test(evidence.text) ? "start" : "untold");
      open = { from, evidence, isInServerContainer, isStandalone: open?.isStandalone ?? false };
    }
  }
  return open ? [...found, open] : found;
}

function addFrame(trace: StackTrace, line: string): StackTrace {
  const from = trace.from === "start" || startupFrame.test(line) ? "start" : "elsewhere";
  return { ...trace, from, isStandalone: trace.isStandalone || isFromStandaloneServer(line) };
}

/** Removes line prefixes, and skips other containers, whose exceptions say nothing about the servers. */
function* linesOfServers({ lines }: Document) {
  let above = "";
  for (const [at, whole] of lines.entries()) {
    const container = composePrefix.exec(whole)?.[1];
    const text = whole.replace(composePrefix, "");
    if (container === undefined || serverContainer.test(container))
      yield { at, line: text.replace(journalPrefix, ""), above, isInServerContainer: container !== undefined };
    above = text;
  }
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
