import { expectedLeader } from "../trace/cluster/expected-leader.ts";
import type { WholeTrace } from "../trace/trace-view.ts";
import type { Block } from "./document.ts";

/** If the result differs from the scenario's `expect` field, returns a line that names the expected leader. */
export function buildFailedExpectationBlocks(
  { header, result }: Pick<WholeTrace, "header" | "result">,
  expected: (leader: number | null) => string,
): Block[] {
  return result?.expect === "failed" ? [{ kind: "line", text: expected(expectedLeader(header)), tone: "bad" }] : [];
}
