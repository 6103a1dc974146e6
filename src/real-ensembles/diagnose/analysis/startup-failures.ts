import type { Setup } from "../../../core/formats/containers/images.ts";
import { groupBy, sortUnique } from "../../../core/lists.ts";
import { outOfOrderMs } from "../../logs/server-states/timed-record.ts";
import { findCommonSetup } from "../evidence/containers.ts";
import type { FailureCount } from "../evidence/server-log/failure-counts.ts";
import type { ProcessTracker } from "../evidence/server-log/process-tracker.ts";
import type { ServerLog } from "../evidence/server-log/summary.ts";
import { type Facts, graceMs } from "../facts/facts.ts";
import { findDuplicateServerLogs } from "../facts/logs.ts";
import type { FindingOf } from "../model/finding.ts";
import { msOf } from "../model/occurrence.ts";
import { classifyBindError } from "../parse/java-errors.ts";

/** Servers that have separate logs, and ran with the same id at the same time. */
export interface Twins {
  readonly logs: readonly ServerLog[];
  /** The ids that the servers with the wrong id have now. Empty if two servers still have the same id. */
  readonly correctedTo: readonly number[];
  /** The last line under a wrong id, in ms since 1970. Infinite if two servers still have the same id. */
  readonly untilMs: number;
}

export function findTwins({ logs, correctedIds }: Facts): Twins[] {
  return groupBy(findDuplicateServerLogs(logs), ([{ sid }]) => String(sid)).map((pairs) => {
    const lasting = pairs.filter((pair) => !pair.some((log) => correctedIds.has(log)));
    if (lasting.length > 0)
      return { logs: [...new Set(lasting.flat())], correctedTo: [], untilMs: Number.POSITIVE_INFINITY };
    const all = [...new Set(pairs.flat())];
    const wrong = all.filter((log) => correctedIds.has(log));
    const correctedTo = sortUnique(wrong.flatMap((log) => correctedIds.get(log) ?? []));
    return { logs: all, correctedTo, untilMs: Math.max(...wrong.map(({ until }) => until)) };
  });
}

/** A twin that has its own id again is not the cause of later errors. */
export function isCausedByTwin({ stream, last }: FailureCount, { logs, untilMs }: Twins): boolean {
  return logs.some((log) => log.stream === stream) && msOf(last) <= untilMs + outOfOrderMs;
}

/** A clock change also makes timestamps overlap, so a second sign is required: a port in use, or no votes. */
export function findLogsWithTwoProcesses({ lives, tallies, logs }: Facts): ProcessTracker[] {
  const portInUseErrors = tallies.of("cannot-listen").filter(({ cause }) => classifyBindError(cause) === "in-use");
  const receivesNoVotes = (stream: number) =>
    logs.some((log) => log.stream === stream && log.looking && log.peers.heard.size === 0);
  return lives.filter(
    ({ overlap, stream }) =>
      overlap !== undefined &&
      (portInUseErrors.some((tally) => tally.stream === stream) ||
        (overlap.shortestMs >= graceMs && receivesNoVotes(stream))),
  );
}

/** The servers of a finding about a wrong id, by the ids that they have now. */
export function presentIdsOf({ sids, correctedTo }: FindingOf<"not-in-list" | "duplicate-sid">): readonly number[] {
  return correctedTo ?? sids;
}

export function containerSetup(facts: Facts, sids: readonly number[]): { readonly setup?: Setup } {
  const setup = findCommonSetup(facts, sids);
  return setup ? { setup } : {};
}

export function fullTextOf({ first, cause }: FailureCount): string {
  return `${first.text} ${cause}`;
}

export function idVariableOf(sid: number, facts: Facts): { readonly variable?: string } {
  const { setup } = containerSetup(facts, [sid]);
  const [ofPods] = facts.workloads.flatMap(({ idVariable }) => idVariable ?? []);
  const variable = setup?.isIdSet ? setup.id : ofPods;
  return variable === undefined ? {} : { variable };
}
