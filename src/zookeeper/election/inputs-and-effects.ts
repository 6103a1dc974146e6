import type { Notification } from "./notification.ts";
import type { Rule } from "./vote.ts";
import type { VoteEquality, VoteSet } from "./vote-set.ts";

/** An input to one server's election state machine. */
export type ElectionInput =
  /**
   * Begins an election after the server starts up or loses its leader. Carries the server's last zxid and currentEpoch.
   */
  | { readonly kind: "look"; readonly zxid: bigint; readonly currentEpoch: number }
  | { readonly kind: "receive"; readonly notification: Notification }
  /** No notification arrived in time. `delivered` is true if the send queue to at least one other voter is empty. */
  | { readonly kind: "timeout"; readonly delivered: boolean }
  /** The leader's new epoch is established and becomes the vote's peerEpoch (QuorumPeer.updateElectionVote). */
  | { readonly kind: "established"; readonly epoch: number };

/** How a server handled a notification. */
export type NotificationOutcome = "adopted" | "kept" | "ignored" | "replied" | "joined";

/**
 * The vote comparison rule that decided how a notification was handled, or one of these reasons:
 * `electionEpoch`: the notification is from a newer election (adopted, kept) or an older one (replied).
 * `observer`: the sender or the receiver cannot vote.
 * `zxid-unknown`: one of the zxids is -1.
 * `decided`: neither server is LOOKING.
 * `looking`: the receiver has decided, but the sender has not.
 * `member`: the sender or the proposed leader is not a voting member.
 * `quorum`: too few servers have reported that leader so far.
 * `leader`: the leader itself has not reported that it is leading.
 * `established`: a quorum and the leader itself report that leader.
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
 * An output of `stepElection`: an action for the caller to perform, or an event to report. Most effects are shared
 * constants, for speed. The caller reads details, such as the new vote, from the returned state.
 */
export type ElectionEffect =
  /** Send the server's proposal (`proposalNotification`) to every voting member, including itself. */
  | { readonly kind: "broadcast" }
  | { readonly kind: "answer"; readonly to: number; readonly notification: Notification }
  /** Wait up to `pollMs` for the next notification. If none arrives, pass a `timeout` input. */
  | { readonly kind: "poll" }
  | {
      readonly kind: "handled";
      readonly outcome: NotificationOutcome;
      readonly by: OutcomeReason;
      /**
       * The rule that decided between the sender's vote and the receiver's initial vote. Set only if the notification
       * is from a newer election.
       */
      readonly rule?: Rule;
    }
  /** The server cast a new vote, which is now its proposal. */
  | { readonly kind: "vote"; readonly by: Rule | "initial" | "electionEpoch" }
  /** The server timed out after `waited` ms. Its next timeout is twice as long, up to the maximum. */
  | { readonly kind: "backoff"; readonly waited: number }
  /**
   * The server chose a leader. `votes` holds the votes that formed the quorum. `equality` says which fields of those
   * votes had to match.
   */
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
