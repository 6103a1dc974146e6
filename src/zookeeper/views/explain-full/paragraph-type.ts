import type { Fact } from "../../explanation-types/explanation.ts";

/** A paragraph of the explanation. `--source` uses `kinds`, the kinds of event in it, to list ZooKeeper's methods. */
export interface ExplanationEntry {
  readonly text: string;
  readonly kinds: readonly Fact["kind"][];
}
