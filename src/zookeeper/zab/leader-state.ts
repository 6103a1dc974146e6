import type { QuorumVerifier } from "../election/quorum.ts";
import type { Packet, StepResult } from "./packets.ts";
import type { History } from "./transaction-history.ts";

/** What the leader knows about one connected learner (LearnerHandler). */
export interface LearnerView {
  readonly votes: boolean;
  /**
   * The learner's progress in its handshake. It is "acked" after ACKEPOCH, and "ready" after it acknowledges NEWLEADER.
   */
  readonly stage: "connected" | "acked" | "syncing" | "ready";
  readonly zxid: bigint;
  /** The last zxid sent to the learner: a proposal for a follower, a committed transaction for an observer. */
  readonly sent: bigint;
  readonly acked: bigint;
}

/** The state of a leader after its election. Immutable. */
export interface LeaderState {
  readonly sid: number;
  readonly verifier: QuorumVerifier;
  readonly commitLogCount: number;
  readonly history: History;
  /**
   * What the leader is waiting for:
   * - "epoch": a quorum of FOLLOWERINFO packets.
   * - "ackepoch": a quorum of ACKEPOCH packets.
   * - "newleader": a quorum of NEWLEADER acknowledgements.
   * - "broadcast": nothing; it is serving clients.
   */
  readonly stage: "epoch" | "ackepoch" | "newleader" | "broadcast";
  /** The new epoch, which the leader chooses once a quorum has connected. */
  readonly epoch: number;
  readonly learners: ReadonlyMap<number, LearnerView>;
  /** The acceptedEpoch of the leader and of each server that has connected, by sid (connectingFollowers). */
  readonly acceptedEpochs: ReadonlyMap<number, number>;
  /** The sids of the voters that have acknowledged the leader's new epoch (Leader.electingFollowers). */
  readonly electing: ReadonlySet<number>;
  readonly newLeaderAcks: ReadonlySet<number>;
  readonly proposed: bigint;
  readonly committed: bigint;
}

export type LeaderInput =
  | { readonly kind: "packet"; readonly from: number; readonly packet: Packet }
  /** A learner's connection was closed. */
  | { readonly kind: "gone"; readonly from: number }
  | { readonly kind: "write"; readonly count: number };

export type LeaderResult = StepResult<LeaderState>;

export function withLearnerView(state: LeaderState, sid: number, view: LearnerView): LeaderState {
  return { ...state, learners: new Map(state.learners).set(sid, view) };
}

export function learnerViewOf(state: LeaderState, sid: number): LearnerView {
  const view = state.learners.get(sid);
  if (!view) throw new Error(`server ${sid} has not connected to leader ${state.sid}`);
  return view;
}
