import type { Fact } from "../../explain/explanation.ts";

/** A paragraph of the full explanation, with the kinds of fact that it describes. */
export interface ExplanationEntry {
  readonly text: string;
  readonly kinds: readonly Fact["kind"][];
}
