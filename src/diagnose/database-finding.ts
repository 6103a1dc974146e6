/** Data on disk with which a server does not start. */
import { type Facts, findingFromLogs } from "./facts/facts.ts";
import type { Finding } from "./model/finding.ts";
import type { Occurrence } from "./model/occurrence.ts";
import { classifyDatabaseError, exceptionMessageOf } from "./parse/java-errors.ts";

/** @param said all that its exceptions say: the outer one may tell more than what caused it */
export function databaseFinding(
  { sid, stream }: { readonly sid: number; readonly stream: number },
  seen: readonly Occurrence[],
  { said, reason }: { readonly said: string; readonly reason: string },
  { tallies }: Facts,
): Finding {
  // Nobody has a copy of its data.
  const isAlone = tallies.of("stand-alone").some((one) => one.stream === stream);
  return findingFromLogs("error", [sid], seen, {
    kind: "database",
    problem: classifyDatabaseError(said),
    reason: exceptionMessageOf(reason),
    ...(isAlone && { alone: true }),
  });
}
