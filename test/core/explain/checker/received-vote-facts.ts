/** Checks the explanation's entries about received notifications against the trace. */
import type {
  AgreedFact,
  ElectionJoinedFact,
  NotCountedFact,
  OlderElectionFact,
  ReportedFact,
  VoteChangedFact,
  VoteLostFact,
} from "../../../../src/core/explain/explanation.ts";
import { assertEqual, assertTrue, findLastCitedEvent, type NumberedEvent } from "./assertions.ts";
import { checkComparison, checkRound, findReporters, type SectionContext } from "./common-checks.ts";
import { compareReceivedVote, isQuorum } from "./quorums.ts";
import type { ServerSnapshot } from "./reference-model.ts";

/** An entry of the explanation that is about one received notification. */
export type ReceivedVoteFact =
  VoteChangedFact | ElectionJoinedFact | VoteLostFact | AgreedFact | OlderElectionFact | NotCountedFact | ReportedFact;

/** Returns the `receive` event of the notification that an explanation entry is about. */
export function findReceiveEvent(fact: ReceivedVoteFact, { reading }: SectionContext): NumberedEvent<"receive"> {
  const found = findLastCitedEvent(
    fact.events,
    reading,
    "receive",
    ({ sid, from }) => sid === fact.sid && from === fact.from,
  );
  assertEqual(fact.t, found.event.t, "time");
  assertEqual(reading.server(fact.sid, found.line - 1).state, "LOOKING", "state of the receiver");
  return found;
}

function findReceiveEventInRound(
  fact: ReceivedVoteFact,
  place: SectionContext,
): NumberedEvent<"receive"> & { before: ServerSnapshot } {
  const found = findReceiveEvent(fact, place);
  assertEqual(fact.round, place.roundOf.get(found.event), "round of a notification");
  return { ...found, before: place.reading.server(fact.sid, found.line - 1) };
}

export function checkVoteChanged(fact: VoteChangedFact, place: SectionContext): void {
  const { reading } = place;
  const received = findReceiveEvent(fact, place);
  assertEqual(received.event.outcome, "adopted", "outcome");
  assertEqual(fact.was, reading.server(fact.sid, received.line - 1).vote, "vote before");
  assertEqual(fact.vote, received.event.vote, "vote adopted");
  const { by } = received.event;
  if (received.line < reading.lastLine) {
    const vote = findLastCitedEvent(fact.events, reading, "vote", ({ sid }) => sid === fact.sid);
    assertEqual({ line: vote.line, by: vote.event.by }, { line: received.line + 1, by }, "vote cast");
    checkRound(fact.round, vote.event, place);
    assertEqual({ vote: fact.vote, was: fact.was }, { vote: vote.event.vote, was: vote.event.was }, "votes");
  }
  assertEqual(fact.comparison === undefined, fact.was === null || fact.was.leader === null, "nothing to compare");
  if (fact.was && fact.comparison) {
    assertEqual(fact.comparison.rule, by, "rule of the event");
    checkComparison(fact.comparison, fact.vote, fact.was, reading);
    assertTrue(compareReceivedVote(reading.cluster, fact.vote, fact.was).wins, "the new vote is better");
  }
}

export function checkElectionJoined(fact: ElectionJoinedFact, place: SectionContext): void {
  const { reading } = place;
  const { line, event } = findReceiveEvent(fact, place);
  const before = reading.server(fact.sid, line - 1);
  assertEqual(event.by, "electionEpoch", "reason");
  assertEqual(fact.electionEpoch, event.electionEpoch, "election");
  assertTrue(event.electionEpoch > before.clock, "the election is newer");
  assertEqual(fact.received, event.vote, "vote received");
  if (line === reading.lastLine) assertEqual(fact.vote, null, "a vote that the trace does not show");
  else {
    const vote = findLastCitedEvent(fact.events, reading, "vote", ({ sid }) => sid === fact.sid);
    assertEqual({ line: vote.line, by: vote.event.by }, { line: line + 1, by: "electionEpoch" }, "vote cast");
    checkRound(fact.round, vote.event, place);
    assertEqual(fact.vote, vote.event.vote, "vote");
  }
  const { initial } = before;
  if (!initial || initial.leader === null) {
    assertEqual(fact.comparison, undefined, "nothing to compare");
    return;
  }
  assertTrue(fact.comparison !== undefined, "the entry has a comparison");
  checkComparison(fact.comparison, event.vote, initial, reading);
  assertEqual(fact.comparison.rule, event.rule, "rule of the event");
  const better = compareReceivedVote(reading.cluster, event.vote, initial).wins ? event.vote : initial;
  if (fact.vote) assertEqual(fact.vote, better, "the better of the two");
}

export function checkVoteLost(fact: VoteLostFact, place: SectionContext): void {
  const { event, before } = findReceiveEventInRound(fact, place);
  assertEqual(event.outcome, "kept", "outcome");
  assertEqual(event.state, "LOOKING", "state of the sender");
  assertEqual({ vote: fact.vote, against: fact.against }, { vote: event.vote, against: before.vote }, "votes");
  assertEqual(fact.comparison === undefined, before.vote === null || before.vote.leader === null, "nothing to compare");
  if (!before.vote || !fact.comparison) return;
  assertEqual(fact.comparison.rule, event.by, "rule of the event");
  checkComparison(fact.comparison, event.vote, before.vote, place.reading);
  const { wins, by } = compareReceivedVote(place.reading.cluster, event.vote, before.vote);
  assertTrue(!wins && by !== "equal", "the vote lost");
}

export function checkAgreed(fact: AgreedFact, place: SectionContext): void {
  const { event, before } = findReceiveEventInRound(fact, place);
  assertEqual(
    { outcome: event.outcome, by: event.by, state: event.state },
    { outcome: "kept", by: "equal", state: "LOOKING" },
    "event",
  );
  assertEqual(fact.vote, event.vote, "vote");
  assertEqual(fact.vote, before.vote, "vote of the receiver");
}

export function checkOlderElection(fact: OlderElectionFact, place: SectionContext): void {
  const { event, before } = findReceiveEventInRound(fact, place);
  assertEqual(fact.vote, event.vote, "vote");
  assertEqual(fact.electionEpoch, event.electionEpoch, "election");
  assertEqual(fact.answered, event.outcome === "replied", "answered");
  assertTrue(event.electionEpoch < before.clock, "the election is older");
  // An observer does not answer a notification from an older election, so the reason is then "observer".
  assertEqual(event.by, event.outcome === "replied" ? "electionEpoch" : "observer", "why it is not counted");
}

export function checkNotCounted(fact: NotCountedFact, place: SectionContext): void {
  const { event } = findReceiveEventInRound(fact, place);
  assertEqual(fact.reason, event.by, "reason");
  assertEqual(fact.answered, event.outcome === "replied", "answered");
  assertTrue(event.outcome === "ignored" || event.outcome === "replied", "not counted");
}

export function checkReported(fact: ReportedFact, place: SectionContext): void {
  const { line, event, before } = findReceiveEventInRound(fact, place);
  const { state, outcome, by, vote } = event;
  assertTrue(state === "FOLLOWING" || state === "LEADING", `a server that is ${state} has decided`);
  const claimed = {
    state: fact.state,
    leader: fact.leader,
    peerEpoch: fact.peerEpoch,
    joined: fact.joined,
    reason: fact.reason,
  };
  const { leader, peerEpoch } = vote;
  assertEqual(claimed, { state, leader, peerEpoch, joined: outcome === "joined", reason: by }, "report");
  // During finalizeWait, a notification from a decided server is only compared with the current vote, like any other.
  if (before.finalizing && !compareReceivedVote(place.reading.cluster, vote, before.vote ?? vote).wins) return;
  const after = place.reading.server(fact.sid, line);
  // The stated reason counts only notifications from decided servers, although votes of LOOKING servers may form a
  // quorum together with them.
  const [outofelection] = findReporters(after, event);
  const enough = isQuorum(place.reading.cluster, outofelection);
  if (by === "quorum") assertTrue(!enough, "no quorum reports that leader");
  if (by === "leader") assertTrue(enough, "a quorum reports that leader");
  if (by === "leader" && leader !== fact.sid && leader !== null) {
    assertTrue(after.reports.get(leader)?.state !== "LEADING", "the leader has not said that it leads");
  }
}
