/** One cause, one finding: what only follows from another finding is not told again, with a cure that would not help. */

import { isCausedByStalledPeer, isReportedWithElection, isSaslFailure } from "./analysis/relations.ts";
import { isCausedByCertificate } from "./certificates.ts";
import { reportOrder } from "./engine/order.ts";
import { findRootCauses } from "./engine/root-causes.ts";
import type { Follows, Kind, Others } from "./follows.ts";
import { ofConnections } from "./follows-connections.ts";
import { ofService } from "./follows-service.ts";
import { ofStarts } from "./follows-start.ts";
import type { Finding } from "./model/finding.ts";
import { isCausedByScaleDown } from "./rules/containers/scaled-down.ts";
import { hasOtherCause, isCausedBySidecar } from "./rules/containers/sidecar.ts";
import { isCausedBySwappedAddresses } from "./rules/identity/addresses-exchanged.ts";
import { isCausedByOldList } from "./rules/membership/old-list.ts";
import { isCausedByNoDatabase } from "./rules/storage/no-database.ts";
import { cutOffServers } from "./whom.ts";

/** What comes of it when servers part after moments without a word. */
const ofShortTicks: ReadonlySet<Kind> = new Set<Kind>([
  ...(["leader-silent", "follower-silent", "quorum-lost", "never-synchronised", "repeated-elections"] as const),
]);

/** What comes of it when servers cannot talk to each other. */
const ofSilence: ReadonlySet<Kind> = new Set<Kind>([
  ...(["sasl-refused", "sasl-failed", "no-quorum", "left-out", "one-way", "unreachable", "ends-at-once"] as const),
]);

const follows: Follows = { ...ofStarts, ...ofConnections, ...ofService };

/**
 * Splits findings into the causes to report and the consequences to hide.
 *
 * @param leader the server that leads at the end of the logs, if any
 */
export function separateCausesFromEffects(
  findings: readonly Finding[],
  leader: number | null,
): { causes: Finding[]; explained: Finding[] } {
  const followsFrom = (one: Finding, candidates: readonly Finding[]) => {
    const others = candidates.filter((other) => other !== one && other.severity !== "note");
    return isExplained(one, others, leader);
  };
  const roots = findRootCauses(findings, followsFrom, reportOrder(findings));
  return { causes: findings.filter((one) => roots.has(one)), explained: findings.filter((one) => !roots.has(one)) };
}

function isExplained(one: Finding, all: readonly Finding[], leader: number | null): boolean {
  // Of the two the one that says what comes of it is told.
  const others = one.kind === "no-quorum" ? all.filter((other) => !isReportedWithElection(other, one)) : all;
  const errors = others.filter(({ severity }) => severity === "error");
  // Who may not authenticate hears nobody, and its threads end.
  if (others.some(({ kind }) => kind === "fips-digest") && (ofSilence.has(one.kind) || isSaslFailure(one))) return true;
  if (ofShortTicks.has(one.kind) && others.some(({ kind }) => kind === "short-ticks")) return true;
  if (
    others.some(
      (other) => isCausedByOldList(one, other) || isCausedByCertificate(one, other) || isCausedByScaleDown(one, other),
    )
  )
    return true;
  if (others.some((other) => isCausedByStalledPeer(one, other) || isCausedByNoDatabase(one, other))) return true;
  if (others.some((other) => isCausedBySwappedAddresses(one, other))) return true;
  const isBehindSidecar = others.some((other) => isCausedBySidecar(one, other));
  if (isBehindSidecar && !hasOtherCause(errors.filter(({ kind }) => kind !== "sidecar"))) return true;
  const isOfOthers = follows[one.kind] as ((one: Finding, about: Others) => boolean) | undefined;
  return (
    isOfOthers?.(one, {
      others,
      errors,
      away: new Set(errors.filter(({ kind }) => kind !== "no-quorum").flatMap(cutOffServers)),
      leader,
      of: (kinds) => others.filter(({ kind }) => kinds.has(kind)),
      isExplained: (other) =>
        isExplained(
          other,
          others.filter((rest) => rest !== other),
          leader,
        ),
    }) ?? false
  );
}
