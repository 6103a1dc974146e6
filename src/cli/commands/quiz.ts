import { Command, Option } from "commander";
import type { Io } from "../../app/files/io.ts";
import { resolveInputName } from "../../app/input/load-scenario.ts";
import { clusterToArguments } from "../../app/input/rerun-arguments.ts";
import { resolveSource } from "../../app/run/resolve-source.ts";
import { createQuiz, generateRandomQuiz, type QuizQuestion } from "../../app/teaching/quiz.ts";
import { QuizFormatter } from "../../app/teaching/quiz-format.ts";
import { createWhatIfQuestion, tryChange, type WhatIfQuestion } from "../../app/teaching/what-if-question.ts";
import { InputError } from "../../errors/input-error.ts";
import { quote } from "../../errors/quote.ts";
import { renderBlocks } from "../../render/render-blocks.ts";
import { flagsToArgv } from "../../scenario/flags/to-argv.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import { resolveLanguage } from "../options/language.ts";
import { addTextOptions, optionValueError, resolveStyle, type TextOptions } from "../options/output-options.ts";
import { addScenarioOptions, type ScenarioOptions, toScenarioFlags } from "../options/scenario-options.ts";
import {
  askQuestions,
  isQuitInput,
  type PromptSession,
  printBlocks,
  readInputLine,
  readTypedLines,
} from "../terminal/prompt.ts";
import { writeOutput } from "../terminal/write-output.ts";
import { exitCode, reportError } from "../usage/report-error.ts";

/** Questions about one election, and about many on a sheet. */
const mostOfOne = 6;
const onSheet = 10;

const formats = ["text", "markdown", "json"] as const;

/** Options of `quiz`. */
interface QuizOptions extends ScenarioOptions, TextOptions<(typeof formats)[number]> {
  random?: true;
  questions?: number;
  /** As typed: keys between commas, and a change for the open question behind them. */
  answers?: string;
}

function addQuizOptions(command: Command): Command {
  const own = addScenarioOptions(command)
    .option("--random")
    .addOption(new Option("--questions <n>").argParser(parseQuestions))
    .option("--answers <keys>");
  return addTextOptions(own, formats);
}

/** Upper limit of `--questions`. */
export const mostQuestions = 1000;

function parseQuestions(text: string): number {
  const count = /^\d{1,9}$/.test(text) ? Number(text) : 0;
  if (count >= 1 && count <= mostQuestions) return count;
  throw optionValueError("questions", ["integer", 1, mostQuestions], text);
}

/** `zk-elect quiz [scenario]`: questions about an election, one by one on a terminal, on a sheet elsewhere. */
export function quizCommand(io: Io, done: (code: number) => void): Command {
  const command = new Command("quiz").argument("[scenario]");
  return addQuizOptions(command).action(async (scenario: string | undefined, options: QuizOptions) => {
    done(await run(scenario, options, io));
  });
}

/** What is asked: `of` is undefined where it never ends. */
interface Asked {
  readonly questions: AsyncIterable<QuizQuestion> | readonly QuizQuestion[];
  readonly of: number | undefined;
  readonly cluster: Cluster | undefined;
  readonly open: WhatIfQuestion | undefined;
}

async function run(scenario: string | undefined, options: QuizOptions, io: Io): Promise<number> {
  const texts = new QuizFormatter(resolveLanguage(options.lang, io.env));
  const style = resolveStyle(options, io);
  const isAsked = io.stdout.isTTY && !io.stdinIsPiped && options.format === "text" && options.output === undefined;
  const asked = await (options.random ? manyElections : oneElection)(scenario, options, io);
  if ("alone" in asked) {
    await writeOutput(io, options.output, (output) => output.write(`${asked.alone ?? ""}\n`));
    return exitCode.negative;
  }
  if (isAsked && options.answers === undefined) {
    await session(asked, { io, style, texts, typed: readTypedLines(io.stdin()) });
    return exitCode.done;
  }
  const questions = await firstOf(asked.questions, options.questions ?? asked.of ?? onSheet);
  const given = options.answers === undefined ? undefined : givenIn(options.answers, questions);
  const blocks = () => (given ? texts.marked(questions, given) : texts.sheet(questions, asked.open));
  const { format } = options;
  const text = format === "json" ? texts.json(questions, asked.open, given) : renderBlocks(blocks(), format, style);
  await writeOutput(io, options.output, (output) => output.write(text));
  const isRight = !given || questions.every(({ answer }, at) => given[at] === answer);
  return isRight ? exitCode.done : exitCode.negative;
}

/** Servers that each run alone have elected nobody: `alone` says so. */
async function oneElection(
  scenario: string | undefined,
  options: QuizOptions,
  io: Io,
): Promise<Asked | { readonly alone: string | undefined }> {
  const flags = toScenarioFlags(options);
  const name = await resolveInputName(scenario, flags, options, io);
  const named = await resolveSource(name, [], flags, options, io);
  if ("alone" in named) return named;
  const { source, arguments: words } = named;
  const cluster = source.kind === "cluster" ? source.cluster : undefined;
  // A trace shows its election itself.
  const again = cluster && (words ?? clusterToArguments(cluster));
  const style = resolveStyle(options, io);
  const look = { language: style.messages.language, ascii: style.ascii };
  const most = options.questions ?? mostOfOne;
  const { questions, leader } = await createQuiz(source, most, look, typeof again === "string" ? undefined : again);
  const open = cluster && (await createWhatIfQuestion(cluster, leader, { style: () => style }));
  return { questions, of: questions.length, cluster, open };
}

async function manyElections(scenario: string | undefined, options: QuizOptions, io: Io): Promise<Asked> {
  const { seed, ...others } = toScenarioFlags(options);
  const given = [...(scenario === undefined ? [] : [scenario]), ...flagsToArgv(others, {})];
  const [first] = given;
  if (first !== undefined) throw new InputError([{ path: first, fault: ["goesNotWith", "--random"] }]);
  const style = resolveStyle(options, io);
  const look = { language: style.messages.language, ascii: style.ascii };
  const questions = generateRandomQuiz(seed === undefined ? io.seed() : seedIn(seed), look);
  return { questions, of: options.questions, cluster: undefined, open: undefined };
}

function seedIn(text: string): number {
  if (/^\d{1,10}$/.test(text) && Number(text) < 2 ** 32) return Number(text);
  throw new InputError([
    { path: "--seed", fault: ["expected", ["integer", 0, 2 ** 32 - 1], ["written", quote(text)]] },
  ]);
}

async function firstOf<Item>(items: AsyncIterable<Item> | Iterable<Item>, most: number): Promise<Item[]> {
  const first: Item[] = [];
  for await (const item of items) {
    first.push(item);
    if (first.length >= most) break;
  }
  return first;
}

/**
 * What `--answers` says of each question; `-` leaves one out.
 *
 * @throws InputError for more answers than questions, and for what is no choice
 */
function givenIn(text: string, questions: readonly QuizQuestion[]): (string | undefined)[] {
  const answers =
    text === ""
      ? []
      : text
          .normalize("NFKC")
          .split(",")
          .map((answer) => answer.trim().toLowerCase());
  if (answers.length > questions.length) {
    throw new InputError([{ path: "--answers", fault: ["tooManyItems", questions.length, answers.length] }]);
  }
  const faults = answers.flatMap((answer, at) => {
    const keys = (questions[at]?.choices ?? []).map(({ key }) => key);
    if (["", "-", ...keys].includes(answer)) return [];
    const found = ["written", quote(answer)] as const;
    return [{ path: `--answers: ${at + 1}`, fault: ["expected", ["oneOf", keys], found] as const }];
  });
  if (faults.length > 0) throw new InputError(faults);
  return questions.map((_, at) => (answers[at] === "-" ? undefined : answers[at] || undefined));
}

/** Question by question, and at last one whose answer is tried out. */
async function session({ questions, of, cluster, open }: Asked, classroom: PromptSession): Promise<void> {
  const { texts } = classroom;
  const { right, asked, stopped } = await askQuestions(questions, of, classroom);
  if (asked > 0) printBlocks(classroom, [{ kind: "line", text: texts.words.score(right, asked), tone: "strong" }]);
  else if (!stopped) printBlocks(classroom, [{ kind: "line", text: texts.words.nothing }]);
  if (stopped || !cluster) return;
  if (open) await askOpen(cluster, open, classroom);
  printBlocks(classroom, [{ kind: "line", text: texts.words.more, tone: "quiet" }]);
}

async function askOpen(cluster: Cluster, open: WhatIfQuestion, classroom: PromptSession): Promise<void> {
  const { io, style, texts } = classroom;
  const { words } = texts;
  printBlocks(classroom, [{ kind: "line", text: words.open(open.sid, open.other), tone: "strong" }]);
  for (;;) {
    io.stdout.write(words.openPrompt);
    const typed = await readInputLine(classroom);
    if (isQuitInput(typed)) return;
    if (typed === "") {
      printBlocks(classroom, [{ kind: "line", text: words.openSmallest(open.sid, open.smallest) }]);
      return;
    }
    try {
      const { isRight, leader, changes } = await tryChange(cluster, open, typed, { style: () => style });
      const wrong = changes > 1 ? words.openSeveral(changes) : words.openWrong(typed, leader);
      printBlocks(classroom, [{ kind: "line", text: isRight ? words.openRight(open.sid, typed) : wrong }]);
      if (isRight) return;
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      reportError(error, io, texts.language);
    }
  }
}
