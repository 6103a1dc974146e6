/**
 * Defines `Fact`: one statement that the sentence parser extracts from a text, such as "S3 is the leader" or "S5
 * crashes".
 */
import type { ServerReference } from "./parse-server-reference.ts";

/**
 * The position of a parsed statement in its sentence. `at` is the offset of the word that produced the statement, and
 * `end` is the offset after its last word.
 */
export interface FactPosition {
  readonly at: number;
  readonly end: number;
}

export type ServerEventKind = "fail" | "restart" | "pause" | "resume";

export type Fact = FactPosition &
  (
    | { readonly says: "count"; readonly count: number }
    | { readonly says: "members"; readonly sids: readonly number[] }
    | { readonly says: "zxid"; readonly of: readonly number[]; readonly values: readonly number[] }
    | { readonly says: "epoch"; readonly of: readonly number[]; readonly values: readonly number[] }
    /**
     * States that server `sid` is the leader. `isOutcome` is set if the text gives this as the result of the election
     * ("S3 wins") and not as the initial state.
     */
    | { readonly says: "leader"; readonly sid: number; readonly isOutcome?: true }
    | { readonly says: "observers"; readonly sids: readonly number[] }
    | {
        readonly says: "event";
        readonly event: ServerEventKind;
        readonly who: ServerReference;
        readonly isTogether?: true;
        /**
         * True if the sentence says "then", "too" or "again", which shows that this is a new event and not an earlier
         * one mentioned twice.
         */
        readonly isFurther?: boolean;
        /**
         * True if the event is in a clause such as "after it crashes", which may repeat an event that was already
         * described.
         */
        readonly isBackReference?: boolean;
        /** Set if the sentence says that the event happens first or last: "S3 crashes first". */
        readonly when?: "first" | "last";
      }
    /**
     * States that servers start. `inOrder` is set if they start one at a time. `when` says whether they start first,
     * last or "later", which means after at least some other servers.
     */
    | {
        readonly says: "start";
        readonly who: ServerReference;
        /** True if the sentence says that this start follows another start: "then S3 starts", `3号后启动`. */
        readonly isFurther?: boolean;
        readonly when?: "first" | "later" | "last";
        readonly inOrder?: true;
      }
    | { readonly says: "absent"; readonly who: ServerReference }
    /** States which servers are still running, as in "S1 and S2 are left". */
    | { readonly says: "up"; readonly who: ServerReference }
    /** A statement about which server has newer data, without any numbers. */
    | { readonly says: "data"; readonly isEqual?: boolean }
    /**
     * States that the network is partitioned. If `sides` has only one side, all other servers form the second side. If
     * `isLink` is set, the two sides only lose contact with each other, and both still reach the remaining servers.
     */
    | {
        readonly says: "split";
        readonly sides: readonly (readonly number[])[];
        readonly isLink?: true;
        readonly who?: ServerReference;
      }
    | { readonly says: "heal" }
    /**
     * A statement that may affect the election but cannot be simulated, so the input is rejected. `isRecognized` is
     * false if the reason is that its words are unknown.
     */
    | { readonly says: "unsupported"; readonly isRecognized: boolean }
  );
