import type { Fact } from "../../explanation-types/explanation.ts";

/**
 * A paragraph of the explanation. `kinds` names the types of event that it describes, to look up their Java methods.
 */
export interface ExplanationEntry {
  readonly text: string;
  readonly kinds: readonly Fact["kind"][];
}
