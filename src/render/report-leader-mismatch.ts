import { expectedLeader } from "../trace/cluster/servers.ts";
import type { WholeTrace } from "../trace/trace-view.ts";
import type { Block } from "./document.ts";

export function buildFailedExpectationBlocks(
  { header, result }: Pick<WholeTrace, "header" | "result">,
  expected: (leader: number | null) => string,
): Block[] {
  return result?.expect === "failed" ? [{ kind: "line", text: expected(expectedLeader(header)), tone: "bad" }] : [];
}
