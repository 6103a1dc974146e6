/** Exceptions that were copied without the message above them, as people do who have found the line that matters. */

import { failurePatterns } from "../../../logs/messages/index.ts";
import type { Evidence } from "../../model/finding.ts";
import type { Document } from "../document/document.ts";

export interface StackTrace {
  /** The innermost of those that belong together: it is the cause. */
  readonly evidence: Evidence;
  /** Where it came from: from where a server starts, from elsewhere, or nothing says. */
  readonly from: "start" | "elsewhere" | "untold";
}

const thrown = /^\s*(?:Caused by: |Exception in thread "[^"]*" )?((?:[\w$]+\.)+[\w$]*(?:Exception|Error)\b.*)$/;
/** What only a server says that starts. */
const ofStart =
  /DatadirException|ConfigException|data directory|\bmyid file is missing|not in the peer list|No snapshot found|SSL isn't supported/;
const frame = /^\s*at |^\s*\.\.\. \d+ more/;
/** What is thrown elsewhere a server may survive. */
const starting =
  /\bat org\.apache\.zookeeper\.server\.(?:quorum\.QuorumPeerMain|ZooKeeperServerMain|quorum\.QuorumPeer\.start)\b/;
/** What the journal puts before each line. */
const journal = /^\S.{0,80}? [\w@.-]+\[\d+\]: (?=\S)/;
const logged = /\b(?:INFO|WARN|ERROR|DEBUG|FATAL)\b|\d:\d\d:\d\d/;
const ofSystem = /\bsystemd\[\d+\]: /;

export function readStackTraces(document: Document): StackTrace[] {
  if (!/Exception|Error/.test(document.text)) return [];
  const found: StackTrace[] = [];
  const { lines } = document;
  let isOpen = false;
  for (const [at, written] of lines.entries()) {
    const line = written.replace(journal, "");
    const last: StackTrace | undefined = isOpen ? found.pop() : undefined;
    const said = thrown.exec(line)?.[1]?.trim();
    if (frame.test(line)) {
      if (last) found.push({ ...last, from: last.from === "start" || starting.test(line) ? "start" : "elsewhere" });
      continue;
    }
    if (last && said === undefined) found.push(last);
    isOpen = said !== undefined && (last !== undefined || !isMessage(lines[at - 1] ?? ""));
    if (!isOpen) continue;
    const evidence = document.evidenceAt(at, said);
    found.push({ from: last?.from ?? (ofStart.test(evidence.text) ? "start" : "untold"), evidence });
  }
  return found;
}

/** Whether a line is the message of a log to which an exception below belongs. */
function isMessage(line: string): boolean {
  if (ofSystem.test(line)) return false;
  return (
    logged.test(line) ||
    frame.test(line) ||
    thrown.test(line) ||
    failurePatterns.some(({ parse }) => parse(line.trim(), ""))
  );
}
