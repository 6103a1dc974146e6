import { sortUnique } from "../../trace/cluster/sids.ts";
import { groupBy } from "../../trace/view/group-by.ts";
import type { Evidence, Finding, Severity } from "../model/finding.ts";

const severities: readonly Severity[] = ["error", "warning", "note"];

/**
 * Two leaders and lost data first; then by severity, what keeps servers from running before what comes of it, and in time;
 * what several files say alike is one finding.
 */
export function sortFindings(findings: readonly Finding[]): Finding[] {
  return merged(findings).sort(reportOrder(findings));
}

/** Returns the comparator that sorts these findings for the report. */
export function reportOrder(findings: readonly Finding[]): (a: Finding, b: Finding) => number {
  const isShut = findings.some(({ kind }) => kind === "not-in-list" || kind === "members-disagree");
  // Who was to join is a stranger since then, however little the refusal itself weighs.
  const weight = ({ kind, severity }: Finding) =>
    severities.indexOf(isShut && kind === "reconfig-refused" ? "error" : severity);
  return (a, b) => urgency(a) - urgency(b) || weight(a) - weight(b) || depth(a) - depth(b) || timeOf(a) - timeOf(b);
}

/** What is done about anything else may cost data for good. */
function urgency({ kind, severity }: Finding): number {
  if (severity !== "error") return 2;
  return kind === "two-leaders" ? 0 : kind === "data-lost" || kind === "overwritten" ? 1 : 2;
}

/**
 * How near a finding is to its cause: 0 for a server by itself, 1 for two that do not reach each other, 2 for the rest. What a host
 * lacks no configuration explains, and the server is gone: that comes first.
 */
function depth(finding: Finding): number {
  if (ofHost.has(finding.kind) || isForbidden(finding)) return -1;
  // That a process does not stay up is no cause.
  if (consequences.has(finding.kind) || (finding.kind === "killed" && finding.by === "itself")) return 2;
  return connections.has(finding.kind) ? 1 : 0;
}

/** Whether members may not be changed: where only too few are up, another finding may say why. */
function isForbidden(finding: Finding): boolean {
  return finding.kind === "reconfig-refused" && finding.why !== "quorum";
}

const ofHost: ReadonlySet<Finding["kind"]> = new Set(["disk-failed", "disk-full", "out-of-memory"] as const);

const connections: ReadonlySet<Finding["kind"]> = new Set([
  ...(["unreachable", "unresolved", "tls", "one-way", "wildcard-address", "ends-at-once", "bad-greeting"] as const),
  ...(["members-disagree", "sasl-refused", "fips-digest", "sasl-failed", "loopback", "firewalled"] as const),
]);

const consequences: ReadonlySet<Finding["kind"]> = new Set([
  ...(["no-quorum", "left-out", "never-synchronised", "cannot-follow", "quorum-lost", "leader-silent"] as const),
  ...([
    "leader-lost",
    "follower-silent",
    "follower-returns",
    "repeated-elections",
    "not-serving",
    "not-running",
    "not-listening",
    "not-ready",
    "followers-missing",
    "server-down",
    "partition",
  ] as const),
]);

function timeOf({ first }: Finding): number {
  return first?.ms ?? Number.NEGATIVE_INFINITY;
}

/** Findings that say the same of several configurations, or of several servers that do not run, as one. */
function merged(findings: readonly Finding[]): Finding[] {
  return groupBy(findings, keyOf).map((group) => {
    const [first] = group;
    if (group.length === 1) return first;
    const sids = sortUnique(group.flatMap((one) => one.sids));
    const evidence = linesOfEach(group).slice(0, 4);
    // How often it came is told of the first server.
    const ofFirst = sids.length > 1 ? first.count : group.reduce((sum, one) => sum + one.count, 0);
    const count = first.first ? ofFirst : group.length;
    const last = sids.length > 1 ? first.last : (group.at(-1)?.last ?? null);
    const one = { ...first, sids, evidence, last, count };
    if (!("keys" in one)) return one;
    const keys = [...new Set(group.flatMap((other) => ("keys" in other ? other.keys : [])))];
    return { ...one, keys };
  });
}

/** Of each the first line that none before it has: a file may show what the logs of several starts say. */
function linesOfEach(group: readonly Finding[]): Evidence[] {
  const lines: Evidence[] = [];
  const isNew = ({ file, line }: Evidence) => !lines.some((one) => one.file === file && one.line === line);
  for (const { evidence } of group) lines.push(...evidence.filter(isNew).slice(0, 1));
  return lines;
}

/** What whole ensembles have in common: one image, one chart, one mistake. */
export const ensembleWideKinds: ReadonlySet<Finding["kind"]> = new Set([
  ...(["invalid-config", "aborted", "database", "disk-failed", "key-store", "myid-missing", "ended"] as const),
  "out-of-memory",
]);

/** All that a finding says but where: other findings from logs stay apart. */
function keyOf({ sids, evidence, count, first, last, ...detail }: Finding): string {
  const isOfOne = first !== null && !ensembleWideKinds.has(detail.kind);
  return isOfOne ? `${first.file}:${first.line} ${detail.kind} ${sids}` : JSON.stringify(mistakeOf(detail));
}

/** Without what each configuration has of its own, where all are wrong alike: its paths, its line of itself. */
function mistakeOf(detail: { readonly kind: Finding["kind"] }): object {
  switch (detail.kind) {
    case "misread-value":
      return { ...detail, key: "", keys: [], read: "" };
    case "bad-server-line":
      return { ...detail, key: "", keys: [], value: "" };
    case "setting-missing":
    case "misplaced-line":
      return { ...detail, key: "", keys: [] };
    default:
      return detail;
  }
}
