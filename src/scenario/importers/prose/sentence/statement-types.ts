/**
 * Defines `Fact`: one statement that the sentence parser extracts from a text, such as "S3 is the leader" or "S5
 * crashes".
 */
import type { ServerReference } from "./parse-server-reference.ts";

/**
 * Where a statement is in its sentence. `at` is the offset of its key word, such as "crashes". `end` is the offset
 * after its last word.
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
     * The user wrote that server `sid` is the leader. `isOutcome` is set if this was worded as an election result, such
     * as "S3 wins".
     */
    | { readonly says: "leader"; readonly sid: number; readonly isOutcome?: true }
    | { readonly says: "observers"; readonly sids: readonly number[] }
    | {
        readonly says: "event";
        readonly event: ServerEventKind;
        readonly who: ServerReference;
        readonly isTogether?: true;
        /**
         * True if a word such as "then", "too" or "again" shows that the event is new, and not one mentioned earlier.
         */
        readonly isFurther?: boolean;
        /**
         * True if the user mentions the event in a clause such as "after it crashes". Such a clause may refer back to a
         * crash that was already described, instead of adding a new one.
         */
        readonly isBackReference?: boolean;
        /** Set if the sentence says that the event happens first or last: "S3 crashes first". */
        readonly when?: "first" | "last";
      }
    /**
     * A statement in the user's text that servers start, such as "S3 starts first". `inOrder` is set if they start one
     * at a time.
     */
    | {
        readonly says: "start";
        readonly who: ServerReference;
        /** True if the user's sentence implies that other servers started before these, as in "then S3 starts". */
        readonly isFurther?: boolean;
        readonly when?: "first" | "later" | "last";
        readonly inOrder?: true;
      }
    | { readonly says: "absent"; readonly who: ServerReference }
    /** States which servers are still running, as in "S1 and S2 are left". */
    | { readonly says: "up"; readonly who: ServerReference }
    /**
     * The user wrote something like "S2 has newer data", without giving zxids. `isEqual` is true for "the same data".
     */
    | { readonly says: "data"; readonly isEqual?: boolean }
    /**
     * States that the network is split into `sides`. If only one side is given, the other servers form the second.
     *
     * `isLink` means that only one link is cut, as in "S1 cannot reach S2".
     */
    | {
        readonly says: "split";
        readonly sides: readonly (readonly number[])[];
        readonly isLink?: true;
        readonly who?: ServerReference;
      }
    | { readonly says: "heal" }
    /**
     * The user wrote something that cannot be simulated. `isRecognized` is true for a known but unsupported event, such
     * as "S3 loses its data". It is false for unknown words, such as "S3 explodes".
     */
    | { readonly says: "unsupported"; readonly isRecognized: boolean }
  );
