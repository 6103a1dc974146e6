import { groupBy, sidsOf, sortUnique } from "../../../../core/trace/lists.ts";
import { failurePatterns } from "../../../logs/patterns/failures.ts";
import type { Rule } from "../../engine/rule.ts";
import { type LastError, lastBurst, toErrors } from "../../evidence/server-log/last-errors.ts";
import type { Loop } from "../../evidence/server-log/loop-tracker.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import { provedServiceSince } from "../../facts/history.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import { findStandaloneStarts } from "../../facts/logs.ts";
import {
  areAllNotes,
  type Evidence,
  type Finding,
  type FindingOf,
  type Kind,
  type Severity,
} from "../../model/finding.ts";
import { classifyDiskError, exceptionMessageOf } from "../../parse/java-errors.ts";

export const unknownErrorRule: Rule<"unknown-error"> = {
  kind: "unknown-error",
  summary:
    "A server logged an error that no other kind on this page covers. The report quotes the innermost exception. " +
    "`diagnose` reports such an error if it finds no other problem, or if the exception keeps repeating during " +
    "elections or synchronization. The finding is usually a warning. It can be a note if the error affects only one " +
    "client's request, or if the log ends during startup.",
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
    if (isUnexplained) found.push(...errorsInLogsWithoutElections(facts));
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

// Errors that leave a server damaged until it is restarted. They come from SecretUtils, X509Util, ZKConfig,
// MetricsProviderBootstrap, NIOServerCnxnFactory, NettyServerCnxnFactory, ZooKeeperServer, FileTxnSnapLog,
// CommitProcessor, SaslServerCallbackHandler, SecurityUtils and ServiceUtils.
const lastingErrors: readonly string[] = [
  "Exception occurred when reading secret from file",
  "Error parsing config property",
  "Error while configuration from",
  "Cannot boot MetricsProvider",
  "Selector failed to open",
  "Error reconfiguring client port",
  "X509 Auth provider not found",
  "Auth provider not found",
  "Error updating DB",
  "Unable to truncate Txn log",
  "Unexpected exception causing CommitProcessor to exit",
  "Exception thrown by downstream processor",
  "Failed to set name based on Kerberos",
  "server principal name/hostname determination error",
  "Fatal error, JVM should exit with code",
];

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
    return repeated.slice(-maxPerServer).flatMap((loop) => {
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

function findFinalErrors(facts: Facts): FindingOf<"unknown-error">[] {
  const { logs } = facts;
  // A standalone server's log does not show whether it still serves clients.
  if (findStandaloneStarts(facts).length > 0) return [];
  const last = logs.flatMap(({ sid, errors, roles }) => {
    // The `cannot-follow` rule reports these.
    const isFailedLeaderConnection = ({ errorLine }: LastError) =>
      (roles.asFollower.failedFollows.size > 0 || roles.asFollower.failedLeaderConnections !== undefined) &&
      errorLine.text.startsWith("Failed connect to ");
    const first = roles.isSynchronised
      ? undefined
      : lastBurst(errors).find((error) => isUnknown(error) && !isFailedLeaderConnection(error));
    return first && !provedServiceSince(sid, first.errorLine.ms, facts) ? [{ sid, ...first }] : [];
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
      const thrown = tail.isWhole ? tail.end.firstException : undefined;
      if (!thrown) return [];
      const error = { errorLine: { file, line: thrown.line, at: null, ms: null, text: thrown.text }, reason: null };
      return [toFinding("note", sid === undefined ? [] : [sid], [error])];
    },
  );
}

/** Further errors probably have the same cause. */
const maxPerServer = 3;

/** Most errors from before a server's last election are ignored, because the server joined despite them. */
function findErrorsWhileServing({ logs }: Facts): FindingOf<"unknown-error">[] {
  const seen = logs.flatMap(({ sid, start, errors, state, looking, leaderFoundMs, exit }) => {
    if (state === undefined || looking || exit) return [];
    const own = errors.filter(({ errorLine: { ms, text } }) => {
      const isLasting = lastingErrors.some((prefix) => text.startsWith(prefix));
      return ms >= leaderFoundMs || (isLasting && ms >= (start?.ms ?? 0));
    });
    const unknown = own.filter(
      (one) => isUnknown(one) && !harmlessWhileServing.some((known) => known.test(one.errorLine.text)),
    );
    return selectMostUrgent(groupBy(unknown, messageKey)).flatMap((group) => group.map((one) => ({ sid, ...one })));
  });
  return groupBy(seen, messageKey).map((group) => {
    const severity = isRequestError(group[0]) ? "note" : "warning";
    return { ...toFinding(severity, sidsOf(group), group), serves: true };
  });
}

type ErrorGroup = readonly [LastError, ...LastError[]];

/** Prefers warnings, and then the newest, because `--since` drops older findings later. Keeps the order. */
function selectMostUrgent(groups: readonly ErrorGroup[]): ErrorGroup[] {
  const lastMs = (group: ErrorGroup) => group.at(-1)?.errorLine.ms ?? 0;
  const urgent = groups
    .toSorted((a, b) => Number(isRequestError(a[0])) - Number(isRequestError(b[0])) || lastMs(b) - lastMs(a))
    .slice(0, maxPerServer);
  return groups.filter((group) => urgent.includes(group));
}

function isRequestError({ errorLine }: LastError): boolean {
  return requestErrors.test(errorLine.text);
}

function messageKey({ errorLine, reason }: LastError): string {
  return `${errorLine.text} ${reason}`.replace(/\d[\da-fx]*/g, "0");
}

export function errorsInLogsWithoutElections({ logsWithoutElections, servers }: Facts): FindingOf<"unknown-error">[] {
  // The errors in a rotated file of another log are that log's.
  const logs = logsWithoutElections.filter(({ file }) => servers.logsIn(file).length === 0);
  const firsts = logs.flatMap(({ file, tail, sid }) => {
    const first = toErrors(file, tail.end.errors).find(isUnknown);
    return first ? [{ sid, ...first }] : [];
  });
  return groupBy(firsts, messageKey).map((group) =>
    toFinding("warning", sortUnique(group.flatMap(({ sid }) => sid ?? [])), group),
  );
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
  return !failurePatterns.some((one) => one.parse(errorLine.text, "") !== undefined);
}

interface QuotedError {
  readonly errorLine: Evidence;
  readonly reason: string | null;
}

function toFinding(severity: Severity, sids: readonly number[], errors: readonly [QuotedError, ...QuotedError[]]) {
  const [{ errorLine, reason }] = errors;
  const seen = errors.map((one) => singleOccurrence(one.errorLine));
  const detail = { kind: "unknown-error", said: errorLine.text, reason: reason && exceptionMessageOf(reason) } as const;
  return findingFromLogs(severity, sids, seen, detail);
}
