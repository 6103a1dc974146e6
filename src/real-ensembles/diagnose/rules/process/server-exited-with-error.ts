import { isSameServer } from "../../analysis/causes.ts";
import { classifyExits, endingsOfCrash } from "../../analysis/process-exits.ts";
import type { Ending, Rule } from "../../engine/rule.ts";
import { minExits } from "../../evidence/server-log/process-tracker.ts";
import { type Facts, findingFromLogs, findingsOf } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";

export const endedRule: Rule<"ended"> = {
  kind: "ended",
  summary: "A server or one of its threads stopped, for a reason that no other kind on this page covers.",
  severities: ["error", "warning"],
  needs: ["server logs"],
  basis: "observed",
  tags: ["process-down", "blocks-leading", "ensemble-wide"],
  endsBy: findEndings,
  onceOver: (_finding, ending) => (ending === "rejoin" ? "past" : "warning"),
  check: (facts) => [...findingsOf("ended", classifyExits, facts), ...findLeadersWithoutProcessor(facts)],
  causedBy: [
    {
      anyOf: "all",
      errorsOnly: true,
      because: "The dead thread's exception is not logged, and another line of the same server shows the fault.",
      when: (effect, cause, context) =>
        effect.thread &&
        effect.reason === null &&
        cause.kind !== "ended" &&
        !context.hasTag(cause, "symptom-only") &&
        isSameServer(effect, cause, context),
    },
    {
      kind: "open-files",
      because: "The server reached its limit of open files.",
      when: (effect, cause, context) =>
        /Too many open files/.test(`${effect.reason} ${effect.said}`) && context.involves(cause, effect.sids),
    },
  ],
};

function findEndings(finding: FindingOf<"ended">): Ending[] {
  const endings = endingsOfCrash(finding);
  if (!finding.thread) return endings;
  const isRequestThread = finding.said?.startsWith("Severe unrecoverable error");
  // A side effect returns with every loss of the leader, so its repeats are no crash loop.
  const isLoop = finding.count >= minExits && !finding.lostLeader;
  if (isRequestThread && !isLoop) endings.unshift("rejoin");
  return [...endings, "silence"];
}

/** A leader that stops processing requests normally starts an election or exits within this time. */
const shutdownMs = 10_000;

function findLeadersWithoutProcessor({ tallies, logs }: Facts): FindingOf<"ended">[] {
  const thrown = tallies.of("peer-exception");
  return tallies.of("requests-end").flatMap(({ sid, last: { ms } }) => {
    const end = ms ?? 0;
    const why = thrown.find((one) => one.sid === sid && Math.abs((one.last.ms ?? 0) - end) < 1000);
    const isLeading = logs.some(
      ({ sid: own, state, roles, until }) =>
        own === sid &&
        state === "LEADING" &&
        roles.isSynchronised &&
        (roles.terms.at(-1)?.from.ms ?? end) < end &&
        until - end > shutdownMs,
    );
    if (!why || !isLeading) return [];
    const said = why.last.text;
    const reason = why.cause || null;
    return [
      findingFromLogs("error", [sid], [why], { kind: "ended", code: null, said, reason, thread: true, flaw: "bug" }),
    ];
  });
}
