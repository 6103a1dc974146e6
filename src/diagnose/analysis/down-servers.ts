/** Finds the servers that are already reported as down or unreachable, so that no other rule reports them again. */

import type { EarlierFindings } from "../engine/rule.ts";
import type { Finding } from "../model/finding.ts";
import { ofKind } from "../model/read-finding-fields.ts";

/**
 * Returns the ids of the servers that the diagnosis has already reported as down or unreachable.
 *
 * Ignores findings such as a blocked port in firewall rules, because those rules may be older or newer than the logs.
 */
export function findServersReportedAbsent({ all, absent }: EarlierFindings): Set<number> {
  const [elections, others] = [ofKind("no-quorum", all), all.filter(({ kind }) => kind !== "no-quorum")];
  return new Set([...elections, ...others.filter((finding) => !isFromCommandOrManifest(finding))].flatMap(absent));
}

/**
 * Returns true for certain findings that come from command output or a manifest, such as a firewall that blocks a port.
 * Such input may be older or newer than the logs.
 */
function isFromCommandOrManifest(finding: Finding): boolean {
  if (finding.kind === "stand-alone") return finding.first === null;
  if (finding.kind === "not-in-list") return finding.pods !== undefined;
  return finding.kind === "firewalled" || finding.kind === "unpublished" || finding.kind === "other-address";
}
