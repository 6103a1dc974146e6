import { sortUnique } from "../../../../core/lists.ts";
import { isQuorum } from "../../../../core/trace/cluster/quorum.ts";
import { respondingSids, responsesInMode } from "../../analysis/status-responses.ts";
import type { Rule } from "../../engine/rule.ts";
import type { StatusResponse } from "../../evidence/status-responses.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import type { Finding } from "../../model/finding.ts";

export const noAnswerRule: Rule<"no-answer"> = {
  kind: "no-answer",
  summary: "A status command gets no answer from a server's client port.",
  severities: ["error", "warning"],
  needs: ["status output"],
  basis: "observed",
  tags: ["symptom-only", "no-service", "seen-from-outside"],
  check(facts) {
    const unanswered = responsesInMode("unreachable", facts);
    if (unanswered.length === 0) return [];
    const notServing = responsesInMode("not-serving", facts);
    const left = notServing.length > 0 ? findRemainingMinority(unanswered, facts) : undefined;
    const blocked = unanswered.every(({ evidence }) => /No route to host|timed out/i.test(evidence.text));
    const lines = [...unanswered, ...(left ? notServing : [])].map(({ evidence }) => evidence);
    return [
      findingFromFiles(blocked || left ? "error" : "warning", respondingSids(unanswered), lines, {
        kind: "no-answer",
        blocked,
        hosts: [...new Set(unanswered.flatMap(({ host }) => host ?? []))],
        ports: sortUnique(unanswered.flatMap(({ port }) => port ?? [])),
        ...(left && { left }),
      }),
    ];
  },
  causedBy: [
    {
      anyOf: ["unreachable", "no-quorum"],
      because: "Other servers cannot connect to these hosts either.",
      when: (effect, _cause, context) =>
        effect.hosts.length > 0 &&
        effect.hosts.every((host) => context.others.some((other) => isConnectionTarget(other, host))),
    },
    {
      kind: "no-quorum",
      because: "The election is missing the same servers.",
      forAll: (effect) => effect.sids,
      covers: (_effect, cause) => cause.missing.map(({ sid }) => sid),
    },
    {
      anyOf: ["process-down"],
      errorsOnly: true,
      because: "The servers are not running.",
      forAll: (effect) => effect.sids,
    },
  ],
};

function findRemainingMinority(
  unreachable: readonly StatusResponse[],
  { members, configs }: Facts,
): { sids: number[]; need: number; of: number } | undefined {
  const isKnown = configs.some(({ servers }) => servers.size > 0) && unreachable.every(({ sid }) => sid !== undefined);
  const { left, support } = members.standing(unreachable.flatMap(({ sid }) => sid ?? []));
  if (!isKnown || isQuorum(support) || support.unit !== "votes") return undefined;
  return { sids: [...left], need: support.need, of: support.of };
}

function isConnectionTarget({ kind, evidence }: Finding, host: string): boolean {
  return (kind === "unreachable" || kind === "no-quorum") && evidence.some(({ text }) => text.includes(`/${host}:`));
}
