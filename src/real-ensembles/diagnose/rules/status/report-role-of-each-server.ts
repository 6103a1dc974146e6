import { findingFromResponses } from "../../analysis/status-responses.ts";
import type { Rule } from "../../engine/rule.ts";
import type { StatusMode } from "../../evidence/status-responses.ts";
import type { Facts } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import { currentResponses, responsesOfServingPeers } from "../../facts/responses.ts";

export const answerRule: Rule<"answer"> = {
  kind: "answer",
  summary: "This note repeats what each server reports about itself in status output, such as its role.",
  severities: ["note"],
  needs: ["status output"],
  basis: "observed",
  check(facts) {
    const { answers: all } = facts;
    const hostsSayingMore = new Set(all.filter(({ mode }) => mode !== "alive").map(({ host }) => host));
    const responses = all.filter(
      ({ mode, host }) => !skippedModes.includes(mode) && (mode !== "alive" || !hostsSayingMore.has(host)),
    );
    if (responses.length === 0 || !addsToLogs(facts)) return [];
    const answers = responses.map(({ sid = null, host = "", mode, zxid, leader, isNonServingLeader }) => ({
      sid,
      host,
      mode,
      zxid,
      leader,
      ...(isNonServingLeader && { mute: true as const }),
    }));
    return [findingFromResponses("note", responses, { kind: "answer", answers })];
  },
};

/** These modes show no role, or are reported by other rules. */
const skippedModes: readonly StatusMode[] = [
  "not-serving",
  "refused",
  "unreachable",
  "running",
  "unready",
  "standalone",
];

function addsToLogs(facts: Facts): boolean {
  if (facts.logs.length === 0) return true;
  // The finding about a stuck election already quotes the responses of the working peers.
  return (
    currentResponses(facts).length > responsesOfServingPeers(facts).length &&
    !determineLeadership({ ...facts, answers: [] }).isSeen
  );
}
