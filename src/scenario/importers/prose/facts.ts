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
    /** `isOutcome`: it is how the election ended, as far as the text tells. */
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
    /** `when`: before or after all others; `inOrder`: each in turn. "later" is after some others, not necessarily all. */
    | {
        readonly says: "start";
        readonly who: ServerReference;
        /** Described as following another start: "then S3 starts", `3号后启动`. */
        readonly isFurther?: boolean;
        readonly when?: "first" | "later" | "last";
        readonly inOrder?: true;
      }
    | { readonly says: "absent"; readonly who: ServerReference }
    /** These are up, and no others. */
    | { readonly says: "up"; readonly who: ServerReference }
    /** Whose data is newer, without a number. */
    | { readonly says: "data"; readonly isEqual?: boolean }
    /** No second side: all others. `isLink`: only these two do not reach each other. */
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
