import type { Fact } from "../../explanation-types/explanation.ts";

/** A paragraph of the explanation. `--source` names the Java methods for the kinds of event in `kinds`. */
export interface ExplanationEntry {
  readonly text: string;
  readonly kinds: readonly Fact["kind"][];
}
