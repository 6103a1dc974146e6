/** The statements that the sentence parser extracts from a text. */
import type { ServerReference } from "./parse-server-reference.ts";

/** Offsets in the sentence: `at` is the word that produced the fact, and `end` is after the last word that was read for it. */
export interface Placed {
  readonly at: number;
  readonly end: number;
}

export type ServerEventKind = "fail" | "restart" | "pause" | "resume";

export type Fact = Placed &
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
        /** Marked as a further event, by "then", "too" or "again". */
        readonly isFurther?: boolean;
        /** In a clause such as "after it crashes", which can refer to an event that was already described. */
        readonly isBackReference?: boolean;
        /** Described as the first or the last event. */
        readonly when?: "first" | "last";
      }
    /**
     * Servers start. `when` is their position among all starts; "later" means after some others, not necessarily all.
     * `inOrder` means that they start one at a time.
     */
    | {
        readonly says: "start";
        readonly who: ServerReference;
        /** Described as following another start: "then S3 starts", `3号后启动`. */
        readonly isFurther?: boolean;
        readonly when?: "first" | "later" | "last";
        readonly inOrder?: true;
      }
    | { readonly says: "absent"; readonly who: ServerReference }
    /** Only these servers are running. */
    | { readonly says: "up"; readonly who: ServerReference }
    /** A statement about which server has newer data, without any numbers. */
    | { readonly says: "data"; readonly isEqual?: boolean }
    /**
     * A partition. If only one side is given, all other servers form the second. `isLink`: only the connection between
     * the two sides is cut.
     */
    | {
        readonly says: "split";
        readonly sides: readonly (readonly number[])[];
        readonly isLink?: true;
        readonly who?: ServerReference;
      }
    | { readonly says: "heal" }
    /** Something that matters and that the reader cannot express. `isRecognized`: its words are in the lexicon. */
    | { readonly says: "unsupported"; readonly isRecognized: boolean }
  );
