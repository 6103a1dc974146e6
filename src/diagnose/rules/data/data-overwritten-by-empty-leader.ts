import { isQuorum } from "../../../trace/cluster/quorum.ts";
import { sortUnique } from "../../../trace/lists.ts";
import { counterOf, epochOf, hexZxid } from "../../../zxid.ts";
import type { Rule } from "../../engine/rule.ts";
import type { ServerLog } from "../../evidence/server-log/summary.ts";
import type { OverwrittenData, Replacement, WonElection } from "../../evidence/server-log/zxid-tracker.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import type { Evidence, FindingOf } from "../../model/finding.ts";

export const overwrittenRule: Rule<"overwritten"> = {
  kind: "overwritten",
  summary:
    "A server replaced its data with that of a leader that lacked some writes. The leader was elected without any " +
    "data, as when one server is grown to three, or with the vote of a server that had lost its data.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  rank: "urgent",
  check(facts) {
    const unsafe = findUnsafeElections(facts);
    return [...facts.data].flatMap(([sid, { lostToEmptyLeader, lostToOlderLeader, replacements }]) => {
      const isReused = lostToOlderLeader && reusesEpoch(lostToOlderLeader, facts.logs);
      const one = lostToEmptyLeader ?? (isReused ? lostToOlderLeader : undefined);
      return one ? toFinding(sid, one) : (findLossAfterEmptyVote(sid, replacements, unsafe) ?? []);
    });
  },
};

function toFinding(sid: number, overwritten: OverwrittenData): FindingOf<"overwritten"> {
  const { lostZxid, leader, leaderZxid, wasTruncated } = overwritten;
  const detail = { had: hexZxid(lostZxid.zxid), leader, taken: hexZxid(leaderZxid.zxid), isCut: wasTruncated };
  const seen = [lostZxid.evidence, leaderZxid.evidence].map(singleOccurrence);
  return findingFromLogs("error", [sid], seen, { kind: "overwritten", ...detail });
}

interface UnsafeElection extends WonElection {
  readonly leader: number;
}

/**
 * Every quorum has a server with each committed write, unless a server has lost its data. So a leader may lack such
 * writes if it needed the vote of an empty server.
 */
function findUnsafeElections({ data, members }: Facts): UnsafeElection[] {
  const findEmptyLine = (sid: number, ms: number) =>
    data.get(sid)?.emptyElections.find(({ evidence, untilMs }) => (evidence.ms ?? ms) < ms && ms < untilMs)?.evidence;
  return [...data].flatMap(([leader, { wonElections }]) =>
    wonElections.flatMap((election) => {
      const emptyVoters = new Map<number, Evidence>();
      for (const sid of election.voters) {
        const line = findEmptyLine(sid, election.ms) ?? election.emptyVoters.get(sid);
        if (line) emptyVoters.set(sid, line);
      }
      const others = election.voters.filter((sid) => !emptyVoters.has(sid));
      const isUnsafe = election.zxid > 0n && emptyVoters.size > 0 && !isQuorum(members.supportOf(others));
      return isUnsafe ? [{ ...election, leader, emptyVoters }] : [];
    }),
  );
}

function findLossAfterEmptyVote(
  sid: number,
  replacements: readonly Replacement[],
  elections: readonly UnsafeElection[],
): FindingOf<"overwritten"> | undefined {
  for (const { leader, zxid, epoch, emptyVoters, ms } of elections) {
    // A zxid whose counter is 0 marks the start of an epoch, not a write.
    const hasMore = (own: bigint) => own > zxid && epochOf(own) < epoch && counterOf(own) > 0;
    const replaced = replacements.find(({ ownZxid, evidence }) => hasMore(ownZxid.zxid) && (evidence.ms ?? 0) > ms);
    if (!replaced) continue;
    const { ownZxid: lostZxid, evidence, wasTruncated } = replaced;
    const finding = toFinding(sid, { lostZxid, leader, leaderZxid: { zxid, evidence }, wasTruncated });
    const lines = [...[...emptyVoters.values()].slice(0, 2), ...finding.evidence];
    return { ...finding, evidence: lines, emptyVoters: sortUnique([...emptyVoters.keys()]) };
  }
  return undefined;
}

/** A new leader that starts an epoch which the ensemble had already reached was elected without the lost writes. */
function reusesEpoch({ lostZxid, leader, leaderZxid }: OverwrittenData, logs: readonly ServerLog[]): boolean {
  const terms = logs.flatMap(({ sid, roles }) => (sid === leader ? roles.terms : []));
  const term = terms.filter(({ from }) => (from.ms ?? 0) <= (leaderZxid.evidence.ms ?? 0)).at(-1);
  return term?.epoch !== undefined && term.epoch <= epochOf(lostZxid.zxid);
}
