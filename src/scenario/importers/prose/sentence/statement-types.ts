import type { ServerReference } from "./parse-server-reference.ts";

/** Offsets in the sentence: `at` of the key word, such as "crashes", and `end` after the last word. */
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
    /** `isOutcome` is set for an election result, such as "S3 wins". */
    | { readonly says: "leader"; readonly sid: number; readonly isOutcome?: true }
    | { readonly says: "observers"; readonly sids: readonly number[] }
    | {
        readonly says: "event";
        readonly event: ServerEventKind;
        readonly who: ServerReference;
        readonly isTogether?: true;
        /** A word such as "then", "too" or "again" shows that the event is not one mentioned earlier. */
        readonly isFurther?: boolean;
        /** A clause such as "after it crashes" may refer to a crash that was already described. */
        readonly isBackReference?: boolean;
        readonly when?: "first" | "last";
      }
    /** `inOrder` is set if the servers start one at a time. */
    | {
        readonly says: "start";
        readonly who: ServerReference;
        /** Other servers started before these, as in "then S3 starts". */
        readonly isFurther?: boolean;
        readonly when?: "first" | "later" | "last";
        readonly inOrder?: true;
      }
    | { readonly says: "absent"; readonly who: ServerReference }
    | { readonly says: "up"; readonly who: ServerReference }
    /** "S2 has newer data", without zxids. `isEqual` is true for "the same data". */
    | { readonly says: "data"; readonly isEqual?: boolean }
    /** If only one side is given, the other servers form the second. `isLink`: only one link is cut. */
    | {
        readonly says: "split";
        readonly sides: readonly (readonly number[])[];
        readonly isLink?: true;
        readonly who?: ServerReference;
      }
    | { readonly says: "heal" }
    /** `isRecognized` is true for a known event ("S3 loses its data"), and false for unknown words ("S3 explodes"). */
    | { readonly says: "unsupported"; readonly isRecognized: boolean }
  );
