import { type Facts, findingFromLogs } from "../facts/facts.ts";
import type { Finding, FindingOf } from "../model/finding.ts";
import type { DiskProblem } from "../model/finding-types/replication-problems.ts";
import type { Occurrence } from "../model/occurrence.ts";
import { classifyDatabaseError, exceptionMessageOf } from "../parse/java-errors.ts";

/** `said` is the full error text, and `reason` is the exception to show to the user. */
export function toDatabaseFinding(
  { sid, stream }: { readonly sid: number; readonly stream: number },
  seen: readonly Occurrence[],
  { said, reason }: { readonly said: string; readonly reason: string },
  { tallies }: Facts,
): Finding {
  // A standalone server needs a different fix, because no other server has a copy of its data.
  const isStandalone = tallies.of("stand-alone").some((one) => one.stream === stream);
  return findingFromLogs("error", [sid], seen, {
    kind: "database",
    problem: classifyDatabaseError(said),
    reason: exceptionMessageOf(reason),
    ...(isStandalone && { alone: true }),
  });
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
export function findDetachedDiskError({ first: { file } }: Occurrence, { tallies }: Facts): string | null {
  return tallies.of("disk-error").find(({ first }) => first.file === file)?.first.text ?? null;
}
