import { maxExitDelayMs } from "../evidence/server-log/process-tracker.ts";
import type { Facts } from "../facts/facts.ts";
import { type Finding, includesAny, type Severity } from "../model/finding.ts";
import type { Rank, RuleSet } from "./rule.ts";

const severityOrder: readonly Severity[] = ["error", "warning", "note"];

/** Causes before symptoms: a full disk ("host") is listed before a failed connection ("link"). */
const depths: Readonly<Record<Rank, number>> = { host: 0, first: 1, urgent: 1, server: 1, link: 2, symptom: 3 };

export function reportOrder(findings: readonly Finding[], rules: RuleSet): (a: Finding, b: Finding) => number {
  const urgency = (finding: Finding) => {
    const rank = finding.severity === "error" ? rules.rank(finding) : undefined;
    if (rank === "first") return 0;
    return rank === "urgent" ? 1 : 2;
  };
  const weight = (finding: Finding) =>
    severityOrder.indexOf(rules.of(finding).sortsAsError?.(findings) ? "error" : finding.severity);
  const depth = (finding: Finding) => depths[rules.rank(finding)];
  const time = ({ first }: Finding) => first?.ms ?? Number.NEGATIVE_INFINITY;
  return (a, b) => urgency(a) - urgency(b) || weight(a) - weight(b) || depth(a) - depth(b) || time(a) - time(b);
}

/** If a server failed to start in several ways, the user has probably corrected all but the last. */
export function putLastFailedStartFirst(sorted: readonly Finding[], { servers }: Facts, rules: RuleSet): Finding[] {
  const lastLineOf = (finding: Finding) =>
    finding.severity === "error" && rules.hasTag(finding, "failed-start") ? finding.last : null;
  const isLaterStart = (finding: Finding, other: Finding) => {
    const [line, otherLine] = [lastLineOf(finding), lastLineOf(other)];
    if (!line || !otherLine || !servers.shareServer(line.file, otherLine.file)) return false;
    return mayBeSameServer(finding, other, rules) && (line.ms ?? 0) > (otherLine.ms ?? 0) + maxExitDelayMs;
  };
  const ordered: Finding[] = [];
  for (const finding of sorted) {
    const at = ordered.findIndex((other) => isLaterStart(finding, other));
    ordered.splice(at < 0 ? ordered.length : at, 0, finding);
  }
  return ordered;
}

function mayBeSameServer(one: Finding, other: Finding, rules: RuleSet): boolean {
  const lacksOwnId = (finding: Finding) => finding.sids.length === 0 || rules.hasTag(finding, "unlisted-id");
  return lacksOwnId(one) || lacksOwnId(other) || includesAny(one.sids, other.sids);
}

/** For each server, moves proven causes before findings that are only inferred. Logged errors also precede differences. */
export function putObservedCausesFirst(sorted: readonly Finding[], rules: RuleSet): Finding[] {
  const isObservedCause = (finding: Finding) =>
    // A warning about a configuration file describes only a risk, not something that happened.
    (finding.severity === "error" || (finding.severity === "warning" && finding.first !== null)) &&
    rules.basis(finding) === "observed" &&
    rules.rank(finding) !== "symptom" &&
    !rules.hasTag(finding, "symptom-only");
  const lastLoggedError = sorted.findLastIndex(
    (one) =>
      one.severity === "error" &&
      one.first !== null &&
      rules.basis(one) === "observed" &&
      !rules.hasTag(one, "symptom-only"),
  );
  const placed = sorted.map((finding, index) => {
    if (rules.hasTag(finding, "difference") && finding.first === null)
      return { finding, position: Math.max(index, lastLoggedError + 0.25) };
    if (rules.basis(finding) === "observed") return { finding, position: index };
    const servers = rules.involved(finding);
    const lastCause = sorted.findLastIndex((one) => isObservedCause(one) && includesAny(rules.involved(one), servers));
    return { finding, position: Math.max(index, lastCause + 0.5) };
  });
  return placed.sort((a, b) => a.position - b.position).map(({ finding }) => finding);
}

/** The order of `rules/index.ts`. Rules with the same `fileGroup` sort by file first. */
export function registryOrder({ configs }: Facts, rules: RuleSet): (a: Finding, b: Finding) => number {
  const position = (finding: Finding) => rules.all.indexOf(rules.of(finding));
  const groupPosition = (finding: Finding) => {
    const { fileGroup } = rules.of(finding);
    return fileGroup ? rules.all.findIndex((rule) => rule.fileGroup === fileGroup) : position(finding);
  };
  const fileIndex = (finding: Finding) =>
    rules.of(finding).fileGroup ? configs.findIndex(({ file }) => file === finding.evidence[0]?.file) : 0;
  return (a, b) => groupPosition(a) - groupPosition(b) || fileIndex(a) - fileIndex(b) || position(a) - position(b);
}
