import type { Rule } from "./vote.ts";
import type { Notification } from "./vote-notification.ts";
import type { VoteEquality, VoteSet } from "./vote-set.ts";

/** An input to one server's election state machine. */
export type ElectionInput =
  /**
   * Begins an election after the server starts up or loses its leader. Carries the server's last zxid and currentEpoch.
   */
  | { readonly kind: "look"; readonly zxid: bigint; readonly currentEpoch: number }
  | { readonly kind: "receive"; readonly notification: Notification }
  /**
   * No notification arrived in time. `delivered` is true if at least one other voter got all of this server's messages.
   */
  | { readonly kind: "timeout"; readonly delivered: boolean }
  /**
   * The leader has established `epoch`, which becomes the peerEpoch of this server's vote
   * (QuorumPeer.updateElectionVote).
   */
  | { readonly kind: "established"; readonly epoch: number };

/** How a server handled a notification. */
export type NotificationOutcome = "adopted" | "kept" | "ignored" | "replied" | "joined";

/**
 * Why a server handled a notification as it did. The value is a vote comparison rule, or one of these:
 * `electionEpoch`: the notification is from a newer election, or from an older one if the outcome is "replied".
 * `observer`: the sender or the receiver cannot vote.
 * `zxid-unknown`: the sender's or the receiver's zxid is -1.
 * `decided`: neither server is LOOKING.
 * `looking`: only the sender is LOOKING.
 * `member`: the sender or the proposed leader is not a voting member.
 * `quorum`: the sender reports an existing leader, but too few servers have confirmed it.
 * `leader`: a quorum reports a leader, but that leader has not confirmed that it leads.
 * `established`: a quorum reports a leader, and that leader confirms it.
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
 * An output of the election state machine: an action to perform, or an event to report. For speed, details such as the
 * new vote are only in the returned state.
 */
export type ElectionEffect =
  /** Send the server's current vote (`proposalNotification`) to every voter, including the server itself. */
  | { readonly kind: "broadcast" }
  | { readonly kind: "answer"; readonly to: number; readonly notification: Notification }
  /** Wait up to `pollMs` for the next notification. If none arrives, pass a `timeout` input. */
  | { readonly kind: "poll" }
  | {
      readonly kind: "handled";
      readonly outcome: NotificationOutcome;
      readonly by: OutcomeReason;
      /**
       * For a notification from a newer election: the rule, such as "higher zxid", that decided between its vote and
       * the receiver's initial vote.
       */
      readonly rule?: Rule;
    }
  /** The server cast a new vote. It is in the `proposal` field of the returned state. */
  | { readonly kind: "vote"; readonly by: Rule | "initial" | "electionEpoch" }
  /** The server timed out after `waited` ms. Its next timeout is twice as long, up to the maximum. */
  | { readonly kind: "backoff"; readonly waited: number }
  /**
   * The server chose a leader, based on the quorum in `votes`. `equality` says which fields of those votes had to
   * match.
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
