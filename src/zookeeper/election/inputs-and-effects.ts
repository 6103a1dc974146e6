import type { Notification } from "./notification.ts";
import type { Rule } from "./vote.ts";
import type { VoteEquality, VoteSet } from "./vote-set.ts";

/** What can happen to one server. */
export type ElectionInput =
  /** It starts, or has lost its leader: a new election, from what it has logged and its currentEpoch. */
  | { readonly kind: "look"; readonly zxid: bigint; readonly currentEpoch: number }
  | { readonly kind: "receive"; readonly notification: Notification }
  /** Nothing came for as long as the last `poll` effect said. `delivered`: some queue to another server is empty. */
  | { readonly kind: "timeout"; readonly delivered: boolean }
  /** Its leader's new epoch is established; its vote takes it on (QuorumPeer.updateElectionVote). */
  | { readonly kind: "established"; readonly epoch: number };

/** What a server made of a notification. */
export type NotificationOutcome = "adopted" | "kept" | "ignored" | "replied" | "joined";

/**
 * The rule that settled a notification, or the reason it changed nothing. Beside the rules of the vote order:
 * `electionEpoch`: it belongs to a newer election (adopted, kept) or an older one (replied);
 * `observer`: one side may not vote; `zxid-unknown`: a zxid of -1; `decided`: neither side is LOOKING;
 * `looking`: the receiver has decided, the sender has not; `member`: sender or proposed leader is no voting member;
 * `quorum`: too few servers report that leader yet; `leader`: the leader itself has not reported that it leads;
 * `established`: a quorum and the leader itself report it.
 */
export type OutcomeReason =
  | Rule
  | "electionEpoch"
  | "observer"
  | "zxid-unknown"
  | "decided"
  | "looking"
  | "member"
  | "quorum"
  | "leader"
  | "established";

/**
 * What a server wants done, and what there is to tell about a step. The state that the step made is part of what an
 * effect says: most effects are constants, for there is one set of them for every notification.
 */
export type ElectionEffect =
  /** Send the proposal (`proposalOf`) to every voting member, itself included. */
  | { readonly kind: "broadcast" }
  | { readonly kind: "answer"; readonly to: number; readonly notification: Notification }
  /** Wait for the next notification for as long as `pollMs` says, then give it a `timeout`. */
  | { readonly kind: "poll" }
  | {
      readonly kind: "handled";
      readonly outcome: NotificationOutcome;
      readonly by: OutcomeReason;
      /** In a newer election: what decided between the sender's vote and the receiver's own initial one. */
      readonly rule?: Rule;
    }
  /** It cast the vote that is its proposal now, in the place of the one before, if it was LOOKING before. */
  | { readonly kind: "vote"; readonly by: Rule | "initial" | "electionEpoch" }
  /** It waited that many ms in vain; its next wait is twice as long, up to the limit. */
  | { readonly kind: "backoff"; readonly waited: number }
  /** It has a leader; `votes` holds what it counted, in the set that gave the quorum, and `equality` says how. */
  | {
      readonly kind: "decided";
      readonly via: "quorum" | "joined";
      readonly votes: VoteSet;
      readonly equality: VoteEquality;
    };

export interface StepResult<S> {
  readonly state: S;
  readonly effects: readonly ElectionEffect[];
}
