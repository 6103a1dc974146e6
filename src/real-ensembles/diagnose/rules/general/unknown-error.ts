import { groupBy, sidsOf } from "../../../../core/trace/lists.ts";
import { failurePatterns, persistentErrorPattern } from "../../../logs/patterns/failures.ts";
import type { Rule } from "../../engine/rule.ts";
import { isZooKeeperLine, type LastError } from "../../evidence/server-log/last-errors.ts";
import type { Loop } from "../../evidence/server-log/loop-tracker.ts";
import { type Facts, findingFromLogs, type LogTail, singleOccurrence } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import { areAllNotes, type Finding, type FindingOf, type Kind, type Severity } from "../../model/finding.ts";
import { evidenceAt } from "../../model/occurrence.ts";
import { classifyDiskError, exceptionMessageOf } from "../../parse/java-errors.ts";

export const unknownErrorRule: Rule<"unknown-error"> = {
  kind: "unknown-error",
  summary:
    "An error that no rule knows, with its innermost exception. It is reported only if nothing else is found. For " +
    "a server that serves, only errors since it last found a leader count, if they are near the end of its log. " +
    "An exception in a log that ends during startup is a note. An exception that keeps repeating in the threads " +
    "that elect and synchronize is reported unless another finding explains that server's trouble.",
  severities: ["warning", "note"],
  needs: ["server logs"],
  basis: "observed",
  stage: "late",
  endsBy: ({ repeats }) => (repeats ? ["calm"] : []),
  check(facts, { all, reported, settle }) {
    const loops = settle(findExceptionLoops(facts, all));
    if (!areAllNotes(loops)) return loops;
    const hasLeader = determineLeadership(facts).isSeen;
    const atEnd = areAllNotes(all) && !hasLeader && !facts.isExcerpt ? findFinalErrors(facts) : [];
    const found = [...loops, ...atEnd, ...(areAllNotes(all) ? findErrorsWhileServing(facts) : [])];
    const isUnexplained = !hasLeader && areAllNotes([...reported, ...found]);
    if (isUnexplained) found.push(...errorsInLogsWithoutElections(facts.logsWithoutElections));
    return isUnexplained && found.length + all.length === 0 ? findStartupException(facts) : found;
  },
};

/** Errors about one client, a shutdown, or a leader that is gone. */
const unrelatedErrors =
  /\b(?:clients?(?! port| certificate)|sessions?|session 0x|handshake|selection key|command|purging|[Ii]nterrupted|socket)\b|^Unexpected [Ee]xception:? ?$|^Failed connect to \//;

const harmlessErrors =
  /^Missing (?:node|stat|count|quota|limit)|^Failed to set parent cversion|^(?:Error|Exception) while closing|^Error closing|^Dumping request|^not all the |^Unhandled scenario for peer|only one server specified/;

const harmlessWhileServing: readonly RegExp[] = [
  /^Exception while (?:sending packets|connecting to quorum learner|submitting quorum connection)|^No queue of incoming messages/,
  /^Unable to (?:access socket|insert )|^Failed to send last message|^BufferUnderflowException|^(?:Got a short|Read only \d+ bytes)/,
  /^(?:connectToLeader|initLimit) exceeded|^Failed connect to |^Unexpected (?:exception causing shutdown|interruption)|^Next packet was supposed|^LearnerHandler is too far behind/,
  /^Committed request not found|^Received an UPTODATE|^Attempting to start sending thread|^Oracle is not set|^Somehow session/,
  /^Error (?:sending data|serializing|cancelling)|^IO exception while sending|^IOException : |^FIXMSG|^channelRead\(\)/,
  /^Unexpected (?:null set for )?remote address|^Unexpected exception during unregister|^Problems while registering|dispose\(\) failed/,
];

/** Errors that only affect the client that sent the request. */
const requestErrors =
  /^(?:Failed|Unable) to process|^Uncaught exception in authWriteRequest|^Invalid OpCode|^Missing AuthenticationProvider/;

const closingExceptions =
  /RejectedExecution|CancelledKey|ClosedChannel|AsynchronousClose|Interrupted|Socket closed|Broken pipe|Connection reset/;

const minRepeats = 3;

/** These do not say why a server keeps failing. */
const loopSymptoms: ReadonlySet<Kind> = new Set([
  "repeated-elections",
  "never-synchronised",
  "follower-returns",
  "no-quorum",
  "left-out",
  "quorum-lost",
  "unreachable",
  "server-down",
  "newest-data",
]);

function findExceptionLoops({ logs }: Facts, others: readonly Finding[]): FindingOf<"unknown-error">[] {
  const causes = others.filter(({ kind, severity }) => severity !== "note" && !loopSymptoms.has(kind));
  const quoted = others.flatMap(({ last }) => last ?? []);
  const isQuoted = ({ last }: Loop) => quoted.some(({ file, line }) => file === last.file && line === last.line);
  return logs.flatMap(({ sid, loops }) => {
    if (causes.some(({ sids }) => sids.length === 0 || sids.includes(sid))) return [];
    const repeated = [...loops.exceptions.values()].filter((loop) => loop.count >= minRepeats && !isQuoted(loop));
    return repeated.slice(0, maxPerServer).flatMap((loop) => {
      const detail = {
        kind: "unknown-error",
        said: loop.first.text,
        reason: loop.exception ?? null,
        repeats: true,
      } as const;
      return findingFromLogs("warning", [sid], [loop], detail);
    });
  });
}

function findFinalErrors({ logs, tallies }: Facts): FindingOf<"unknown-error">[] {
  // A standalone server's log does not show whether it still serves clients.
  if (tallies.of("stand-alone").length > 0) return [];
  const last = logs.flatMap(({ sid, lastErrors, roles }) => {
    // The `cannot-follow` rule reports these.
    const isFailedLeaderConnection = ({ errorLine }: LastError) =>
      (roles.asFollower.failedFollows.size > 0 || roles.asFollower.failedLeaderConnections !== undefined) &&
      errorLine.text.startsWith("Failed connect to ");
    const first = roles.isSynchronised
      ? undefined
      : lastErrors.find((error) => isUnknown(error) && !isFailedLeaderConnection(error));
    return first ? [{ sid, ...first }] : [];
  });
  return groupBy(last, ({ errorLine, reason }) => `${errorLine.text} ${reason}`).map((group) =>
    toFinding("warning", sidsOf(group), group),
  );
}

/** In logs that end during startup, any exception may be the reason. */
function findStartupException({ logs, logTails, logsWithoutElections }: Facts): FindingOf<"unknown-error">[] {
  if (logs.some(({ start, isStarting, state }) => !(start || isStarting) || state)) return [];
  const starting = logsWithoutElections.filter(({ tail }) => tail.text.includes("Reading configuration from: "));
  return [...logTails, ...starting].flatMap(
    ({ file, tail, sid = logs.find(({ last }) => last.file === file)?.sid }) => {
      const lines = tail.isWhole ? tail.text.split(/\r?\n/) : [];
      const at = lines.findIndex((line) => exceptionLine.test(line));
      if (at < 0) return [];
      const error = { errorLine: evidenceAt(file, at, lines[at] ?? ""), reason: null, isFromZooKeeper: true };
      return [toFinding("note", sid === undefined ? [] : [sid], [error])];
    },
  );
}

/** Further errors probably have the same cause. */
const maxPerServer = 3;

/** Most errors from before a server's last election are ignored, because the server joined despite them. */
function findErrorsWhileServing({ logs, tallies }: Facts): FindingOf<"unknown-error">[] {
  const seen = logs.flatMap(({ sid, stream, start, errors, state, looking, leaderFoundMs, exit }) => {
    if (state === undefined || looking || exit) return [];
    const sinceElection = errors.filter((one) => (one.errorLine.ms ?? 0) >= leaderFoundMs);
    const isKnown = (line: number) => sinceElection.some(({ errorLine }) => errorLine.line === line);
    // Some errors affect a server until it restarts, even if they were logged before the last election.
    const lasting = tallies.of("lasting-error").flatMap(({ first, last, cause, stream: of }): LastError[] => {
      const isOver = (last.ms ?? 0) < (start?.ms ?? 0) || isKnown(first.line) || isKnown(last.line);
      return of !== stream || isOver
        ? []
        : [{ errorLine: first, reason: cause === "" ? null : cause, isFromZooKeeper: true }];
    });
    const own = [...lasting, ...sinceElection];
    const unknown = own.filter(
      (one) => isUnknown(one) && !harmlessWhileServing.some((known) => known.test(one.errorLine.text)),
    );
    return groupBy(unknown, messageKey)
      .slice(0, maxPerServer)
      .flatMap((group) => group.map((one) => ({ sid, ...one })));
  });
  return groupBy(seen, messageKey).map((group) => {
    const severity = requestErrors.test(group[0].errorLine.text) ? "note" : "warning";
    return { ...toFinding(severity, sidsOf(group), group), serves: true };
  });
}

function messageKey({ errorLine, reason }: LastError): string {
  return `${errorLine.text} ${reason}`.replace(/\d[\da-fx]*/g, "0");
}

const errorLevel = /^.{0,200}?\b(?:ERROR|FATAL|SEVERE)\b[\]:]?\s*(?:\[[^\]]*(?:\[[^\]]*\])?[^\]]*\]\s*)?(?:- )?/;

const exceptionLine = /^(?:Caused by: )?((?:[\w$]+\.)+[\w$]*(?:Exception|Error)\b.*)$/;

export function errorsInLogsWithoutElections(logs: readonly LogTail[]): FindingOf<"unknown-error">[] {
  return logs.flatMap(({ file, tail, sid }): FindingOf<"unknown-error">[] => {
    const lines = tail.isWhole ? tail.text.split("\n") : [];
    const errors = lines.flatMap((line, at) =>
      errorLevel.test(line) && isZooKeeperLine(line) ? [errorAt(at, lines, file)] : [],
    );
    const first = errors.find(isUnknown);
    return first ? [toFinding("warning", sid === undefined ? [] : [sid], [first])] : [];
  });
}

function errorAt(at: number, lines: readonly string[], file: string): LastError {
  const next = lines.findIndex((line, below) => below > at && errorLevel.test(line));
  const below = lines.slice(at + 1, next < 0 ? at + 100 : next).flatMap((line) => exceptionLine.exec(line)?.[1] ?? []);
  const text = lines[at]?.replace(errorLevel, "").trim() ?? "";
  return { errorLine: evidenceAt(file, at, text), reason: below.at(-1) ?? null, isFromZooKeeper: true };
}

function isUnknown({ errorLine, reason, isFromZooKeeper }: LastError): boolean {
  if (!isFromZooKeeper) return false;
  if (classifyDiskError(reason ?? "")) return true;
  if (
    unrelatedErrors.test(errorLine.text) ||
    harmlessErrors.test(errorLine.text) ||
    closingExceptions.test(reason ?? "")
  )
    return false;
  return !failurePatterns.some((one) => one !== persistentErrorPattern && one.parse(errorLine.text, "") !== undefined);
}

function toFinding(severity: Severity, sids: readonly number[], errors: readonly [LastError, ...LastError[]]) {
  const [{ errorLine, reason }] = errors;
  const seen = errors.map((one) => singleOccurrence(one.errorLine));
  const detail = { kind: "unknown-error", said: errorLine.text, reason: reason && exceptionMessageOf(reason) } as const;
  return findingFromLogs(severity, sids, seen, detail);
}
