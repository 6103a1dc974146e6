/** Checks shared by several kinds of explanation entries. */

import type { ReceiveEvent, TraceEvent, Vote } from "../../../../src/trace/format/events.ts";
import type { Comparison } from "../../../../src/zookeeper/explanation-types/explanation.ts";
import { type Placed, same } from "./assertions.ts";
import { held, sameVote, supportOf } from "./quorums.ts";
import type { Known, Reading } from "./reference-model.ts";

/**
 * The section of the explanation that an entry belongs to, given by its first and last trace line, and the round in
 * which the tables show each event.
 */
export interface Place {
  readonly reading: Reading;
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
export function checkNumbers(said: Comparison, heard: Vote, against: Vote): void {
  same(said.peerEpoch, [heard.peerEpoch, against.peerEpoch], "peerEpochs compared");
  same(said.zxid, [heard.zxid, against.zxid], "zxids compared");
  same(said.sid, [heard.leader, against.leader], "sids compared");
}

/**
 * Checks a vote comparison in the explanation: its numbers, and the rule that decided it.
 *
 * @throws Error if a number or the rule differs
 */
export function checkComparison(said: Comparison, heard: Vote, against: Vote, { cluster }: Reading): void {
  checkNumbers(said, heard, against);
  same(said.rule, held(cluster, heard, against).by, "rule");
}

/**
 * Checks that an explanation entry names the round in which the tables show its event. This can be later than the
 * event's own round, because a server's rows are in time order.
 */
export function checkRound(round: number, event: TraceEvent & { readonly round: number }, { roundOf }: Place): void {
  same(round, roundOf.get(event) ?? event.round, "round");
}

export function checkSupport(fact: { supporters: readonly number[]; support: object }, { cluster }: Reading): void {
  same(fact.support, supportOf(cluster, fact.supporters), "support");
}

/**
 * Returns the servers that support the leader named in a notification from a decided server. lookForLeader counts them
 * twice: in outofelection, the leader and the peerEpoch must be equal; in recvset (the current election), the leader is
 * enough.
 */
export function reporters(
  { reports, counted, clock }: Known,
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
export function electionsOf(reading: Reading, leader: number, line: number): Placed<"decide">[] {
  const decisions = reading.events.flatMap(({ line, event }) => (event.type === "decide" ? [{ line, event }] : []));
  return decisions.filter(
    (found) => found.line < line && found.event.leader === leader && found.event.via === "quorum",
  );
}
