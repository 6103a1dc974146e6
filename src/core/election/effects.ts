import type { Notification, Rule } from "./vote.ts";
import type { VoteEquality, VoteSet } from "./vote-set.ts";

/** An input to one server's election state machine. */
export type ElectionInput =
  /**
   * Begins an election after the server starts up or loses its leader. Carries the server's last zxid and currentEpoch.
   */
  | { readonly kind: "look"; readonly zxid: bigint; readonly currentEpoch: number }
  | { readonly kind: "receive"; readonly notification: Notification }
  /**
   * The server waited for a notification, but none arrived in time. It resends its vote only if `delivered` is true.
   * That flag means that at least one other voter has received all its messages (QuorumCnxManager.haveDelivered).
   */
  | { readonly kind: "timeout"; readonly delivered: boolean }
  /**
   * The new leader's epoch has been confirmed after the election. The server writes this `epoch` into its stored vote,
   * as the peerEpoch (QuorumPeer.updateElectionVote).
   */
  | { readonly kind: "established"; readonly epoch: number };

/** How a server handled a notification. */
export type NotificationOutcome = "adopted" | "kept" | "ignored" | "replied" | "joined";

/**
 * Why a server adopted, ignored or answered an election notification. Usually it is the `Rule` that decided between two
 * votes. The other values are:
 *
 * - `electionEpoch`: the notification is from another election. A server replies to one from an older election, and
 *   joins a newer election.
 * - `observer`: the sender or the receiver cannot vote.
 * - `zxid-unknown`: the sender's or the receiver's zxid is -1.
 * - `decided`: neither server is LOOKING.
 * - `looking`: only the sender is LOOKING.
 * - `member`: the proposed leader is not a voting member.
 * - `quorum`: the sender reports an existing leader, but too few servers have confirmed it.
 * - `leader`: a quorum reports a leader, but that leader has not confirmed that it leads.
 * - `established`: a quorum reports a leader, and that leader confirms it.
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
 * Something that the election state machine asks its caller to do or to report, such as sending a vote.
 *
 * For speed, an effect carries little data. For example, "broadcast" does not contain the vote. The caller reads it
 * from the server's new state.
 */
export type ElectionEffect =
  /** Send the server's current vote (`proposalNotification`) to every voter, including the server itself. */
  | { readonly kind: "broadcast" }
  | { readonly kind: "answer"; readonly to: number; readonly notification: Notification }
  /**
   * The caller must wait up to `pollMs` for the server's next notification. If none arrives, it must call
   * `stepElection` with a `timeout` input.
   */
  | { readonly kind: "poll" }
  | {
      readonly kind: "handled";
      readonly outcome: NotificationOutcome;
      readonly by: OutcomeReason;
      /**
       * The rule that picked the better vote, such as "zxid". It is set only if the notification made the server join a
       * newer election. The server then compares the sender's vote with its own initial vote.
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

export const broadcast: ElectionEffect = Object.freeze({ kind: "broadcast" });
export const poll: ElectionEffect = Object.freeze({ kind: "poll" });

export function answer(to: Notification, notification: Notification): ElectionEffect {
  return { kind: "answer", to: to.from, notification };
}

export function handled(outcome: NotificationOutcome, by: OutcomeReason): ElectionEffect {
  return { kind: "handled", outcome, by };
}

// Most notifications make a server keep its vote or adopt the sender's, so these effects are built only once.
export const keepVote = effectsByRule((by) => [handled("kept", by), poll]);
export const adoptAndBroadcast = effectsByRule((by) => [handled("adopted", by), { kind: "vote", by }, broadcast, poll]);

function effectsByRule(effectsOf: (rule: Rule) => ElectionEffect[]): Record<Rule, readonly ElectionEffect[]> {
  const frozen = (rule: Rule) => Object.freeze(effectsOf(rule));
  return {
    peerEpoch: frozen("peerEpoch"),
    zxid: frozen("zxid"),
    sid: frozen("sid"),
    weight: frozen("weight"),
    equal: frozen("equal"),
  };
}
