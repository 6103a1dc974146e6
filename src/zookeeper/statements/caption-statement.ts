/** What the captions of the page can say. Each statement carries the trace lines that prove it. */

import type { Support } from "../../trace/cluster/quorum.ts";
import type { Vote } from "../../trace/format/events.ts";
import type { Proven } from "../facts/evidence.ts";
import type { VoteRule } from "./step-statement.ts";

export type CaptionClaim =
  /** Before the first event. `behind` lack the leader's last write, and `ahead` have later ones. */
  | {
      readonly kind: "initial";
      readonly leader: number;
      readonly zxid: bigint;
      readonly behind: readonly number[];
      readonly ahead: readonly number[];
      readonly isSame: boolean;
    }
  /** The voters that are LOOKING. */
  | { readonly kind: "looking"; readonly sids: readonly number[]; readonly support: Support }
  /** Each of these servers casts its first vote, for itself, and then sends it. */
  | { readonly kind: "own-votes" | "sent"; readonly sids: readonly number[] }
  | { readonly kind: "taken"; readonly sids: readonly number[]; readonly vote: Vote; readonly rule: VoteRule }
  /** These servers receive the vote of `from` for itself and keep their own, although `from` has a higher sid. */
  | {
      readonly kind: "refused";
      readonly sids: readonly number[];
      readonly from: number;
      readonly rule: "peerEpoch" | "zxid";
    }
  /** These servers hold the same vote, and are a quorum. */
  | { readonly kind: "majority"; readonly sids: readonly number[]; readonly vote: Vote; readonly support: Support }
  /** The time from the leader's quorum to its decision. `isRestarted`: messages made the wait longer than usual. */
  | { readonly kind: "waited"; readonly sid: number; readonly ms: number; readonly isRestarted: boolean }
  /** `followers` are FOLLOWING this leader, and `rivals` are LEADING too. */
  | {
      readonly kind: "leading";
      readonly leader: number;
      readonly followers: readonly number[];
      readonly rivals: readonly number[];
    };

/** A claim about a state holds just after the last of its lines. */
export type CaptionStatement = CaptionClaim & Proven;
