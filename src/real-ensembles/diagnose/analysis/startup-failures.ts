import type { Setup } from "../../../core/formats/containers/images.ts";
import { findCommonSetup } from "../evidence/containers.ts";
import type { FailureCount } from "../evidence/server-log/failure-counts.ts";
import type { ProcessTracker } from "../evidence/server-log/process-tracker.ts";
import { type Facts, graceMs } from "../facts/facts.ts";
import { classifyBindError } from "../parse/java-errors.ts";

/** A clock change also makes timestamps overlap, so a second sign is required: a port in use, or no votes. */
export function findLogsWithTwoProcesses({ lives, tallies, logs }: Facts): ProcessTracker[] {
  const portInUseErrors = tallies.of("cannot-listen").filter(({ cause }) => classifyBindError(cause) === "in-use");
  const receivesNoVotes = (stream: number) =>
    logs.some((log) => log.stream === stream && log.looking && log.peers.heard.size === 0);
  return lives.filter(
    ({ overlappingStarts, shortestOverlapMs, stream }) =>
      overlappingStarts.length > 0 &&
      (portInUseErrors.some((tally) => tally.stream === stream) ||
        (shortestOverlapMs >= graceMs && receivesNoVotes(stream))),
  );
}

export const notInPeerList = /My id (-?\d+) not in the peer list/;

export function containerSetup(facts: Facts, sids: readonly number[]): { readonly setup?: Setup } {
  const setup = findCommonSetup(facts, sids);
  return setup ? { setup } : {};
}

export function fullTextOf({ first, cause }: FailureCount): string {
  return `${first.text} ${cause}`;
}

export function idVariableOf(sid: number, facts: Facts): { readonly variable?: string } {
  const { setup } = containerSetup(facts, [sid]);
  const [ofPods] = facts.objects.flatMap(({ sets }) => sets.flatMap(({ idVariable }) => idVariable ?? []));
  const variable = setup?.isIdSet ? setup.id : ofPods;
  return variable === undefined ? {} : { variable };
}
