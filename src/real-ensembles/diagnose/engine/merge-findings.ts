import { groupBy, sortUnique } from "../../../core/lists.ts";
import type { Facts } from "../facts/facts.ts";
import { type Evidence, type Finding, ofKind } from "../model/finding.ts";
import { sumOccurrences } from "../model/occurrence.ts";
import type { RuleSet } from "./rule.ts";

/** Merges a fault in a log with the same fault in a file. Not if it is over: the file may have changed since. */
export function mergeLogsWithFiles(findings: readonly Finding[], rules: RuleSet): Finding[] {
  const inFiles = findings.filter(({ first, severity }) => first === null && severity === "error");
  const absorbed = new Set<Finding>();
  const all = findings.map((logged) => {
    const { isSameFault } = rules.of(logged);
    if (!isSameFault || logged.first === null || logged.past) return logged;
    const same = inFiles.filter(
      (one) => one.kind === logged.kind && mayBeSameServer(logged, one) && isSameFault(logged, one),
    );
    if (same.length === 0) return logged;
    for (const one of same) absorbed.add(one);
    const sids = sortUnique(new Set([logged, ...same].flatMap((one) => one.sids)));
    const evidence = [...same.flatMap((one) => one.evidence).slice(0, 3), ...logged.evidence].slice(0, 4);
    // A file can show details that the log lacks, such as the names of empty transaction logs. The log's fields win.
    const parts: readonly object[] = [...same, logged, { sids, evidence }];
    return Object.assign({}, ...parts) as Finding;
  });
  return all.filter((one) => !absorbed.has(one));
}

/** Merges one fact about a server that several inputs show, such as its log and its status output. */
export function mergeServerTraits(findings: readonly Finding[], rules: RuleSet): Finding[] {
  const keyed = findings.map((finding, index) => {
    const { kind, severity, sids, past } = finding;
    const isTrait = rules.hasTag(finding, "server-trait") && sids.length > 0;
    // A file can still have the fault that is over in the log.
    return { finding, key: isTrait ? `${kind} ${severity} ${sids} ${past}` : String(index) };
  });
  return groupBy(keyed, ({ key }) => key).map((group) => {
    const [{ finding }] = group;
    return group.length === 1
      ? finding
      : { ...finding, evidence: group.flatMap((one) => one.finding.evidence).slice(0, 4) };
  });
}

export function mergeByRule(findings: readonly Finding[], facts: Facts, rules: RuleSet): Finding[] {
  return findings.flatMap((finding) => {
    const { merge } = rules.of(finding);
    return merge ? (merge(finding, ofKind(finding.kind, findings), facts) ?? []) : finding;
  });
}

/** Reports the same mistake in several configurations, or the same failure of several servers, as one finding. */
export function mergeRepeats(findings: readonly Finding[], rules: RuleSet): Finding[] {
  return groupBy(findings, (finding) => repeatKey(finding, rules)).map((group) => {
    const [first] = group;
    if (group.length === 1) return first;
    const sids = sortUnique(group.flatMap((one) => one.sids));
    const evidence = firstNewLines(group).slice(0, 4);
    // For several servers, the report gives the count and period of the first.
    const logged = sumOccurrences(sids.length > 1 ? [first] : group);
    const merged = { ...first, sids, evidence, ...logged, count: first.first ? logged.count : group.length };
    if (!("keys" in merged)) return merged;
    return { ...merged, keys: [...new Set(group.flatMap((one) => ("keys" in one ? one.keys : [])))] };
  });
}

function repeatKey(finding: Finding, rules: RuleSet): string {
  const { sids, evidence, count, first, last, ...detail } = finding;
  if (first !== null && !rules.hasTag(finding, "ensemble-wide"))
    return `${first.file}:${first.line} ${detail.kind} ${sids}`;
  const { perFileFields = [] } = rules.of(finding);
  return JSON.stringify({ ...detail, ...Object.fromEntries(perFileFields.map((field) => [field, ""])) });
}

/** Quotes a startup error in the finding about a wrong zoo.cfg line, unless it could belong to several. */
export function quoteStartupComplaint(
  findings: readonly Finding[],
  explained: readonly Finding[],
  rules: RuleSet,
): Finding[] {
  const wrong = findings.filter((one) => one.first === null && rules.hasTag(one, "config-line"));
  const complaint = explained.find((one) => one.first && rules.hasTag(one, "startup-complaint"))?.first;
  if (wrong.length !== 1 || !complaint) return [...findings];
  return findings.map((one) =>
    one === wrong[0] ? { ...one, evidence: [...one.evidence.slice(0, 3), complaint] } : one,
  );
}

function mayBeSameServer(one: Finding, other: Finding): boolean {
  return one.sids.length === 0 || other.sids.length === 0 || one.sids.some((sid) => other.sids.includes(sid));
}

/** Picks one line from each finding that was not picked before. */
function firstNewLines(group: readonly Finding[]): Evidence[] {
  const lines: Evidence[] = [];
  const isNew = ({ file, line }: Evidence) => !lines.some((one) => one.file === file && one.line === line);
  for (const { evidence } of group) lines.push(...evidence.filter(isNew).slice(0, 1));
  return lines;
}
