import { expectedLeader } from "../trace/cluster/expected-leader.ts";
import type { WholeTrace } from "../trace/view/trace-view.ts";
import type { Block } from "./blocks.ts";

/** Below a whole story that does not end as its description expects: whom that wants as the leader. */
export function buildFailedExpectationBlocks(
  { header, result }: Pick<WholeTrace, "header" | "result">,
  expected: (leader: number | null) => string,
): Block[] {
  return result?.expect === "failed" ? [{ kind: "line", text: expected(expectedLeader(header)), tone: "bad" }] : [];
}
