import { sidsOf, sortUnique } from "../../../trace/lists.ts";
import { explainsTwoLeaders } from "../../analysis/causes.ts";
import { findingFromResponses, respondingSids, responsesInMode } from "../../analysis/status-responses.ts";
import type { Rule } from "../../engine/rule.ts";
import type { LeaderTerm } from "../../evidence/server-log/role-tracker.ts";
import type { ServerLog } from "../../evidence/server-log/summary.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import { hasSubsecondPrecision } from "../../facts/logs.ts";
import type { Finding } from "../../model/finding.ts";
import { type FindingOf, ofKind } from "../../model/finding.ts";
import { isKnownSid } from "../../model/member.ts";

export const twoLeadersRule: Rule<"two-leaders"> = {
  kind: "two-leaders",
  summary:
    "Two servers lead at the same time, each with a quorum. The finding names the configuration that splits the " +
    "ensemble, and is reported before all others.",
  severities: ["error"],
  needs: ["server logs", "status output"],
  basis: "observed",
  rank: "first",
  tags: ["blocks-leading"],
  check: (facts) => [...findTwoLeadersByLogs(facts), ...findTwoLeadersByStatus(facts)],
  absorb: addSecondMemberList,
};

function findTwoLeadersByStatus(facts: Facts): FindingOf<"two-leaders">[] {
  const leading = responsesInMode("leader", facts);
  if (new Set(leading.map(({ host, sid }) => sid ?? host)).size < 2) return [];
  // A leader without an id or a host is published as "".
  const hosts = new Set(leading.flatMap(({ sid, host = "" }) => (sid === undefined ? [host] : [])));
  const who = { leaders: respondingSids(leading), hosts: [...hosts] };
  return [findingFromResponses("error", leading, { kind: "two-leaders", ...who, both: [] })];
}

/** Two servers can lead at once if their configurations list different members. Adds those files to the finding. */
function addSecondMemberList(
  finding: FindingOf<"two-leaders">,
  explained: readonly Finding[],
  { configs }: Facts,
): FindingOf<"two-leaders"> {
  const differences = ofKind("members-differ", explained).filter((one) => explainsTwoLeaders(one, finding));
  if (differences.length === 0) return finding;
  const files = [...new Set(differences.flatMap((one) => one.files))];
  // Unless the differing files are a minority, it is unclear which list is wrong.
  const isMinority = files.length * 2 < configs.length;
  const sids = isMinority ? finding.leaders.filter((sid) => differences.some((one) => one.sids.includes(sid))) : [];
  const evidence = [...finding.evidence.slice(0, 2), ...differences.flatMap((one) => one.evidence)].slice(0, 4);
  return { ...finding, evidence, lists: { files, sids, ports: differences.every(({ ports }) => ports === true) } };
}

interface Leading extends LeaderTerm {
  readonly log: ServerLog;
}

/**
 * Only servers that still lead when their own log ends count. The record of states cannot decide this: it assumes one
 * ensemble, so it ends a leader's role when the other side times out on it or cannot reach it.
 */
function findTwoLeadersByLogs({ logs }: Facts): FindingOf<"two-leaders">[] {
  const leading = logs.flatMap((log): Leading[] => {
    const term = log.roles.terms.at(-1);
    const leads = term && term.to === undefined && !log.exit && !isReplacedAsLeader(log, logs);
    return leads && isKnownSid(log.sid) ? [{ ...term, log }] : [];
  });
  const rivals = leading.filter((one) =>
    leading.some((other) => other.log.sid !== one.log.sid && overlaps(one, other) && overlaps(other, one)),
  );
  if (rivals.length < 2) return [];
  const leaders = sidsOf(rivals.map(({ log }) => log));
  const all = rivals.flatMap(({ sids }) => [...new Set(sids)]);
  const both = sortUnique(all.filter((sid, index) => all.indexOf(sid) !== index));
  const seen = rivals.map(({ from }) => singleOccurrence(from));
  return [findingFromLogs("error", leaders, seen, { kind: "two-leaders", leaders, hosts: [], both })];
}

/** One leader's log continues after the other got its quorum. A timestamp without ms can be up to 1 s too early. */
function overlaps({ log }: Leading, { from }: Leading): boolean {
  const { at, ms } = from;
  return at !== null && at !== "" && log.until >= (ms ?? 0) + (hasSubsecondPrecision(at) ? 0 : 1000);
}

/**
 * Whether a follower timed out on this leader and later led. After a pause or a partition, the old leader's log can
 * still end in LEADING.
 */
function isReplacedAsLeader({ sid, leaderFoundMs }: ServerLog, logs: readonly ServerLog[]): boolean {
  return logs.some(({ roles: { leaderTimeouts, terms }, start }) => {
    const leftMs =
      (leaderTimeouts && (leaderTimeouts.leader ?? sid) === sid && leaderTimeouts.last.ms) || Number.NEGATIVE_INFINITY;
    // Ignore a follower that restarted in between: a new configuration may have put it in another ensemble.
    return leftMs > Math.max(leaderFoundMs, start?.ms ?? leaderFoundMs) && (terms.at(-1)?.from.ms ?? leftMs) > leftMs;
  });
}
