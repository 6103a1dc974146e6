import type { AnswerStatement } from "../../explain/short/who-leads.ts";
import type { LossStatement } from "../../explain/short/why-others-lost.ts";
import { formatElectionTableZxid } from "../common/notation.ts";
import { formatFieldComparison, type SentenceContext } from "./rendering-options.ts";

export function renderAnswerStatement(statement: AnswerStatement, { words, notation }: SentenceContext): string {
  switch (statement.kind) {
    case "leads":
      return words.leads(statement);
    case "won-by":
      return words.wonBy(statement, formatElectionTableZxid(statement.vote.zxid, notation), notation.split);
    case "leads-unelected":
      return words.leadsUnelected(statement);
    case "two-leaders":
      return words.twoLeadersAnswer(statement);
    case "leader-unknown":
      return words.leaderUnknown[statement.why];
    case "no-leader": {
      const hasMinority = statement.why !== "other" && statement.support.have > 0;
      return words.sentences([words.noLeader(statement), ...(hasMinority ? [words.whyMajority] : [])]);
    }
    case "undecided":
      return words.undecided(statement);
    case "last-seen":
      return words.lastSeen(statement);
  }
}

export function renderLossStatement(statement: LossStatement, { words, notation }: SentenceContext): string {
  const { criterion, better, own, winner } = statement;
  const field = better ?? criterion;
  const isCompared = winner && (field === "peerEpoch" || field === "zxid" || field === "sid");
  const numbers = isCompared ? formatFieldComparison(field, own, better ? ">" : "<", [winner], notation) : undefined;
  return words.loss(statement, numbers);
}
