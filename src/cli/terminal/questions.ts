/** The prompt of `simulate --play` answers a question with the text of `explain --brief`, `--why-not` or `rules`. */
import { keepInputError } from "../../core/errors/input-error.ts";
import type { Style } from "../../core/render/style.ts";
import { blocksToText } from "../../core/render/terminal-text.ts";
import type { Cluster } from "../../core/scenario/model/cluster.ts";
import { maskSecrets } from "../../core/text/mask-secrets.ts";
import { formatShellCommand } from "../../core/text/shell-quote.ts";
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

/** `line` is no step. If it is no question either, it may be a term. */
export async function answerLine(line: string, context: QuestionContext): Promise<Answer> {
  const { style, zxidNote } = context;
  const { language } = style.messages;
  const { play } = promptMessagesOf(language);
  if (!isQuestion(line)) {
    const term = lookUpShortAnswer(line, language);
    return term?.isDefinition && !term.isNearest ? quoteRules(term, line, context) : play.notUnderstood;
  }

  const question = parseQuestion(line, context.input.serverNames);
  if (question.isAboutLeader) return explainRun(question, context);
  // Only `rules` knows what a zxid such as 1:0 is, whichever server has it.
  const namesServer = question.sids.length > 0 && findEpochStartIn(line) === undefined;
  const found = namesServer ? undefined : lookUpShortAnswer(line, language);
  if (found && !isBetterToldByRun(found, question)) return quoteRules(found, line, context);
  if (question.asksWhatIf) return play.tryIt;
  if (question.asksWhyZxid && zxidNote) return { lines: formatDoubt(style) + formatLine(zxidNote, style) };
  return found || namesServer || question.asksWhy ? explainRun(question, context) : play.noMatch;
}

function isBetterToldByRun({ questionId, isDefinition, isNearest }: ShortAnswer, { asksWhy }: Question): boolean {
  if (questionId === "who-leads") return true;
  // These two are the nearest match of any question that merely mentions a term, or the leader.
  const isVague = isNearest && (isDefinition || questionId === "why-leader");
  return asksWhy && (isVague || questionId === "winner");
}

function quoteRules({ blocks }: ShortAnswer, line: string, { input, style, io }: QuestionContext): Answer {
  const { play } = promptMessagesOf(style.messages.language);
  const command = formatShellCommand(["rules", maskSecrets(line)], io.isWindows, io.program);
  const shown = [...blocks];
  if (input.cluster.protocol !== undefined) shown.push({ kind: "line", text: play.otherProtocol });
  shown.push({ kind: "line", text: play.more(command), commands: [command], tone: "quiet" });
  // One by one, so that no empty line takes the room of a row.
  return { lines: shown.map((block) => blocksToText([block], style)).join("") };
}

/** Explains the run up to the end of the step in view: why one server lost, or else who leads and why. */
async function explainRun({ sids, isAboutLeader }: Question, context: QuestionContext): Promise<Answer> {
  const { input, stepsInView, lastRow, style, io } = context;
  const { language } = style.messages;
  const { play } = promptMessagesOf(language);
  const cluster = cutAfterStep(input.cluster, stepsInView);
  if (!cluster) return play.askLater(lastRow);
  if (areAllOff(cluster)) return play.nothingToExplain;

  const protocol = await loadProtocol(cluster.protocol);
  const leader = sids.length > 0 ? simulateTrace(protocol, cluster, () => {}, false).leader : null;
  const losers = sids.filter((sid) => sid !== leader);
  const whyNot = losers.length === 1 && protocol.questions.includes("why-not") ? losers[0] : undefined;
  const isExact = isAboutLeader && (losers.length === 0 || whyNot !== undefined);
  try {
    return { lines: (isExact ? "" : formatDoubt(style)) + (await explainCluster(cluster, whyNot, style, io.program)) };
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

function formatLine(text: string, style: Style): string {
  return blocksToText([{ kind: "line", text }], style);
}

function formatDoubt(style: Style): string {
  return blocksToText([{ kind: "line", text: rulesMessagesOf(style.messages.language).nearest, tone: "quiet" }], style);
}
