/** Where a fact stands, and what several kinds of facts claim alike. */

import type { ReceiveEvent, TraceEvent, Vote } from "../../../../src/trace/format/events.ts";
import type { Comparison } from "../../../../src/zookeeper/facts/explanation.ts";
import { type Placed, same } from "./assertions.ts";
import { held, sameVote, supportOf } from "./quorums.ts";
import type { Known, Reading } from "./reference-model.ts";

/** The part that a fact stands in, by its first and last line, and the rounds in which tables have what happens. */
export interface Place {
  readonly reading: Reading;
  readonly begin: number;
  readonly end: number;
  /** When the part ends, in ms. */
  readonly endsAt: number;
  readonly roundOf: ReadonlyMap<TraceEvent, number>;
}

/** @throws Error when the numbers are not those of the votes */
export function checkNumbers(said: Comparison, heard: Vote, against: Vote): void {
  same(said.peerEpoch, [heard.peerEpoch, against.peerEpoch], "peerEpochs compared");
  same(said.zxid, [heard.zxid, against.zxid], "zxids compared");
  same(said.sid, [heard.leader, against.leader], "sids compared");
}

/** @throws Error when the numbers are not those of the votes, or something else decided between them */
export function checkComparison(said: Comparison, heard: Vote, against: Vote, { cluster }: Reading): void {
  checkNumbers(said, heard, against);
  same(said.rule, held(cluster, heard, against).by, "rule");
}

/** The round of the tables. A server's rows follow each other in time: one may be later than the vote's own depth. */
export function checkRound(round: number, event: TraceEvent & { readonly round: number }, { roundOf }: Place): void {
  same(round, roundOf.get(event) ?? event.round, "round");
}

export function checkSupport(fact: { supporters: readonly number[]; support: object }, { cluster }: Reading): void {
  same(fact.support, supportOf(cluster, fact.supporters), "support");
}

/**
 * Who supports what a server that has decided reports, as lookForLeader counts it twice: among all reports (outofelection)
 * the leader and the peerEpoch must be equal; among those of the election under way (recvset) the leader is enough.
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

/** The decisions by quorum on that leader before that line, whoever made them. */
export function electionsOf(reading: Reading, leader: number, line: number): Placed<"decide">[] {
  const decisions = reading.events.flatMap(({ line, event }) => (event.type === "decide" ? [{ line, event }] : []));
  return decisions.filter(
    (found) => found.line < line && found.event.leader === leader && found.event.via === "quorum",
  );
}
