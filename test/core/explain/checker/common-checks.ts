/** Checks shared by several kinds of explanation entries. */

import type { Comparison } from "../../../../src/core/explain/explanation.ts";
import type { ReceiveEvent, TraceEvent, Vote } from "../../../../src/core/trace/format/events.ts";
import { assertEqual, type NumberedEvent } from "./assertions.ts";
import { compareReceivedVote, sameVote, supportOf } from "./quorums.ts";
import type { ReferenceModel, ServerSnapshot } from "./reference-model.ts";

/**
 * The section of the explanation that an entry belongs to, given by its first and last trace line, and the round in
 * which the tables show each event.
 */
export interface SectionContext {
  readonly reading: ReferenceModel;
  readonly begin: number;
  readonly end: number;
  /** The time in ms at which this section of the explanation ends. */
  readonly endsAt: number;
  readonly roundOf: ReadonlyMap<TraceEvent, number>;
}

/**
 * Checks that a vote comparison in the explanation quotes the peerEpoch, zxid and sid of both votes.
 *
 * @throws Error if a number differs
 */
export function checkNumbers(claimed: Comparison, received: Vote, against: Vote): void {
  assertEqual(claimed.peerEpoch, [received.peerEpoch, against.peerEpoch], "peerEpochs compared");
  assertEqual(claimed.zxid, [received.zxid, against.zxid], "zxids compared");
  assertEqual(claimed.sid, [received.leader, against.leader], "sids compared");
}

/**
 * Checks a vote comparison in the explanation: its numbers, and the rule that decided it.
 *
 * @throws Error if a number or the rule differs
 */
export function checkComparison(claimed: Comparison, received: Vote, against: Vote, { cluster }: ReferenceModel): void {
  checkNumbers(claimed, received, against);
  assertEqual(claimed.rule, compareReceivedVote(cluster, received, against).by, "rule");
}

/**
 * Checks that an explanation entry names the round in which the tables show its event. This can be later than the
 * event's own round, because a server's rows are in time order.
 */
export function checkRound(
  round: number,
  event: TraceEvent & { readonly round: number },
  { roundOf }: SectionContext,
): void {
  assertEqual(round, roundOf.get(event) ?? event.round, "round");
}

export function checkSupport(
  fact: { supporters: readonly number[]; support: object },
  { cluster }: ReferenceModel,
): void {
  assertEqual(fact.support, supportOf(cluster, fact.supporters), "support");
}

/**
 * Returns the servers that support the leader named in a notification from a decided server. lookForLeader counts them
 * twice: in outofelection, the leader and the peerEpoch must be equal; in recvset (the current election), the leader is
 * enough.
 */
export function findReporters(
  { reports, counted, clock }: ServerSnapshot,
  { vote, electionEpoch }: Pick<ReceiveEvent, "vote" | "electionEpoch">,
): [outofelection: number[], recvset: number[]] {
  const sameLeader = [...reports.values()].filter((report) => report.vote.leader === vote.leader);
  const ofEpoch = sameLeader.filter((report) => report.vote.peerEpoch === vote.peerEpoch);
  const inRecvset = [...counted.values()].filter(
    (ballot) => (ballot.state !== "LOOKING" && ballot.vote.leader === vote.leader) || sameVote(ballot.vote, vote),
  );
  const senders = (events: readonly ReceiveEvent[]) => events.map(({ from }) => from);
  return [senders(ofEpoch), electionEpoch === clock ? senders(inRecvset) : []];
}

/** Returns all decisions for `leader` that any server reached by a quorum of votes before the given trace line. */
export function electionsOf(reading: ReferenceModel, leader: number, line: number): NumberedEvent<"decide">[] {
  const decisions = reading.events.flatMap(({ line, event }) => (event.type === "decide" ? [{ line, event }] : []));
  return decisions.filter(
    (found) => found.line < line && found.event.leader === leader && found.event.via === "quorum",
  );
}
