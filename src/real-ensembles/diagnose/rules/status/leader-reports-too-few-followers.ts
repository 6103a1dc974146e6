import { responsesInMode } from "../../analysis/status-responses.ts";
import type { Rule } from "../../engine/rule.ts";
import type { StatusResponse } from "../../evidence/status-responses.ts";
import { findingFromFiles } from "../../facts/facts.ts";
import { Members } from "../../facts/membership.ts";
import type { FindingOf } from "../../model/finding.ts";

export const followersMissingRule: Rule<"followers-missing"> = {
  kind: "followers-missing",
  summary: "A leader reports fewer synchronized followers than there are other voting servers.",
  severities: ["warning"],
  needs: ["status output"],
  basis: "observed",
  rank: "symptom",
  tags: ["symptom-only"],
  check: (facts) => responsesInMode("leader", facts).flatMap((response) => checkFollowerCount(response, facts.members)),
  causedBy: [{ anyOf: "all", because: "Any other problem says more than the number of followers." }],
};

function checkFollowerCount(
  { sid, host = "", synced, voters, evidence }: StatusResponse,
  members: Members,
): FindingOf<"followers-missing">[] {
  const all = voters ?? members.participants.length;
  if (synced === null || synced >= all - 1) return [];
  const voting = all === members.participants.length ? members : Members.ofSize(all);
  const whole = voting.standing([]);
  const missing = all - 1 - synced;
  const mayFail = whole.support.guessed === "weights" ? 0 : Math.max(0, whole.mayFail - missing);
  return [
    findingFromFiles("warning", sid === undefined ? [] : [sid], [evidence], {
      kind: "followers-missing",
      host,
      synced,
      voters: all,
      mayFail,
      ...(voting.isHierarchical && { isLowerBound: true }),
    } as const),
  ];
}
