import type { Fact } from "../../facts/explanation.ts";

/** Sentences that stand together, and the facts that they tell. */
export interface ExplanationEntry {
  readonly text: string;
  readonly kinds: readonly Fact["kind"][];
}
