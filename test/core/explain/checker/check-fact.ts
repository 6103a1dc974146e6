/** Checks each kind of explanation entry against the trace and against a simple reference model of it. */
import type { Fact } from "../../../../src/core/explain/explanation.ts";
import { checkLines } from "./assertions.ts";
import type { SectionContext } from "./common-checks.ts";
import { checkDecided, checkJoined, checkQuorumReached, checkWaitBroken } from "./decision-facts.ts";
import { checkCommitted, checkEstablished, checkShort, checkTooFew, checkWaited } from "./end-facts.ts";
import {
  checkAgreed,
  checkElectionJoined,
  checkNotCounted,
  checkOlderElection,
  checkReported,
  checkVoteChanged,
  checkVoteLost,
} from "./received-vote-facts.ts";
import { checkCrashed, checkInitialVote, checkLooking, checkStillLooking } from "./start-facts.ts";
import {
  checkAcknowledged,
  checkCommittedLost,
  checkDiscovered,
  checkKept,
  checkLogged,
  checkLost,
  checkRefused,
  checkSnapshotVote,
  checkSurvived,
  checkSynchronized,
  checkUndone,
} from "./zab-facts.ts";

type Check<F extends Fact> = (fact: F, place: SectionContext) => void;

/** `checkFact` throws for a kind that is missing here. */
const checks: { readonly [K in Fact["kind"]]: Check<Extract<Fact, { kind: K }>> } = {
  looking: checkLooking,
  "still-looking": checkStillLooking,
  crashed: checkCrashed,
  "initial-vote": checkInitialVote,
  "vote-changed": checkVoteChanged,
  "election-joined": checkElectionJoined,
  "vote-lost": checkVoteLost,
  agreed: checkAgreed,
  "older-election": checkOlderElection,
  "not-counted": checkNotCounted,
  reported: checkReported,
  "quorum-reached": checkQuorumReached,
  "wait-broken": checkWaitBroken,
  decided: checkDecided,
  joined: checkJoined,
  waited: checkWaited,
  established: checkEstablished,
  committed: checkCommitted,
  short: checkShort,
  "too-few": checkTooFew,
  discovered: checkDiscovered,
  refused: checkRefused,
  synchronized: checkSynchronized,
  acknowledged: checkAcknowledged,
  logged: checkLogged,
  survived: checkSurvived,
  lost: checkLost,
  undone: checkUndone,
  kept: checkKept,
  "committed-lost": checkCommittedLost,
  "snapshot-vote": checkSnapshotVote,
};

/**
 * Checks one entry of an explanation against the trace.
 *
 * @throws Error naming the claim that is false
 */
export function checkFact(fact: Fact, place: SectionContext): void {
  checkLines(fact.events, place.reading);
  (checks[fact.kind] as Check<Fact>)(fact, place);
}
