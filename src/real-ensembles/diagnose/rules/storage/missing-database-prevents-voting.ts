import { sortUnique } from "../../../../core/lists.ts";
import { isQuorum } from "../../../../core/trace/cluster/quorum.ts";
import { isKnownSid } from "../../../logs/membership/member.ts";
import type { Rule } from "../../engine/rule.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import type { Evidence, FindingOf } from "../../model/finding.ts";

export const noDatabaseRule: Rule<"no-database"> = {
  kind: "no-database",
  summary: "A server is not allowed to vote, because its database is empty and `db.autocreate` is `false`.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  endsBy: ["service"],
  check: findEmptyDatabases,
  explains: [
    { kinds: ["no-quorum", "left-out", "not-serving", "not-ready"], because: "Too few servers are allowed to vote." },
  ],
};

/**
 * -1 as an unsigned number (FileTxnSnapLog.restore). A server with this zxid does not count votes, and its own vote is
 * ignored (FastLeaderElection.lookForLeader).
 */
const noZxid = 0xffff_ffff_ffff_ffffn;

function findEmptyDatabases(facts: Facts): FindingOf<"no-database">[] {
  const { data, tallies, members, configs, logs } = facts;
  const loggedMessages = tallies.of("no-database");
  const serversWithoutZxid = [...data].filter(([, { lastZxid }]) => lastZxid?.zxid === noZxid);
  const sidsFromVotes = logs.flatMap(({ sid, looking }) =>
    looking
      ? [...(data.get(sid)?.candidateZxids ?? [])].flatMap(([peer, zxid]) => (zxid === noZxid ? [peer] : []))
      : [],
  );
  const lines: Evidence[] = loggedMessages.map(({ first }) => first);
  const zxidEvidence = serversWithoutZxid.flatMap(([sid, { lastZxid }]) =>
    lastZxid && !loggedMessages.some((one) => one.sid === sid) ? [lastZxid.evidence] : [],
  );
  const sids = sortUnique([
    ...serversWithoutZxid.map(([sid]) => sid),
    ...loggedMessages.map(({ sid }) => sid),
    ...sidsFromVotes,
  ]).filter(isKnownSid);
  const isAnyLooking = logs.some(({ looking }) => looking !== undefined);
  if (lines.length + zxidEvidence.length === 0 || !isAnyLooking || determineLeadership(facts).isSeen) return [];
  if (isQuorum(members.standing(sids).support)) return [];
  const setting = configs.flatMap(({ settings }) => settings.get("db.autocreate")?.evidence ?? []).slice(0, 1);
  return [
    findingFromLogs("error", sids, [...lines, ...zxidEvidence, ...setting].map(singleOccurrence), {
      kind: "no-database",
    }),
  ];
}
