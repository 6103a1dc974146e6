/** Servers that do not agree on who belongs to the ensemble, as their logs show it. */
import { groupBy } from "../trace/view/group-by.ts";
import type { FailureCount } from "./evidence/server-log/failure-counts.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "./facts/facts.ts";
import type { Finding } from "./model/finding.ts";
import { evidenceOf } from "./model/occurrence.ts";

type How = Extract<Finding, { kind: "members-disagree" }>["how"];

const strangers: Record<string, { how: How; arg: string }> = {
  "vote-of-stranger": { how: "sender", arg: "from" },
  "vote-for-stranger": { how: "vote", arg: "leader" },
  "unknown-sid": { how: "target", arg: "to" },
  "unknown-leader": { how: "leader", arg: "leader" },
};

/** One finding for each server that others do not know, and for each whose own peerType is not what the list says. */
export function membershipFindings(about: Facts): Finding[] {
  const { tallies, lists } = about;
  // QuorumPeerConfig.setupPeerType: the list decides.
  const types = tallies.of("peer-type").flatMap((tally): Finding[] => {
    const votes = tally.args["listed"] === "PARTICIPANT";
    // A reconfiguration may have given it a vote since.
    if (!votes && lists.roleOf(tally.sid) === "participant") return [];
    const kind = votes ? "observer-votes" : "observer-untold";
    return [findingFromLogs(votes ? "error" : "note", [tally.sid], [tally], { kind })];
  });
  // An observer's vote is for nobody, Long.MIN_VALUE, and may come from a server that another takes for none. Whoever joins is
  // unknown to the others until the members change.
  const all = tallies
    .of(...Object.keys(strangers))
    .filter((tally) => strangerOf(tally) >= 0 && (tally.last.ms ?? 0) >= lists.changedMs);
  const disagree = groupBy(all, (tally) => String(strangerOf(tally))).map((group) => {
    const sids = group.map(({ sid }) => sid);
    const how = strangers[group[0].signature]?.how ?? "sender";
    return findingFromLogs("error", sids, group, { kind: "members-disagree", stranger: strangerOf(group[0]), how });
  });
  return [...disagree, ...types, ...voteless(about), ...countedObservers(about)];
}

/** Servers that follow without being on the list of their leader: removed, or not added yet. */
function voteless({ lists, logs }: Facts): Finding[] {
  return lists.outsiders.flatMap(({ sid, version, record }): Finding[] => {
    const leader = logs.find(({ state, service }) => state === "LEADING" && service.present.has(sid));
    if (!leader || version === null) return [];
    const isStatic = version === 0n;
    const detail = { kind: "no-vote", leader: leader.sid, isStatic } as const;
    return [findingFromLogs(isStatic ? "warning" : "note", [sid], [singleOccurrence(evidenceOf(record))], detail)];
  });
}

/** Observers by their own list alone. */
function countedObservers({ lists, logs }: Facts): Finding[] {
  return lists.voters.flatMap(({ sid, leader, record }): Finding[] => {
    const isLed = logs.some((log) => log.sid === leader && log.state === "LEADING" && log.service.present.has(sid));
    const observes = logs.some((log) => log.sid === sid && log.state === "OBSERVING");
    return isLed && observes
      ? [findingFromLogs("error", [sid], [singleOccurrence(evidenceOf(record))], { kind: "observer-counted", leader })]
      : [];
  });
}

function strangerOf({ signature, args }: FailureCount): number {
  return Number(args[strangers[signature]?.arg ?? ""] ?? -1);
}
