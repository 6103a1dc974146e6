/** Checks the explanation's entries about quorums and decisions against the trace. */

import type {
  DecidedFact,
  JoinedFact,
  QuorumReachedFact,
  WaitBrokenFact,
} from "../../../../src/core/explain/explanation.ts";
import type { ReceiveEvent } from "../../../../src/core/trace/format/events.ts";
import { assertEqual, assertTrue, findLastCitedEvent } from "./assertions.ts";
import { checkSupport, electionsOf, findReporters, type SectionContext } from "./common-checks.ts";
import { canWin, compare, compareReceivedVote, isQuorum, serverOf } from "./quorums.ts";
import { supportersOf } from "./reference-model.ts";

export function checkQuorumReached(fact: QuorumReachedFact, { reading, roundOf }: SectionContext): void {
  const { line, event } = findLastCitedEvent(fact.events, reading, "tally", ({ sid }) => sid === fact.sid);
  const { t, vote, supporters } = event;
  assertEqual({ t: fact.t, vote: fact.vote, supporters: fact.supporters }, { t, vote, supporters }, "tally");
  assertEqual(fact.round, roundOf.get(event), "round");
  checkSupport(fact, reading);
  assertTrue(event.quorum && isQuorum(reading.cluster, supporters), "the supporters are a quorum");
  const before = reading.server(fact.sid, line - 1);
  assertEqual(supporters, supportersOf(before), "servers whose last counted vote is this vote");
  const { tally } = before;
  assertTrue(!tally || !isQuorum(reading.cluster, tally.supporters), "the supporters were not a quorum before");
}

export function checkWaitBroken(fact: WaitBrokenFact, { reading, roundOf }: SectionContext): void {
  const fits = ({ sid, from }: ReceiveEvent) => sid === fact.sid && from === fact.from;
  const { line, event } = findLastCitedEvent(fact.events, reading, "receive", fits);
  const before = reading.server(fact.sid, line - 1);
  // A better vote from an older election also ends finalizeWait, but is not counted. The server then keeps its quorum
  // until it adopts a vote.
  assertTrue(before.finalizing || before.tally?.quorum === true, "it had a quorum");
  assertEqual(
    { t: fact.t, vote: fact.vote, better: fact.better },
    { t: event.t, vote: before.vote, better: event.vote },
    "votes",
  );
  assertTrue(compareReceivedVote(reading.cluster, fact.better, fact.vote).wins, "the other vote is better");
  assertEqual(fact.round, roundOf.get(event), "round");
  const waits = [event.t - (before.reachedAt ?? event.t), event.t - (before.waitsSince ?? event.t)];
  assertTrue(waits.includes(fact.waited), `it waited ${waits} ms, not ${fact.waited}`);
}

export function checkDecided(fact: DecidedFact, place: SectionContext): void {
  const { reading } = place;
  const fits = ({ sid, via }: { sid: number; via: string }) => sid === fact.sid && via === "quorum";
  const { line, event } = findLastCitedEvent(fact.events, reading, "decide", fits);
  const { t, electionEpoch, round, leader, vote, supporters } = event;
  const claimed = {
    t: fact.t,
    electionEpoch: fact.electionEpoch,
    round: fact.round,
    leader: fact.leader,
    vote: fact.vote,
    supporters: fact.supporters,
  };
  assertEqual(claimed, { t, electionEpoch, round, leader, vote, supporters }, "decision");
  checkSupport(fact, reading);
  assertTrue(isQuorum(reading.cluster, supporters), "the supporters are a quorum");
  const before = reading.server(fact.sid, line - 1);
  assertTrue(before.finalizing, "no better vote came since it had a quorum");
  assertEqual(supporters, supportersOf(before), "servers whose last counted vote is this vote");
  assertEqual(fact.waited, t - (before.waitsSince ?? Number.NaN), "how long it waited");
  assertTrue((fact.waited ?? 0) >= reading.finalizeWait, "finalizeWait was over");
  checkLeaderState(fact, line, place);
}

/**
 * Checks the state that the explanation gives for the chosen leader. It must be LEADING if the leader leads or starts
 * to lead in the same section; otherwise it is the leader's state at the decision or at the end.
 */
function checkLeaderState(
  { leader, electionEpoch, leaderState }: DecidedFact,
  line: number,
  place: SectionContext,
): void {
  const { reading, begin, end } = place;
  const then = reading.server(leader, line).state;
  const leads = reading.events.some(
    ({ line, event }) =>
      event.type === "decide" &&
      [event.sid, event.leader, event.electionEpoch].join() === [leader, leader, electionEpoch].join() &&
      line >= begin &&
      line <= end,
  );
  if (then === "LEADING" || leads) assertEqual(leaderState, "LEADING", "state of the leader");
  else
    assertTrue(
      [then, reading.server(leader, end).state].includes(leaderState),
      `the leader is ${then}, not ${leaderState}`,
    );
}

export function checkJoined(fact: JoinedFact, { reading }: SectionContext): void {
  const fits = ({ sid, via }: { sid: number; via: string }) => sid === fact.sid && via === "joined";
  const { line, event } = findLastCitedEvent(fact.events, reading, "decide", fits);
  const { t, electionEpoch, leader, supporters, vote } = event;
  const claimed = { t: fact.t, electionEpoch: fact.electionEpoch, leader: fact.leader, told: fact.told };
  assertEqual(claimed, { t, electionEpoch, leader, told: supporters }, "decision");
  const before = reading.server(fact.sid, line - 1);
  const reportedBy = findReporters(before, event).flat();
  for (const sid of fact.told) assertTrue(reportedBy.includes(sid), `${sid} has reported that leader`);
  assertTrue(isQuorum(reading.cluster, fact.told), "the servers that reported that leader are a quorum");
  if (leader !== fact.sid) {
    assertEqual(
      [before.reports.get(leader)?.state, before.reports.get(leader)?.vote.leader],
      ["LEADING", leader],
      "the leader's own report",
    );
  }
  const own = before.initial?.leader === null ? null : before.initial;
  assertEqual(fact.own, own, "its own vote");
  const quorums = reading.events.filter(
    ({ line: at, event }) => at < line && event.type === "decide" && event.via === "quorum" && event.leader === leader,
  );
  const last = quorums.at(-1)?.event;
  assertEqual(fact.elected, last?.type === "decide" ? last.vote : null, "the vote that elected the leader last");
  const elected = electionsOf(reading, leader, line)
    .filter((other) => other.event.electionEpoch === electionEpoch)
    .at(-1);
  if (!own || leader === fact.sid) return;
  if (!elected) {
    assertTrue(fact.wouldHaveWon === undefined || leader === reading.cluster.leader, "the leader's vote is unknown");
    return;
  }
  const wins = compare(own, elected.event.vote).order > 0 && canWin(serverOf(reading.cluster, fact.sid));
  assertEqual(fact.wouldHaveWon, wins, `whether ${vote.leader} would have lost`);
}
