import type { ElectionJoinedFact, Explanation, Loss, VoteChangedFact } from "../explain/explanation.ts";
import type { RerunnableScenario } from "./rerun-with-changes.ts";
import type { WhyNot } from "./result-types.ts";
import { findSmallestChange } from "./smallest-change.ts";

/** Real logs cannot be rerun, so for logs `baseline` is their explanation. */
export function runWhyNot(baseline: RerunnableScenario | Explanation, sid: number): WhyNot {
  const before = "before" in baseline ? baseline.before.explanation : baseline;
  const loss = before.others.find((other) => other.sid === sid);
  if (!loss) return { sid, before, loss: null, isBack: false, gaveUp: null, smallest: null };
  const smallest =
    "before" in baseline
      ? findSmallestChange(baseline, sid)
      : ({ kind: "none", reason: "log", changes: [], text: "" } as const);
  const end =
    "before" in baseline ? baseline.before.result.servers.find((server) => server.sid === sid)?.state : undefined;
  const isBack = loss.criterion === "down" && end !== undefined && end !== "DOWN";
  return { sid, before, loss, isBack, gaveUp: findSwitchToWinner(before, loss), smallest };
}

function findSwitchToWinner(
  { parts }: Explanation,
  { sid, winner }: Loss,
): VoteChangedFact | ElectionJoinedFact | null {
  const changes = parts.flatMap(({ facts }) =>
    facts.filter((fact) => fact.kind === "vote-changed" || fact.kind === "election-joined"),
  );
  const own = changes.filter((fact) => fact.sid === sid && winner !== null && fact.vote?.leader === winner.leader);
  return own.at(-1) ?? null;
}
