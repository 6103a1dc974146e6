/** The prompt of `simulate --play` answers a question with a text of `explain` or `rules`. */

import { keepInputError } from "../../core/errors/input-error.ts";
import { buildConclusionWithView } from "../../core/explain/from-source.ts";
import { electionTableMessagesOf } from "../../core/messages/translations.ts";
import type { Block } from "../../core/render/document.ts";
import { isLargeCluster } from "../../core/render/election-table/collapse-rows.ts";
import type { Style } from "../../core/render/style.ts";
import { blocksToText } from "../../core/render/terminal-text.ts";
import type { Cluster } from "../../core/scenario/model/cluster.ts";
import { maskSecrets } from "../../core/text/mask-secrets.ts";
import { formatShellCommand } from "../../core/text/shell-quote.ts";
import { stripColours } from "../../core/text/strip-control-characters.ts";
import { hasOwnLists } from "../../core/trace/cluster/member-lists.ts";
import { listWhatHappened } from "../../core/views/explain-short/render.ts";
import { searchTexts } from "../../teaching/rules-and-glossary/faq/search-texts.ts";
import { lookUpShortAnswer, type ShortAnswer } from "../../teaching/rules-and-glossary/faq/short-answer.ts";
import { findEpochStartIn } from "../../teaching/rules-and-glossary/faq/zxid-page.ts";
import { rulesMessagesOf } from "../../teaching/translations.ts";
import { explain } from "../../wiring/explain.ts";
import { clusterToArguments } from "../../wiring/input/to-command-line.ts";
import type { Io } from "../../wiring/io.ts";
import { loadProtocol } from "../../wiring/protocols/load-protocol.ts";
import { simulateTrace } from "../../wiring/simulate.ts";
import { promptMessagesOf } from "../translations.ts";
import { areAllOff, cutAfterStep } from "./place-steps.ts";
import { formatLocatedError } from "./print-warnings.ts";
import type { ScenarioInput } from "./scenario-input.ts";
import { isQuestion, parseQuestion, type Question } from "./typed-questions.ts";

/** Lines to print below the table, or one sentence that says why there is no answer. */
export type Answer = { readonly lines: string } | string;

/** What the screen shows when the question is asked. */
export interface InView {
  readonly stepsInView: number;
  readonly lastRow: number;
  /** Where a zxid such as 1:0 on the screen came from. */
  readonly zxidNote: string | undefined;
}

interface QuestionContext extends InView {
  readonly input: ScenarioInput;
  readonly style: Style;
  readonly io: Pick<Io, "program" | "isWindows">;
}

interface Candidate {
  /** For the search. */
  readonly text: string;
  readonly lines: string;
  /** Only an uncertain answer competes with others. */
  readonly isCertain: boolean;
}

/** `line` is no step. If it is no question either, it may be a term. */
export async function answerLine(line: string, context: QuestionContext): Promise<Answer> {
  const { style } = context;
  const { language } = style.messages;
  const { play } = promptMessagesOf(language);
  if (!isQuestion(line)) {
    const term = lookUpShortAnswer(line, language);
    return term?.isDefinition && !term.isNearest ? quoteRules(term, true, line, context) : play.notUnderstood;
  }

  const question = parseQuestion(line, context.input.serverNames);
  const guesses = await listGuesses(line, question, context);
  if (typeof guesses === "string") return guesses;
  if (guesses[0]?.isCertain) return guesses[0];

  const events = question.asksForResult ? [] : await listEvents(context);
  const best = searchTexts(line, guesses, events, language);
  return best ? { lines: formatLine(rulesMessagesOf(language).nearest, style, "quiet") + best.lines } : play.noMatch;
}

/** The answers that the question's words select, the likeliest first. A string says why there can be none. */
async function listGuesses(line: string, question: Question, context: QuestionContext): Promise<Candidate[] | string> {
  const { language } = context.style.messages;
  // Only `rules` knows what a zxid such as 1:0 is, whichever server has it.
  const isAboutRun = question.asksForResult || (question.sids.length > 0 && findEpochStartIn(line) === undefined);
  const found = isAboutRun ? undefined : lookUpShortAnswer(line, language);
  if (found && !isBetterToldByRun(found, question)) {
    // A definition may not say why, or yes or no.
    const mayMissPoint = found.isDefinition && (question.asksWhy || question.asksYesOrNo);
    const isCertain = !found.isNearest && !question.mayBeAboutRun && !mayMissPoint;
    return [quoteRules(found, isCertain, line, context)];
  }
  if (question.asksWhatIf) return promptMessagesOf(language).play.tryIt;
  if (!found && !isAboutRun && !question.asksWhy) return [];

  const told = await explainRun(question, context);
  if (typeof told === "string") return told;
  return found?.isDefinition ? [told, quoteRules(found, false, line, context)] : [told];
}

function isBetterToldByRun({ questionId, isDefinition, isNearest }: ShortAnswer, { asksWhy }: Question): boolean {
  if (questionId === "who-leads") return true;
  // These two are the nearest match of any question that merely mentions a term, or the leader.
  const isVague = isNearest && (isDefinition || questionId === "why-leader");
  return asksWhy && (isVague || questionId === "winner");
}

function quoteRules(
  { blocks }: ShortAnswer,
  isCertain: boolean,
  line: string,
  { input, style, io }: QuestionContext,
): Candidate {
  const { language } = style.messages;
  const { play } = promptMessagesOf(language);
  const command = formatShellCommand(["rules", maskSecrets(line)], io.isWindows, io.program);
  const shown: Block[] = [...blocks];
  if (isCertain) shown.unshift({ kind: "line", text: rulesMessagesOf(language).bestMatch, tone: "quiet" });
  if (input.cluster.protocol !== undefined) shown.push({ kind: "line", text: play.otherProtocol });
  shown.push({ kind: "line", text: play.more(command), commands: [command], tone: "quiet" });
  return {
    text: blocks.map((block) => `${"label" in block ? block.label : ""} ${block.text}`).join(" "),
    // One by one, so that no empty line takes the room of a row.
    lines: shown.map((block) => blocksToText([block], style)).join(""),
    isCertain,
  };
}

/** The items of `explain`'s "What happened", newest step first. Each names its step, so it is not read as the present. */
async function listEvents({ input, stepsInView, zxidNote, style }: QuestionContext): Promise<Candidate[]> {
  const cluster = cutAfterStep(input.cluster, stepsInView);
  if (!cluster || areAllOff(cluster) || isLargeCluster(cluster.servers.length)) return [];
  // `explain` tells these runs in other ways.
  if (cluster.protocol !== undefined || hasOwnLists(cluster)) return [];
  const { inStep } = electionTableMessagesOf(style.messages.language);
  const { view } = await buildConclusionWithView({ kind: "cluster", cluster }, { isBrief: false });
  // Within a step, the shorter item comes first, because a long one has many words by chance.
  const items = listWhatHappened(view, style).toSorted((a, b) => b.step - a.step || a.text.length - b.text.length);
  const events = items.map(({ step, text }) => ({ text, shown: inStep(step, text) }));
  if (zxidNote) events.unshift({ text: zxidNote, shown: zxidNote });
  return events.map(({ text, shown }) => ({ text, lines: formatLine(shown, style), isCertain: false }));
}

/** Explains the run up to the end of the step in view: why the first named loser lost, or else who leads and why. */
async function explainRun(question: Question, context: QuestionContext): Promise<Candidate | string> {
  const { sids, isAboutLeader, assumes } = question;
  const { input, stepsInView, lastRow, style, io } = context;
  const { language } = style.messages;
  const { play } = promptMessagesOf(language);
  const cluster = cutAfterStep(input.cluster, stepsInView);
  if (!cluster) return play.askLater(lastRow);
  if (areAllOff(cluster)) return play.nothingToExplain;

  const protocol = await loadProtocol(cluster.protocol);
  const leader = sids.length > 0 || assumes ? simulateTrace(protocol, cluster, () => {}, false).leader : null;
  const losers = sids.filter((sid) => sid !== leader);
  const knowsWhyNot = protocol.questions.includes("why-not") && !hasOwnLists(cluster);
  const whyNot = knowsWhyNot ? losers[0] : undefined;
  const hasWon = sids.length > 0 ? sids[0] === leader : leader !== null;
  // If the question assumes another outcome, it may be about an earlier election.
  const isAboutLatest = isAboutLeader && assumes !== (hasWon ? "loss" : "win");
  // For servers with different member lists, `--brief` judges the whole resize, and may name no leader.
  const isCertain = isAboutLatest && !hasOwnLists(cluster) && losers.every((sid) => sid === whyNot);
  try {
    const lines = await explainCluster(cluster, whyNot, style, io.program);
    return { text: stripColours(lines), lines, isCertain };
  } catch (error) {
    const [first] = keepInputError(error).faults;
    if (!first) throw error;
    return formatLocatedError({ fault: first.fault }, language, io.program);
  }
}

async function explainCluster(cluster: Cluster, whyNot: number | undefined, style: Style, program: string) {
  const source = { kind: "cluster", cluster } as const;
  // The source is not a trace, so it cannot be truncated.
  const tools = {
    style: () => style,
    argumentsFor: clusterToArguments,
    program,
    isLive: true as const,
    reportTruncatedTrace: () => {},
  };
  if (whyNot !== undefined) return (await explain(source, { format: "text", whyNot }, tools)).text;
  const { text } = await explain(source, { format: "text", brief: true }, tools);
  // `--brief` leaves it to the terminal to break its line.
  return formatLine(text.trimEnd(), style);
}

function formatLine(text: string, style: Style, tone?: "quiet"): string {
  return blocksToText([{ kind: "line", text, ...(tone && { tone }) }], style);
}
