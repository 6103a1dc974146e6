import { expectedLeader } from "../trace/cluster/leader-expected-by-scenario.ts";
import type { WholeTrace } from "../trace/query/trace-indexed-by-step-and-type.ts";
import type { Block } from "./document-element-types.ts";

/** If the result differs from the scenario's `expect` field, returns a line that names the expected leader. */
export function buildFailedExpectationBlocks(
  { header, result }: Pick<WholeTrace, "header" | "result">,
  expected: (leader: number | null) => string,
): Block[] {
  return result?.expect === "failed" ? [{ kind: "line", text: expected(expectedLeader(header)), tone: "bad" }] : [];
}
