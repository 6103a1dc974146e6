import type { Fact } from "../../facts/explanation.ts";

/** A paragraph of the explanation, with the kinds of fact that it describes. */
export interface ExplanationEntry {
  readonly text: string;
  readonly kinds: readonly Fact["kind"][];
}
