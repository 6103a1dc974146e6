import type { Fact } from "../../explain/explanation.ts";

export interface ExplanationEntry {
  readonly text: string;
  readonly kinds: readonly Fact["kind"][];
}
