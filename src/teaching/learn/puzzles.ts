/** Questions with a fixed text, for what the quiz cannot ask about a table. Tests get each answer from a run or a recording. */
import type { Language } from "../../core/messages/languages.ts";
import { electionTableMessagesOf } from "../../core/messages/translations.ts";
import type { QuizQuestion } from "../quiz/generate.ts";
import { puzzleMessagesOf } from "../translations.ts";
import type { PuzzleId } from "./puzzles.en.ts";
import { recordedLines } from "./recorded-lines.ts";

/** The votes of the recording that the two excerpts are from. */
const lateWithNewerData = "--servers 3 --zxid 1:4,1:4,1:6 --start 1+2,3".split(" ");

const puzzles: Readonly<Record<PuzzleId, Pick<QuizQuestion, "kind" | "election" | "excerpt">>> = {
  queue: {
    kind: "leader",
    election: "--protocol curator --servers 5 --start 3,1,2,4,5 --fail 1 --start 1 --fail 3".split(" "),
  },
  loggedVote: { kind: "vote", election: lateWithNewerData, excerpt: recordedLines.worseVoteArrives },
  loggedLeader: { kind: "data", election: lateWithNewerData, excerpt: recordedLines.leaderReplies },
};

/** Choice "a" is the right one. */
export function buildPuzzle(id: PuzzleId, language: Language): QuizQuestion {
  const { text, right, because, wrong } = puzzleMessagesOf(language)[id];
  const { sentences, ends } = electionTableMessagesOf(language);
  const wrongChoices = Object.entries(wrong).map(([mistake, choice]) => ({
    text: choice.text,
    mistake,
    why: sentences([ends(because), choice.why]),
  }));
  const choices = [{ text: right }, ...wrongChoices].map((choice, index) => ({ key: "abcd".charAt(index), ...choice }));
  return { ...puzzles[id], electionTable: [], text, choices, answer: "a", because, lines: [] };
}
