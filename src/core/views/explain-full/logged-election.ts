import type { Answer } from "../../explain/explanation.ts";
import { groupBy, sidsOf } from "../../lists.ts";
import type { TableMessages } from "../../messages/translations.ts";
import type { LoggedElection } from "../../protocol-service.ts";
import type { ExplainMessages } from "./messages.en.ts";
import { describeWinner } from "./result.ts";

/**
 * The opening of `explain --election N`: who looked for a leader, and the result. The logs continue after the
 * election, so this replaces the answer, which says who leads at the end of the trace. Only an open election keeps it.
 */
export function describeLoggedElection(
  election: LoggedElection,
  answer: Answer,
  messages: TableMessages,
  explainMessages: ExplainMessages,
): string[] {
  const groups = groupBy(election.looking, ({ reason }) => reason).map((group) => ({
    sids: sidsOf(group),
    because: messages.because(group[0].reason, [0, 0]),
  }));
  const whoLooked = explainMessages.logged.looked(election.number, groups);
  return isOpen(election) ? [whoLooked] : [whoLooked, describeOutcome(election, answer, explainMessages)];
}

/** Whether the logs end before the election has an outcome. */
export function isOpen({ outcome, end }: LoggedElection): boolean {
  return outcome.kind === "none" && end === null;
}

/** Whether the answer's losses are about this election. Nobody loses when a server joins its leader. */
export function hasLosers(election: LoggedElection, answer: Answer): boolean {
  return isOpen(election) || isAboutWinner(answer, election);
}

function isAboutWinner(answer: Answer, { outcome }: LoggedElection): answer is Extract<Answer, { kind: "elected" }> {
  return outcome.kind === "elected" && answer.kind === "elected" && answer.leader === outcome.leader;
}

function describeOutcome(election: LoggedElection, answer: Answer, explainMessages: ExplainMessages): string {
  const { outcome, looking } = election;
  const messages = explainMessages.logged;
  switch (outcome.kind) {
    case "elected":
      if (outcome.rivals) return messages.elected([outcome.leader, ...outcome.rivals]);
      if (isAboutWinner(answer, election)) return describeWinner(answer, "was-elected", explainMessages);
      return messages.elected([outcome.leader]);
    case "handed-over":
      return messages.handedOver(outcome.leader);
    case "joined":
      return messages.joined(outcome.sids, outcome.leader);
    case "unknown":
      return messages.unknownLeader(outcome.sids);
    case "none":
      return messages.foundNone(sidsOf(looking));
  }
}
