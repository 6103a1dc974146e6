import { sidsOf } from "../../trace/lists.ts";
import type { Facts } from "../facts/facts.ts";
import { determineLeadership } from "../facts/leadership.ts";
import { lastLogs } from "../facts/logs.ts";
import { closingResponses } from "../facts/responses.ts";
import type { Finding } from "../model/finding.ts";
import type { RuleSet } from "./rule.ts";

export function markRestarted(findings: readonly Finding[], facts: Facts, rules: RuleSet): Finding[] {
  const { leader, following } = determineLeadership(facts);
  const serves = (sid: number) => sid === leader || following.includes(sid);
  const startedAfter = (sid: number, ms: number) =>
    facts.logs.some((log) => log.sid === sid && (log.start?.ms ?? Number.NEGATIVE_INFINITY) > ms);
  return findings.map((finding) => {
    const ms = finding.last?.ms;
    if (!rules.recoversBy(finding, "restarted") || typeof ms !== "number" || finding.sids.length === 0) return finding;
    const isOver = finding.sids.every((sid) => serves(sid) && startedAfter(sid, ms));
    return isOver ? asResolved(finding) : finding;
  });
}

const servingMode = /^(?:leader|follower|observer|standalone)$/;

export function markByLaterStatus(findings: readonly Finding[], { answers }: Facts, rules: RuleSet): Finding[] {
  const serving = answers.filter(({ mode, host }) => servingMode.test(mode) && (host !== "" || mode === "standalone"));
  return findings.map((finding) => {
    if (finding.severity === "note" || !rules.recoversBy(finding, "later-status")) return finding;
    const lines = [...finding.evidence, ...(finding.last ? [finding.last] : [])];
    const isOver = serving.some(({ evidence: { file, line: to }, since = to }) =>
      lines.every((line) => line.file === file && line.line >= since && line.line < to),
    );
    return isOver && lines.length > 0 ? asResolved(finding) : finding;
  });
}

export function markServingAtEnd(findings: readonly Finding[], facts: Facts, rules: RuleSet): Finding[] {
  const { leader, following } = determineLeadership(facts);
  const synchronized = new Set(sidsOf(lastLogs(facts.logs).filter(({ roles }) => roles.isSynchronised)));
  const serves = (sid: number) => synchronized.has(sid) && (sid === leader || following.includes(sid));
  return findings.flatMap((finding) => {
    if (!rules.recoversBy(finding, "serving-at-end")) return finding;
    const { servers, isNormalOnceOver } = rules.of(finding);
    const sids = servers?.recovered?.(finding, facts) ?? finding.sids;
    if (sids.length === 0 || !sids.every(serves)) return finding;
    return isNormalOnceOver?.(finding, facts) ? [] : asResolved(finding);
  });
}

/** A problem that names no server is over once this many status responses are healthy. */
const smallestEnsemble = 3;

export function markByClosingStatus(findings: readonly Finding[], facts: Facts, rules: RuleSet): Finding[] {
  const responses = closingResponses(facts);
  if (responses.length === 0) return [...findings];
  const unidentified = responses.filter(({ sid }) => sid === undefined).length;
  return findings.map((finding) => {
    if (finding.severity === "note" || !rules.recoversBy(finding, "closing-status")) return finding;
    const affected = new Set([...rules.involved(finding), ...rules.absent(finding)]);
    const unanswered = [...affected].filter((sid) => !responses.some((response) => response.sid === sid)).length;
    if (unanswered > unidentified || (affected.size === 0 && responses.length < smallestEnsemble)) return finding;
    return asResolved(finding);
  });
}

function asResolved(finding: Finding): Finding {
  return { ...finding, severity: "note", past: true };
}
