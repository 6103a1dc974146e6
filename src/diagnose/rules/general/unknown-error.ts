/** Errors that no rule knows: where nothing else is found they are told as they are, also of a server that serves. */
import { failurePatterns } from "../../../logs/messages/index.ts";
import { persistentErrorPattern } from "../../../logs/messages/persistent-errors.ts";
import { sidsOf } from "../../../trace/cluster/sids.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import { isZooKeeperLine, type LastError, type TailBuffer } from "../../evidence/server-log/tail-summary.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import type { Finding } from "../../model/finding.ts";
import { evidenceAt } from "../../model/occurrence.ts";
import { classifyDiskError, exceptionMessageOf } from "../../parse/java-errors.ts";

/** What concerns single clients, or comes of a server that stops: a learner says "Failed connect to" of a leader that is gone. */
const ofOthers =
  /\b(?:clients?(?! port| certificate)|sessions?|session 0x|handshake|selection key|command|purging|[Ii]nterrupted|socket)\b|^Unexpected [Ee]xception:? ?$|^Failed connect to \//;
/** Errors of which nothing comes: of quotas, of what is closed, and of one server line. */
const idle =
  /^Missing (?:node|stat|count|quota|limit)|^Failed to set parent cversion|^(?:Error|Exception) while closing|^Error closing|^Dumping request|^not all the |only one server specified/;
/**
 * The same while a server serves: what a connection between servers, or to a client, ends with, and what ZooKeeper itself
 * goes on after; sockets, threads that stop, JMX.
 */
const whileServing: readonly RegExp[] = [
  /^Exception while (?:sending packets|connecting to quorum learner|submitting quorum connection)|^No queue of incoming messages/,
  /^Unable to (?:access socket|insert )|^Failed to send last message|^BufferUnderflowException|^(?:Got a short|Read only \d+ bytes)/,
  /^(?:connectToLeader|initLimit) exceeded|^Failed connect to |^Unexpected (?:exception causing shutdown|interruption)|^Next packet was supposed|^Unhandled scenario for peer|^LearnerHandler is too far behind/,
  /^Committed request not found|^Received an UPTODATE|^Attempting to start sending thread|^Oracle is not set|^Somehow session/,
  /^Error (?:sending data|serializing|cancelling)|^IO exception while sending|^IOException : |^FIXMSG|^channelRead\(\)/,
  /^Unexpected (?:null set for )?remote address|^Unexpected exception during unregister|^Problems while registering|dispose\(\) failed/,
];
/** Only who asked for it has something of it. */
const ofRequest =
  /^(?:Failed|Unable) to process|^Uncaught exception in authWriteRequest|^Invalid OpCode|^Missing AuthenticationProvider/;
const ofClosing =
  /RejectedExecution|CancelledKey|ClosedChannel|AsynchronousClose|Interrupted|Socket closed|Broken pipe|Connection reset/;

/** Of each log after which its server did not come to serve, the first of the last errors that nobody knows. */
export function unknownErrorFindings({ logs, tallies }: Facts): Finding[] {
  // One that runs by itself serves, and says nothing of it.
  if (tallies.of("stand-alone").length > 0) return [];
  const last = logs.flatMap(({ sid, lastErrors, service }) => {
    const first = service.isDone ? undefined : lastErrors.find(isUnknown);
    return first ? [{ sid, ...first }] : [];
  });
  return groupBy(last, ({ said, reason }) => `${said.text} ${reason}`).map((group) => {
    const [{ said, reason }] = group;
    const seen = group.map((one) => singleOccurrence(one.said));
    return findingFromLogs("warning", sidsOf(group), seen, {
      kind: "unknown-error",
      said: said.text,
      reason: reason && exceptionMessageOf(reason),
    });
  });
}

/** So many different ones of a server are told; whatever else there is has the same cause, or is one of many troubles. */
const mostOfServer = 3;

/** Errors of servers that had a leader by then, or led, and went on: those of a start, or an election, are over. */
export function errorsWhileServing({ logs, tallies }: Facts): Finding[] {
  const seen = logs.flatMap(({ sid, stream, start, errors, state, looking, foundMs, exit }) => {
    if (state === undefined || looking || exit) return [];
    const late = errors.filter((one) => (one.said.ms ?? 0) >= foundMs);
    const isKnown = (line: number) => late.some(({ said }) => said.line === line);
    // Of the end of a log all are known, of the rest those that last.
    const lasting = tallies.of("lasting-error").flatMap(({ first, last, cause, stream: of }): LastError[] => {
      const isOver = (last.ms ?? 0) < (start?.ms ?? 0) || isKnown(first.line) || isKnown(last.line);
      return of !== stream || isOver ? [] : [{ said: first, reason: cause === "" ? null : cause, isOurs: true }];
    });
    const own = [...lasting, ...late];
    const unknown = own.filter((one) => isUnknown(one) && !whileServing.some((known) => known.test(one.said.text)));
    return groupBy(unknown, wordsOf)
      .slice(0, mostOfServer)
      .flatMap((group) => group.map((one) => ({ sid, ...one })));
  });
  return groupBy(seen, wordsOf).map((group) => {
    const [{ said, reason }] = group;
    const detail = {
      kind: "unknown-error",
      said: said.text,
      reason: reason && exceptionMessageOf(reason),
      serves: true,
    } as const;
    const lines = group.map((one) => singleOccurrence(one.said));
    return findingFromLogs(ofRequest.test(said.text) ? "note" : "warning", sidsOf(group), lines, detail);
  });
}

/** What it says, whatever it says that of: ids and numbers differ from line to line. */
function wordsOf({ said, reason }: LastError): string {
  return `${said.text} ${reason}`.replace(/\d[\da-fx]*/g, "0");
}

/** Where a line has its level, and where its message begins. */
const level = /^.{0,200}?\b(?:ERROR|FATAL|SEVERE)\b[\]:]?\s*(?:\[[^\]]*(?:\[[^\]]*\])?[^\]]*\]\s*)?(?:- )?/;
const thrown = /^(?:Caused by: )?((?:[\w$]+\.)+[\w$]*(?:Exception|Error)\b.*)$/;

/** The first error of a short log in which nothing is known. */
export function errorsInLogsWithoutElections(
  quiet: readonly { readonly file: string; readonly tail: TailBuffer; readonly sid: number | undefined }[],
): Finding[] {
  return quiet.flatMap(({ file, tail, sid }): Finding[] => {
    const lines = tail.isWhole ? tail.text.split("\n") : [];
    const errors = lines.flatMap((line, at) =>
      level.test(line) && isZooKeeperLine(line) ? [errorAt(at, lines, file)] : [],
    );
    const first = errors.find(isUnknown);
    if (!first) return [];
    const { said, reason } = first;
    const detail = { kind: "unknown-error", said: said.text, reason: reason && exceptionMessageOf(reason) } as const;
    return [findingFromLogs("warning", sid === undefined ? [] : [sid], [singleOccurrence(said)], detail)];
  });
}

/** The error in a line, and the innermost exception below it. */
function errorAt(at: number, lines: readonly string[], file: string): LastError {
  const next = lines.findIndex((line, below) => below > at && level.test(line));
  const below = lines.slice(at + 1, next < 0 ? at + 100 : next).flatMap((line) => thrown.exec(line)?.[1] ?? []);
  const text = lines[at]?.replace(level, "").trim() ?? "";
  return { said: evidenceAt(file, at, text), reason: below.at(-1) ?? null, isOurs: true };
}

function isUnknown({ said, reason, isOurs }: LastError): boolean {
  if (!isOurs) return false;
  if (classifyDiskError(reason ?? "")) return true;
  if (ofOthers.test(said.text) || idle.test(said.text) || ofClosing.test(reason ?? "")) return false;
  return !failurePatterns.some((one) => one !== persistentErrorPattern && one.parse(said.text, "") !== undefined);
}
