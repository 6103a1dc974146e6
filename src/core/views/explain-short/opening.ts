import type { AnswerStatement } from "../../explain/short/who-leads.ts";
import { countHeadlineLosses } from "../../explain/short/writes.ts";
import { findWipedWinner } from "../../explain/wiped-winner.ts";
import { createLookupWithProgram, type Language } from "../../messages/languages.ts";
import { electionTableMessagesOf } from "../../messages/translations.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";
import { explainMessagesOf } from "../explain-full/render.ts";
import { describeAnswer } from "../explain-full/result.ts";
import * as en from "./messages.en.ts";
import * as zh from "./messages.zh-CN.ts";

export const shortExplanationMessagesOf = createLookupWithProgram({ en, "zh-CN": zh });

/** The sentences of `explain --brief`, with which the short explanation opens too. Lost writes come first. */
export function renderOpening(
  statements: readonly AnswerStatement[],
  view: ZooKeeperView,
  language: Language,
): string[] {
  const table = electionTableMessagesOf(language);
  const sentences: string[] = [];
  const lost = countHeadlineLosses(view);
  if (lost) sentences.push(table.ends(table.lostWrites(lost)));
  for (const statement of statements) {
    if (statement.kind !== "last-seen") sentences.push(renderAnswerStatement(statement, language));
  }
  const wipedWinner = findWipedWinner(view);
  if (wipedWinner) sentences.push(table.wipedWinner(wipedWinner));
  return sentences;
}

export function renderAnswerStatement(statement: AnswerStatement, language: Language): string {
  const messages = shortExplanationMessagesOf(language);
  switch (statement.kind) {
    case "answer":
      return describeAnswer(statement.answer, explainMessagesOf(language));
    case "without-quorum":
      return messages.withoutQuorum(statement.leader);
    case "two-leaders":
      return messages.twoLeadersAnswer(statement);
    case "leader-unknown":
      return statement.why === "left-out"
        ? messages.findsNoLeader(statement.sids)
        : messages.leaderUnknown[statement.why];
    case "no-leader":
      return messages.noLeader;
    case "undecided":
      return messages.undecided(statement);
    case "last-seen":
      return messages.lastSeen(statement);
  }
}
