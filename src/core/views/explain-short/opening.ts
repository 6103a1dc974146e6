import type { Answer } from "../../explain/explanation.ts";
import { type AnswerStatement, findAnswerStatements, findPastOverlaps } from "../../explain/short/who-leads.ts";
import { countHeadlineLosses } from "../../explain/short/writes.ts";
import { findWipedWinner } from "../../explain/wiped-winner.ts";
import { createLookupWithProgram, type Language } from "../../messages/languages.ts";
import { electionTableMessagesOf, tableMessagesOf } from "../../messages/translations.ts";
import type { LoggedElection } from "../../protocol-service.ts";
import { timelineOf } from "../../timeline/timeline.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";
import { describeLoggedElection, isOpen } from "../explain-full/logged-election.ts";
import { explainMessagesOf } from "../explain-full/render.ts";
import { describeAnswer } from "../explain-full/result.ts";
import * as en from "./messages.en.ts";
import * as zh from "./messages.zh-CN.ts";

export const shortExplanationMessagesOf = createLookupWithProgram({ en, "zh-CN": zh });

interface Opening {
  readonly statements: readonly AnswerStatement[];
  readonly sentences: string[];
}

/** The sentences of `explain --brief`, with which the short explanation opens too. Lost writes come first. */
export function renderOpening(
  answer: Answer,
  view: ZooKeeperView,
  language: Language,
  election: LoggedElection | undefined,
): Opening {
  const timeline = timelineOf(view);
  const statements =
    election && !isOpen(election) ? findPastOverlaps(timeline) : findAnswerStatements(answer, timeline);
  const table = electionTableMessagesOf(language);
  const sentences: string[] = [];
  const lost = countHeadlineLosses(view);
  if (lost) sentences.push(table.ends(table.lostWrites(lost)));
  if (election)
    sentences.push(...describeLoggedElection(election, answer, tableMessagesOf(language), explainMessagesOf(language)));
  for (const statement of statements) {
    if (statement.kind !== "last-seen") sentences.push(renderAnswerStatement(statement, language));
  }
  const wipedWinner = findWipedWinner(view);
  if (wipedWinner) sentences.push(table.wipedWinner(wipedWinner));
  return { statements, sentences };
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
    case "refusing":
      return explainMessagesOf(language).refusing(statement.sids);
    case "no-leader":
      return messages.noLeader;
    case "undecided":
      return messages.undecided(statement);
    case "last-seen":
      return messages.lastSeen(statement);
  }
}
