import type { EarlierFindings } from "../engine/rule.ts";
import type { Finding } from "../model/finding.ts";
import { ofKind } from "../model/read-finding-fields.ts";

/** Findings from command output or a manifest do not count, because those may be older or newer than the logs. */
export function findServersReportedAbsent({ all, absent }: EarlierFindings): Set<number> {
  const [elections, others] = [ofKind("no-quorum", all), all.filter(({ kind }) => kind !== "no-quorum")];
  return new Set([...elections, ...others.filter((finding) => !isFromCommandOrManifest(finding))].flatMap(absent));
}

function isFromCommandOrManifest(finding: Finding): boolean {
  if (finding.kind === "stand-alone") return finding.first === null;
  if (finding.kind === "not-in-list") return finding.pods !== undefined;
  return finding.kind === "firewalled" || finding.kind === "unpublished" || finding.kind === "other-address";
}
