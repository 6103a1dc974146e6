import { groupBy, sidsOf, sortUnique } from "../../../../core/lists.ts";
import { isHarmlessWhileServing, isRequestError, isUnknown, lastsUntilRestart } from "../../analysis/error-meanings.ts";
import type { EarlierFindings, Rule } from "../../engine/rule.ts";
import { type LastError, lastBurst, toErrors } from "../../evidence/server-log/last-errors.ts";
import type { Loop } from "../../evidence/server-log/loop-tracker.ts";
import type { ServerLog } from "../../evidence/server-log/summary.ts";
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
import { msOf } from "../../model/occurrence.ts";
import { exceptionMessageOf } from "../../parse/java-errors.ts";

type UnknownError = FindingOf<"unknown-error">;

export const unknownErrorRule: Rule<"unknown-error"> = {
  kind: "unknown-error",
  summary:
    "A server logged an error that no other kind on this page covers. `diagnose` reports such an error if it finds " +
    "no other problem, or if the exception keeps repeating during elections or synchronization.",
  severities: ["warning", "note"],
  needs: ["server logs"],
  basis: "observed",
  stage: "late",
  endsBy: ({ repeats }) => (repeats ? ["calm"] : []),
  check: findUnknownErrors,
};

/** Searches from the strongest evidence to the weakest, and stops once the trouble is accounted for. */
function findUnknownErrors(facts: Facts, { all, reported, settle }: EarlierFindings): UnknownError[] {
  // 1. A repeated exception counts even beside other problems. `settle` turns a loop that has ended into a note.
  const found = settle(findExceptionLoops(facts, all));
  if (hasProblem(found)) return found;

  // 2. A single error counts only if no other rule has found a problem, of which it would probably be a part.
  if (!hasProblem(all)) found.push(...findFinalErrors(facts), ...findErrorsWhileServing(facts));

  const isOutageUnexplained = !determineLeadership(facts).isSeen && !hasProblem([...reported, ...found]);
  if (!isOutageUnexplained) return found;

  // 3. The reason may be in the log of a server that never got as far as an election.
  found.push(...errorsInLogsWithoutElections(facts));

  // 4. If there is not even a note, any exception is better than an empty report.
  const isReportEmpty = found.length === 0 && all.length === 0;
  return isReportEmpty ? findStartupException(facts) : found;
}

function hasProblem(findings: readonly Finding[]): boolean {
  return !areAllNotes(findings);
}

const minRepeats = 3;
/** Further errors probably have the same cause. */
const maxPerServer = 3;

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

function findExceptionLoops({ logs }: Facts, others: readonly Finding[]): UnknownError[] {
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

/** Without a leader, a server's last errors may be the reason. */
function findFinalErrors(facts: Facts): UnknownError[] {
  if (determineLeadership(facts).isSeen || facts.isExcerpt) return [];
  // A standalone server's log does not show whether it still serves clients.
  if (findStandaloneStarts(facts).length > 0) return [];
  const finalErrors = facts.logs.flatMap((log) => {
    const error = findFinalError(log);
    return error && !provedServiceSince(log.sid, error.errorLine.ms, facts) ? [{ sid: log.sid, ...error }] : [];
  });
  return groupBy(finalErrors, ({ errorLine, reason }) => `${errorLine.text} ${reason}`).map((group) =>
    toFinding("warning", sidsOf(group), group),
  );
}

function findFinalError({ errors, roles }: ServerLog): LastError | undefined {
  if (roles.isSynchronised) return undefined;
  const { failedFollows, failedLeaderConnections } = roles.asFollower;
  const hasFailedToFollow = failedFollows.size > 0 || failedLeaderConnections !== undefined;
  const belongsToCannotFollow = ({ errorLine }: LastError) =>
    hasFailedToFollow && errorLine.text.startsWith("Failed connect to ");
  return lastBurst(errors).find((error) => isUnknown(error) && !belongsToCannotFollow(error));
}

/** In logs that end during startup, any exception may be the reason. */
function findStartupException({ logs, logTails, logsWithoutElections }: Facts): UnknownError[] {
  if (logs.some(({ start, isStarting, state }) => !(start || isStarting) || state)) return [];
  const starting = logsWithoutElections.filter(({ tail }) => tail.text.includes("Reading configuration from: "));
  return [...logTails, ...starting].flatMap(({ file, tail, sid: statedSid }) => {
    const thrown = tail.isWhole ? tail.end.firstException : undefined;
    const log = logs.find(({ last }) => last.file === file);
    if (!thrown || (log && isFromWorkingProcess(thrown.ms, log))) return [];
    const sid = statedSid ?? log?.sid;
    const error = { errorLine: { file, line: thrown.line, at: null, ms: null, text: thrown.text }, reason: null };
    return [toFinding("note", sid === undefined ? [] : [sid], [error])];
  });
}

/** An earlier process that found a leader did not fail to start. */
function isFromWorkingProcess(ms: number | undefined, { start, leaderFoundMs }: ServerLog): boolean {
  const isOfLastProcess = start !== undefined && msOf(start) > leaderFoundMs && (ms ?? msOf(start)) >= msOf(start);
  return Number.isFinite(leaderFoundMs) && !isOfLastProcess;
}

function findErrorsWhileServing({ logs }: Facts): UnknownError[] {
  const seen = logs.flatMap((log) => {
    const groups = selectMostUrgent(groupBy(listErrorsWhileServing(log), messageKey));
    return groups.flat().map((error) => ({ sid: log.sid, ...error }));
  });
  return groupBy(seen, messageKey).map((group) => {
    const severity = isRequestError(group[0]) ? "note" : "warning";
    return { ...toFinding(severity, sidsOf(group), group), serves: true };
  });
}

function listErrorsWhileServing({ start, errors, state, looking, leaderFoundMs, exit }: ServerLog): LastError[] {
  const isServing = state !== undefined && !looking && !exit;
  if (!isServing) return [];
  // The server has joined despite the errors before its last election, so most of those no longer matter.
  const stillMatters = (error: LastError) =>
    error.errorLine.ms >= leaderFoundMs || (lastsUntilRestart(error) && error.errorLine.ms >= (start?.ms ?? 0));
  return errors.filter((error) => stillMatters(error) && isUnknown(error) && !isHarmlessWhileServing(error));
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

/** Errors that differ only in their numbers have the same key. */
function messageKey({ errorLine, reason }: LastError): string {
  return `${errorLine.text} ${reason}`.replace(/\d[\da-fx]*/g, "0");
}

export function errorsInLogsWithoutElections({ logsWithoutElections, servers }: Facts): UnknownError[] {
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

interface QuotedError {
  readonly errorLine: Evidence;
  readonly reason: string | null;
}

function toFinding(severity: Severity, sids: readonly number[], errors: readonly [QuotedError, ...QuotedError[]]) {
  const [{ errorLine, reason }] = errors;
  const seen = errors.map((error) => singleOccurrence(error.errorLine));
  const detail = { kind: "unknown-error", said: errorLine.text, reason: reason && exceptionMessageOf(reason) } as const;
  return findingFromLogs(severity, sids, seen, detail);
}
