import type { Support } from "../../../trace/cluster/quorum.ts";
import type { Vote } from "../../../trace/format/events.ts";
import type { Proven } from "../line-references.ts";
import type { VoteRule } from "./item-types.ts";

export type CaptionClaim =
  /** `behind` lack the leader's last write, and `ahead` have newer writes. */
  | {
      readonly kind: "initial";
      readonly leader: number;
      readonly zxid: bigint;
      readonly behind: readonly number[];
      readonly ahead: readonly number[];
      readonly isSame: boolean;
    }
  | { readonly kind: "looking"; readonly sids: readonly number[]; readonly support: Support }
  | { readonly kind: "own-votes" | "sent"; readonly sids: readonly number[] }
  | { readonly kind: "taken"; readonly sids: readonly number[]; readonly vote: Vote; readonly rule: VoteRule }
  /** The candidate `from` has a higher sid than `sids`, but an older epoch or zxid. */
  | {
      readonly kind: "refused";
      readonly sids: readonly number[];
      readonly from: number;
      readonly rule: "peerEpoch" | "zxid";
    }
  | { readonly kind: "majority"; readonly sids: readonly number[]; readonly vote: Vote; readonly support: Support }
  /** The wait between reaching a quorum and deciding. `isRestarted` is true if new messages prolonged it. */
  | { readonly kind: "waited"; readonly sid: number; readonly ms: number; readonly isRestarted: boolean }
  /** `rivals` are LEADING at the same time. */
  | {
      readonly kind: "leading";
      readonly leader: number;
      readonly followers: readonly number[];
      readonly rivals: readonly number[];
    };

export type CaptionStatement = CaptionClaim & Proven;
