import { isKnownSid } from "../../logs/membership/member.ts";
import { type FailureCount, hasRestartedBetween } from "../evidence/server-log/failure-counts.ts";
import { type Facts, findingFromLogs, graceMs } from "../facts/facts.ts";
import { keptRunningSince } from "../facts/history.ts";
import { findStandaloneStarts } from "../facts/logs.ts";
import type { Evidence, Finding, FindingOf } from "../model/finding.ts";
import type { DiskProblem } from "../model/finding-types/storage.ts";
import { msOf, type Occurrence } from "../model/occurrence.ts";
import {
  classifyDatabaseError,
  classifyDiskError,
  exceptionMessageOf,
  isFromStandaloneServer,
  isUnreadableDataError,
} from "../parse/java-errors.ts";

export function findLoadFailures(facts: Facts): Finding[] {
  const { tallies } = facts;
  // If a gap in the transaction log made the server exit, report only the exit.
  const exits = tallies.of("database", "aborted", "cannot-go-on");
  const gaps = tallies
    .of("log-gap")
    .filter((gap) => !exits.some((exit) => exit.stream === gap.stream && !hasRestartedBetween(exit, gap)));
  return [...tallies.of("database"), ...gaps].map((tally) => {
    const { sid } = tally;
    // "Unable to load database" may not say what is damaged, but other messages of the same process do.
    const damaged = tallies
      .of("log-damaged", "snapshot-damaged")
      .filter((one) => one.stream === tally.stream)
      .filter((one) => !hasRestartedBetween(one, tally) && !hasRestartedBetween(tally, one));
    // If a user retyped the log by hand, the exception may be on the same line as the message.
    const inlineException = /(?:[a-z]\w*\.)+[A-Z]\w*Exception: .*/.exec(tally.first.text)?.[0];
    const cause =
      tally.cause || (inlineException ?? findDetachedDiskError(tally, facts) ?? damaged[0]?.first.text ?? "");
    if (tally.signature === "log-gap") {
      const said = tally.first.text;
      return toDatabaseFinding(tally, [tally], { said, reason: said }, facts);
    }
    const disk = classifyDiskError(cause);
    if (disk) {
      // A server may also load its data before a later election, and it survives a failure there.
      const runs = keptRunningSince(sid, tally.first.ms ?? 0, facts);
      return toDiskFinding([sid], [tally], cause, isUnreadableDataError(cause) ? "unreadable" : disk, runs);
    }
    return toDatabaseFinding(tally, [...damaged, tally], { said: cause, reason: cause }, facts);
  });
}

/** `said` is the full error text, and `reason` is the exception to show to the user. */
export function toDatabaseFinding(
  server: { readonly sid: number; readonly stream: number } | undefined,
  seen: readonly Occurrence[],
  { said, reason }: { readonly said: string; readonly reason: string },
  facts: Facts,
): Finding {
  // A standalone server needs a different fix, because no other server has a copy of its data.
  const isStandalone =
    findStandaloneStarts(facts).some((one) => one.stream === server?.stream) ||
    seen.some(({ last }) => isStandaloneError(last, facts));
  return findingFromLogs("error", server ? [server.sid] : [], seen, {
    kind: "database",
    problem: classifyDatabaseError(said),
    reason: exceptionMessageOf(reason),
    ...(isStandalone && { alone: true }),
  });
}

/** A pasted error lacks the line "running in standalone mode", but its logger or stack trace may show the mode. */
export function isStandaloneError(error: Evidence, { thrown, logTails, logs }: Facts): boolean {
  if (thrown.some(({ evidence, isStandalone }) => isStandalone && evidence === error)) return true;
  if (logs.some(({ last, logsState }) => logsState && last.file === error.file)) return false;
  return logTails.some(({ file, tail }) => file === error.file && isFromStandaloneServer(tail.text));
}

/** `runs` says whether the server keeps running and retries. */
export function toDiskFinding(
  sids: readonly number[],
  seen: readonly Occurrence[],
  cause: string,
  problem: DiskProblem,
  runs: boolean,
): FindingOf<"disk-failed"> {
  const detail = { full: problem === "full", problem, reason: exceptionMessageOf(cause), runs };
  return findingFromLogs("error", sids, seen, { kind: "disk-failed", ...detail });
}

/** If the user has sorted a log's lines, an exception can be anywhere in the file, not only below its message. */
export function findDetachedDiskError(error: Occurrence, { tallies }: Facts): string | null {
  // An exception that still stands below its message has the time of that message.
  const isOfOtherError = ({ sid, last }: FailureCount) => isKnownSid(sid) && msOf(last) < msOf(error.last) - graceMs;
  const exceptions = tallies.of("disk-error").filter((one) => one.first.file === error.first.file);
  return exceptions.find((one) => !isOfOtherError(one))?.first.text ?? null;
}
