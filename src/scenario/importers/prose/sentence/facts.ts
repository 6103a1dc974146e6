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
    /** Names a leader. `isOutcome`: the text presents it as the result of the election, not as the initial leader. */
    | { readonly says: "leader"; readonly sid: number; readonly isOutcome?: true }
    | { readonly says: "observers"; readonly sids: readonly number[] }
    | {
        readonly says: "event";
        readonly event: ServerEventKind;
        readonly who: ServerReference;
        readonly isTogether?: true;
        /** True if the sentence marks the event as additional to an earlier one, with "then", "too" or "again". */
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
     * States that servers start. `when` is their position among all starts; "later" means after some servers, not
     * necessarily all. `inOrder` means that they start one at a time.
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
     * States that the network is partitioned. If only one side is given, all other servers form the second. `isLink`
     * means that only the connection between the two sides is cut.
     */
    | {
        readonly says: "split";
        readonly sides: readonly (readonly number[])[];
        readonly isLink?: true;
        readonly who?: ServerReference;
      }
    | { readonly says: "heal" }
    /**
     * A statement that could affect the election but cannot be converted to a scenario, so the input is rejected.
     * `isRecognized` is true if the tokenizer knows its words.
     */
    | { readonly says: "unsupported"; readonly isRecognized: boolean }
  );
