/** Servers that may not vote, since their database is empty though nobody has allowed that. */
import { sortUnique } from "../../../trace/cluster/sids.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import type { Evidence, Finding } from "../../model/finding.ts";
import { isKnownSid } from "../../model/server-id.ts";

/** FileTxnSnapLog.restore: -1, as 64 bits; FastLeaderElection.lookForLeader counts no vote that has it, and none that comes to who has it. */
const none = 0xffff_ffff_ffff_ffffn;

/** Told where they keep the others from a leader: one that finds a leader gets the data from it. */
export function noDatabaseFindings(about: Facts): Finding[] {
  const { data, tallies, members, configs, logs } = about;
  const said = tallies.of("no-database");
  const own = [...data].filter(([, { held }]) => held?.zxid === none);
  const heard = logs.flatMap(({ sid, looking }) =>
    looking ? [...(data.get(sid)?.voted ?? [])].flatMap(([peer, zxid]) => (zxid === none ? [peer] : [])) : [],
  );
  const lines: Evidence[] = said.map(({ first }) => first);
  const shown = own.flatMap(([sid, { held }]) => (held && !said.some((one) => one.sid === sid) ? [held.evidence] : []));
  const sids = sortUnique(new Set([...own.map(([sid]) => sid), ...said.map(({ sid }) => sid), ...heard])).filter(
    isKnownSid,
  );
  const isSearching = logs.some(({ looking }) => looking !== undefined);
  if (lines.length + shown.length === 0 || !isSearching || determineLeadership(about).isSeen) return [];
  const { have, need } = members.standing(sids).support;
  if (have >= need) return [];
  const setting = configs.flatMap(({ settings }) => settings.get("db.autocreate")?.evidence ?? []).slice(0, 1);
  return [
    findingFromLogs("error", sids, [...lines, ...shown, ...setting].map(singleOccurrence), { kind: "no-database" }),
  ];
}

const consequences: ReadonlySet<Finding["kind"]> = new Set([
  ...(["no-quorum", "left-out", "not-serving", "not-ready"] as const),
]);

export function isCausedByNoDatabase(one: Finding, other: Finding): boolean {
  return other.kind === "no-database" && consequences.has(one.kind);
}
