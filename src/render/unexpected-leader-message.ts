import { expectedLeader } from "../trace/cluster/expected-leader.ts";
import type { WholeTrace } from "../trace/view/indexed-trace.ts";
import type { Block } from "./output-block-types.ts";

/** Returns a line that names the expected leader if the scenario's expectation failed, and nothing otherwise. */
export function buildFailedExpectationBlocks(
  { header, result }: Pick<WholeTrace, "header" | "result">,
  expected: (leader: number | null) => string,
): Block[] {
  return result?.expect === "failed" ? [{ kind: "line", text: expected(expectedLeader(header)), tone: "bad" }] : [];
}
