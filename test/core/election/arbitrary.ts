/**
 * Generates random ensembles, votes and notifications. The values come from small ranges, so that they often coincide.
 */
import * as fc from "fast-check";
import type { ServerConfig } from "../../../src/core/election/election-state.ts";
import { QuorumVerifier, type Voter } from "../../../src/core/election/quorum.ts";
import type { Notification, PeerState, Vote } from "../../../src/core/election/vote.ts";

/**
 * Generates the voters of an ensemble: either a simple majority quorum, or a hierarchical one in which servers and
 * whole groups may have weight 0.
 */
export function votersOf(maxLength: number): fc.Arbitrary<Voter[]> {
  const sids = fc.uniqueArray(fc.nat(maxLength + 3), { minLength: 1, maxLength });
  const majority = sids.map((list) => list.map((sid) => ({ sid, weight: 1, group: 0 })));
  const hierarchical = sids.chain((list) =>
    fc.tuple(...list.map((sid) => fc.record({ sid: fc.constant(sid), weight: fc.nat(3), group: fc.nat(3) }))),
  );
  return fc.oneof(majority, hierarchical);
}

export const zxid = fc.constantFrom(0n, 1n, 2n ** 53n, 2n ** 53n + 1n, 2n ** 63n, 2n ** 64n - 2n);
const state = fc.constantFrom<PeerState[]>("LOOKING", "LOOKING", "FOLLOWING", "LEADING", "OBSERVING");

export function voteFor(leaders: readonly (number | null)[]): fc.Arbitrary<Vote> {
  return fc.record({ leader: fc.constantFrom(...leaders), zxid, peerEpoch: fc.nat(2) });
}

/** Generates a notification from one of `senders` with a vote for one of `leaders`. */
export function notificationOf(senders: readonly number[], leaders: readonly (number | null)[]) {
  return fc.record<Notification>({
    from: fc.constantFrom(...senders),
    vote: voteFor(leaders),
    electionEpoch: fc.nat(3),
    state,
    round: fc.integer({ min: 1, max: 4 }),
  });
}

/**
 * Returns the configuration of one server in an ensemble. The server is an observer if its sid is not among `voters`.
 */
export function buildServerConfig(sid: number, voters: readonly Voter[]): ServerConfig {
  const verifier = new QuorumVerifier(voters);
  const waits = { minNotificationInterval: 200, maxNotificationInterval: 60_000, finalizeWait: 200 };
  return { sid, verifier, canVote: verifier.indexOf(sid) !== undefined, ...waits };
}
