/**
 * Types for the captions of the HTML page's animation. A caption holds only values such as sids, from which its text is
 * generated later.
 */

import type { Support } from "../../../trace/cluster/quorum.ts";
import type { Vote } from "../../../trace/format/events.ts";
import type { Proven } from "../line-references.ts";
import type { VoteRule } from "./item-types.ts";

export type CaptionClaim =
  /**
   * An animation caption for the cluster's initial state. `behind` lists the servers that lack the leader's last write,
   * and `ahead` those that have newer writes.
   */
  | {
      readonly kind: "initial";
      readonly leader: number;
      readonly zxid: bigint;
      readonly behind: readonly number[];
      readonly ahead: readonly number[];
      readonly isSame: boolean;
    }
  /** A caption that says which voting servers are LOOKING. */
  | { readonly kind: "looking"; readonly sids: readonly number[]; readonly support: Support }
  /** "own-votes": each of these servers votes for itself. "sent": each sends its vote to the others. */
  | { readonly kind: "own-votes" | "sent"; readonly sids: readonly number[] }
  | { readonly kind: "taken"; readonly sids: readonly number[]; readonly vote: Vote; readonly rule: VoteRule }
  /**
   * A caption that says why the servers in `sids` do not vote for the candidate `from`. The candidate has a higher sid,
   * but an older epoch or zxid.
   */
  | {
      readonly kind: "refused";
      readonly sids: readonly number[];
      readonly from: number;
      readonly rule: "peerEpoch" | "zxid";
    }
  /** These servers hold the same vote, and are a quorum. */
  | { readonly kind: "majority"; readonly sids: readonly number[]; readonly vote: Vote; readonly support: Support }
  /**
   * The leader waited `ms` between reaching a quorum and deciding. `isRestarted` is true if new messages prolonged the
   * wait.
   */
  | { readonly kind: "waited"; readonly sid: number; readonly ms: number; readonly isRestarted: boolean }
  /** A server is LEADING. `followers` are FOLLOWING it, and `rivals` are LEADING at the same time. */
  | {
      readonly kind: "leading";
      readonly leader: number;
      readonly followers: readonly number[];
      readonly rivals: readonly number[];
    };

/** A caption and the trace lines that prove it. The caption describes the state after the last of these lines. */
export type CaptionStatement = CaptionClaim & Proven;
