import { groupBy } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { findHarmlessKind } from "../../evidence/server-log/harmless-lines.ts";
import { maxFragmentLines } from "../../evidence/server-log/summary.ts";
import { findingFromFiles, type LogTail } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import { areAllNotes, type Finding, type FindingOf } from "../../model/finding.ts";
import { evidenceAt } from "../../model/occurrence.ts";

export const harmlessRule: Rule<"harmless"> = {
  kind: "harmless",
  summary:
    "A log has lines that look like a problem but are harmless. `diagnose` explains such lines only if it finds no " +
    "error and no warning.",
  severities: ["note"],
  needs: ["server logs"],
  basis: "observed",
  stage: "late",
  check: (facts, { reported }) => {
    if (!areAllNotes(reported) || facts.clients.length > 0) return [];
    return findHarmlessLines(
      [...facts.logsWithoutElections, ...facts.logTails],
      determineLeadership(facts).isSeen,
      reported,
    );
  },
};

const minRepeats = 2;

function findHarmlessLines(
  logs: readonly LogTail[],
  hasLeader: boolean,
  reported: readonly Finding[],
): FindingOf<"harmless">[] {
  const shown = new Set(reported.flatMap(({ evidence }) => evidence.map(({ file, line }) => `${file}:${line}`)));
  const seen = logs.flatMap(({ file, tail, sid }) => {
    const lines = tail.isWhole ? tail.text.split(/\r?\n/) : [];
    return lines.flatMap((line, at) => {
      const what = findHarmlessKind(line);
      const evidence = evidenceAt(file, at, line);
      return what ? [{ what, sid, evidence }] : [];
    });
  });
  const isShortExcerpt =
    !hasLeader && logs.every(({ tail }) => tail.isWhole && tail.text.split("\n").length <= maxFragmentLines);
  return groupBy(seen, ({ what }) => what).flatMap((group): FindingOf<"harmless">[] => {
    const sids = [...new Set(group.flatMap(({ sid }) => sid ?? []))];
    const [{ what, evidence: first }] = group;
    const finding = findingFromFiles("note", sids, [first], { kind: "harmless", what });
    // "Cannot open channel" can also mean that a peer has stopped, so repeats do not make it harmless.
    const shouldReport = isShortExcerpt || what === "admin" || (what !== "early" && group.length >= minRepeats);
    const isShown = group.some(({ evidence: { file, line } }) => shown.has(`${file}:${line}`));
    return !shouldReport || isShown ? [] : [{ ...finding, count: group.length }];
  });
}
