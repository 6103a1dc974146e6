import { sortUnique } from "../../../../core/lists.ts";
import { leaderLossErrors } from "../../analysis/causes.ts";
import { quorumSize } from "../../analysis/lost-leader.ts";
import { findSilentPeers } from "../../analysis/silent-peers.ts";
import type { Rule } from "../../engine/rule.ts";
import type { ServerLog } from "../../evidence/server-log/summary.ts";
import { cached, findingFromLogs } from "../../facts/facts.ts";
import { type Finding, type FindingOf, isAmong } from "../../model/finding.ts";
import { parseSyncedSids } from "../../parse/java-errors.ts";

export const neverSynchronisedRule: Rule<"never-synchronised"> = {
  kind: "never-synchronised",
  summary:
    "A leader is elected, but too few followers synchronize with it to form a quorum. This may repeat after each " +
    "election.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  needsOwnLog: true,
  rank: "symptom",
  tags: ["blocks-leading"],
  endsBy: ["service", "closing-status"],
  check: (facts) => facts.logs.flatMap((log) => checkLeader(log, quorumSize(facts), cached(findSilentPeers, facts))),
  causedBy: [
    {
      kind: "cannot-follow",
      because: "The followers log why they cannot follow this leader.",
      when: (effect, cause) => !cause.observes && !leaderLossErrors.has(cause.cause) && cause.leader === effect.sids[0],
    },
    {
      kind: "cannot-follow",
      because: "The followers cannot reach their leader, although the timestamps may not show which one it is.",
      when: (_effect, cause) => !cause.observes && (cause.cause === "unreachable" || cause.cause === "no-address"),
    },
    {
      anyOf: ["process-down"],
      errorsOnly: true,
      because: "The followers that connected failed before they were synchronized.",
      forAll: (effect) => effect.late,
    },
    {
      anyOf: ["cannot-bind", "one-way", "disk-failed", "duplicate-sid"],
      because: "The leader has a fault of its own.",
      when: (effect, cause) => isAmong(effect.sids[0], cause.sids),
    },
  ],
};

function checkLeader(
  { sid: leader, roles }: ServerLog,
  need: number,
  silences: readonly Finding[],
): FindingOf<"never-synchronised">[] {
  const failure = roles.asLeader.neverSynchronised;
  if (!failure) return [];
  const synced = parseSyncedSids(failure.reason);
  const switched = summarizeSwitchedVotes(failure.switchedVotes);
  return [
    findingFromLogs("error", [leader], [failure], {
      kind: "never-synchronised",
      synced,
      need,
      // Despite the field's name, it is the leader that does not hear these servers.
      deaf: findUnheardPeers(leader, silences),
      late: failure.connectedFollowers.filter((sid) => sid !== leader && !synced?.includes(sid)),
      ...(switched && { deserted: switched }),
    }),
  ];
}

/** The servers that switched their votes just as the leader was elected, and the new candidate of the first. */
function summarizeSwitchedVotes(candidateByVoter: ReadonlyMap<number, number>) {
  const [firstCandidate] = candidateByVoter.values();
  if (firstCandidate === undefined) return undefined;
  return { by: sortUnique(candidateByVoter.keys()), to: firstCandidate };
}

/** The servers whose votes do not reach the leader. */
function findUnheardPeers(leader: number, silences: readonly Finding[]): number[] {
  const unheard: number[] = [];
  for (const silence of silences) {
    if (silence.kind !== "one-way") continue;
    // `receiver` gets no votes from `silence.peer`. Any further sids get no votes from `receiver` either.
    const [receiver, ...cutOffBothWays] = silence.sids;
    if (receiver === leader) unheard.push(silence.peer);
    else if (receiver !== undefined && cutOffBothWays.includes(leader)) unheard.push(receiver);
  }
  return unheard;
}
