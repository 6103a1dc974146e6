/** Whom findings are about, and who is not there by them. */
import { serversExcludedByCertificate } from "./certificates.ts";
import type { Finding } from "./model/finding.ts";

type Kind = Finding["kind"];

/** Servers that do not run, or as nobody whom the others know. */
export const processDownKinds: ReadonlySet<Kind> = new Set<Kind>([
  ...(["not-in-list", "duplicate-sid", "ids-moved", "id-not-read", "myid-missing", "myid-not-number"] as const),
  ...(["invalid-config", "aborted", "database", "disk-failed", "out-of-memory", "key-store"] as const),
  ...(["ended", "stand-alone", "killed", "killed-by-hand"] as const),
]);

/** Whom a finding is about, the servers that it names as peers among them. */
export function involvedServers(finding: Finding): readonly number[] {
  switch (finding.kind) {
    case "unreachable":
    case "unresolved":
    case "ends-at-once":
    case "sasl-failed":
    case "one-way":
    case "wildcard-address":
      return [...finding.sids, ...finding.peers];
    case "tls":
      return [...finding.sids, ...finding.peers, ...(finding.certificate?.of ?? [])];
    case "sasl-refused":
      return finding.peer === null ? finding.sids : [...finding.sids, finding.peer];
    case "members-disagree":
      return [...finding.sids, finding.stranger];
    case "members-differ":
      return [...finding.sids, ...finding.ids];
    case "cannot-follow":
    case "leader-silent":
    case "leader-lost":
      return finding.leader === null ? finding.sids : [...finding.sids, finding.leader];
    default:
      return finding.sids;
  }
}

/** Servers that a finding says are not there, or cannot be reached. */
export function absentServers(finding: Finding): readonly number[] {
  if (finding.severity === "note" && finding.kind !== "server-down") return [];
  // One that ended, and served again since, is there.
  if (processDownKinds.has(finding.kind)) return finding.severity === "error" ? finding.sids : [];
  switch (finding.kind) {
    case "unreachable":
    case "unresolved":
    case "ends-at-once":
    case "sasl-failed":
      return finding.peers;
    case "tls":
      return finding.certificate ? serversExcludedByCertificate(finding.certificate) : finding.peers;
    case "firewalled":
    case "unpublished":
    case "other-address":
      return finding.peers;
    case "scaled-down":
      return finding.missing;
    case "hasty-update":
      return finding.sids;
    case "members-differ":
      return finding.standing?.without ?? [];
    case "no-quorum":
      return finding.missing.map(({ sid }) => sid);
    case "server-down":
      return finding.until === null ? finding.sids : [];
    case "cannot-bind":
      return finding.port === "quorum" ? [] : finding.sids;
    default:
      return [];
  }
}

/** The same, and those that run, and are not heard. */
export function cutOffServers(finding: Finding): readonly number[] {
  if (finding.kind === "no-such-host") return finding.ids;
  if (finding.kind === "standstill") return finding.sids;
  return finding.kind === "wildcard-address" || finding.kind === "one-way" ? finding.peers : absentServers(finding);
}
