import { addFileToError, TraceError } from "../../errors/invalid-trace-error.ts";
import type { Language } from "../../messages/languages.ts";
import { explanationMessagesOf, protocolMessagesOf } from "../../messages/translations.ts";
import type { Block } from "../../render/document.ts";
import {
  buildFullExplanationBlocks,
  type FullExplanationText,
} from "../../render/non-zookeeper-protocols/full-explanation.ts";
import {
  buildShortExplanationBlocks,
  type ShortExplanationText,
} from "../../render/non-zookeeper-protocols/short-explanation.ts";
import type { Style } from "../../render/style.ts";
import { renderBlocks } from "../../render/text-or-markdown.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import { traceHeader } from "../../simulation/trace-header.ts";
import { sanitize } from "../../text/strip-control-characters.ts";
import { expectedLeader } from "../../trace/cluster/expected-leader.ts";
import { sidsOf } from "../../trace/cluster/sort-server-ids.ts";
import {
  isHeader,
  isResult,
  type ProtocolEvent,
  type ProtocolResult,
  type ProtocolTrace,
} from "../../trace/format/protocol-events.ts";
import { viewOf } from "../../trace/trace-view.ts";
import type { ProtocolModule } from "../api/define-protocol.ts";
import type { ExplainOptions, ExplainResult, ProtocolService, Source } from "../api/protocol-interface.ts";
import type {
  Fact,
  FactMessages,
  ProtocolExplanation,
  ShortFactMessages,
  Statement,
} from "../api/protocol-output-interface.ts";
import { checkStep } from "../api/validate-step-number.ts";
import { renderExplanationJson } from "./explanation-as-json.ts";

/**
 * `inputLines` has each event's line number in the input file. `cutAfter` is the last usable line of a truncated trace.
 */
interface LocatedTrace {
  readonly trace: ProtocolTrace;
  readonly inputLines: readonly number[];
  readonly cutAfter: number | undefined;
}

interface ExplainableProtocol extends Pick<ProtocolService, "name" | "simulate"> {
  readonly presenter: ProtocolModule["presenter"];
}

export async function explainActorProtocol(
  { presenter, simulate }: ExplainableProtocol,
  source: Source,
  options: ExplainOptions,
  style: () => Style,
): Promise<ExplainResult> {
  const { step } = options;
  const located = source.kind === "trace" ? await readTrace(source) : simulateTrace(simulate, source.cluster);
  checkStep(step, viewOf(located.trace));
  const explanation = replaceAnswerIfTruncated(presenter.explain(located.trace), located.trace);
  const met = located.trace.result?.expect !== "failed";
  const { format, brief } = options;
  if (format === "json" || format === "document") {
    const jsonOptions = { format, brief, cutAfter: located.cutAfter, toInputLine: inputLineMapper(located) };
    return { text: renderExplanationJson(selectStep(explanation, step), located.trace, jsonOptions), met };
  }
  const outputStyle = style();
  const { messages } = outputStyle;
  const { language } = messages;
  const words = protocolMessagesOf(language);
  const cut = (fact: Fact) => words.atCut(presenter.leaderTitle(language), (fact as TruncatedTraceFact).leading);
  const all = { ...presenter.words(language), cut };
  const { cutAfter } = located;
  const explanationMessages = explanationMessagesOf(language);
  const cutText = cutAfter === undefined ? undefined : explanationMessages.cut(cutAfter);
  const print = (blocks: Block[]) => renderBlocks(blocks, options.format, outputStyle);
  // `--source` needs the full explanation, because the short one cannot cite trace lines.
  if (presenter.short && (brief || (!options.full && !options.source))) {
    const short = presenter.short.words(language);
    // In a truncated trace, any server might still win.
    const others = located.trace.result ? presenter.short.others(located.trace, language) : [];
    const shortText = {
      ...formatShortExplanation(explanation, { all, short }, located.trace, step),
      others,
      cut: cutText,
    };
    if (options.brief) return { text: formatBrief(shortText.answer, cutText, language), met };
    return { text: print(buildShortExplanationBlocks(shortText, explanationMessages, messages)), met };
  }
  const fullText = formatFullExplanation(selectStep(explanation, step), all, located);
  if (options.brief) return { text: formatBrief(fullText.answer.text, cutText, language), met };
  const blocks = buildFullExplanationBlocks(fullText, {
    messages,
    words,
    explanationMessages,
    source: options.source === true,
  });
  return { text: print(blocks), met };
}

function selectStep(explanation: ProtocolExplanation<Fact>, step: number | undefined): ProtocolExplanation<Fact> {
  if (step === undefined) return explanation;
  return { ...explanation, parts: explanation.parts.filter(({ at }) => at !== undefined).slice(step - 1, step) };
}

function formatBrief(answer: string, cut: string | undefined, language: Language): string {
  return `${explanationMessagesOf(language).sentences([answer, ...(cut === undefined ? [] : [cut])])}\n`;
}

/** The winner of a truncated trace is unknown, so the answer lists the servers that were leading when it broke off. */
interface TruncatedTraceFact extends Fact {
  readonly kind: "cut";
  readonly leading: readonly number[];
}

function replaceAnswerIfTruncated(
  explanation: ProtocolExplanation<Fact>,
  trace: ProtocolTrace,
): ProtocolExplanation<Fact> {
  if (trace.result) return explanation;
  const leaders = viewOf(trace).leadersAt(trace.events.length);
  const fact: TruncatedTraceFact = { kind: "cut", leading: sidsOf(leaders) };
  return { ...explanation, answer: { fact, lines: leaders.flatMap(({ began }) => (began ? [began.line] : [])) } };
}

function simulateTrace(simulate: ProtocolService["simulate"], cluster: Cluster): LocatedTrace {
  const events: ProtocolEvent[] = [];
  const result = simulate(cluster, (event) => events.push(event as ProtocolEvent), {
    keepsEvents: true,
  }) as ProtocolResult;
  const trace = { header: traceHeader(cluster), events, result };
  return { trace, inputLines: events.map((_, at) => at + 2), cutAfter: undefined };
}

async function readTrace({ name, lines }: Extract<Source, { kind: "trace" }>): Promise<LocatedTrace> {
  let header: ProtocolTrace["header"] | undefined;
  let result: ProtocolResult | undefined;
  let cutAfter: number | undefined;
  const events: ProtocolEvent[] = [];
  const inputLines: number[] = [];
  let last = 1;
  try {
    for await (const batch of lines) {
      for (const { line, place } of batch) {
        last = place;
        if (isHeader(line)) header = line;
        else if (isResult(line)) result = line as ProtocolResult;
        else {
          events.push(line as ProtocolEvent);
          inputLines.push(place);
        }
      }
    }
  } catch (error) {
    // A truncated trace can still be explained up to its last complete line.
    if (!(header && error instanceof TraceError && error.cut)) throw addFileToError(name, error);
    cutAfter = Math.max(last, error.fault[0] === "cutLine" ? error.line - 1 : error.line);
  }
  if (!header) throw new Error("a trace was read to its end without a header");
  return { trace: { header, events, result }, inputLines, cutAfter };
}

/** Line numbers of the trace and of the input file differ if the file also contains other text. */
function inputLineMapper({ inputLines }: LocatedTrace): (line: number) => number {
  return (line) => inputLines[line - 2] ?? line;
}

function formatShortExplanation(
  { answer, parts, today }: ProtocolExplanation<Fact>,
  { all, short }: { readonly all: FactMessages<Fact>; readonly short: ShortFactMessages<Fact> },
  { header, result }: ProtocolTrace,
  step: number | undefined,
): Omit<ShortExplanationText, "others" | "cut"> {
  const told = new Set<string>();
  const isNew = (rule: string) => !told.has(rule) && told.add(rule).has(rule);
  const formatFact = (fact: Fact): string[] => {
    const formatter = short[fact.kind] ?? all[fact.kind];
    if (!formatter) throw new Error(`no words for a fact of kind ${fact.kind}`);
    const text = formatter(fact, isNew);
    return text === undefined ? [] : [sanitize(text)];
  };
  const steps = parts
    .filter(({ at }) => at !== undefined)
    .map((part, at) => ({
      number: at + 1,
      // Several Kafka partitions can produce the same sentence.
      sentences: [...new Set([part.heading, ...part.told.map(({ fact }) => fact)].flatMap(formatFact))],
    }));
  // A sentence with a label says why one server lost, so it is no general note.
  const closingNotes = parts.flatMap(({ at, told: all }) =>
    at === undefined ? all.filter(({ label }) => !label) : [],
  );
  return {
    answer: formatFact(answer.fact).join(""),
    steps: steps.filter(({ number }) => step === undefined || number === step),
    notes: [...closingNotes.map(({ fact }) => fact), ...today].flatMap(formatFact),
    unexpected: result?.expect === "failed" ? { expected: expectedLeader(header), found: result.leader } : undefined,
    hasLeader: result ? result.leader !== null : true,
  };
}

function formatFullExplanation(
  explanation: ProtocolExplanation<Fact>,
  words: FactMessages<Fact>,
  located: LocatedTrace,
): FullExplanationText {
  const { answer, parts, today } = explanation;
  const { header, result } = located.trace;
  const formatFact = (fact: Fact) => {
    const word = words[fact.kind];
    if (!word) throw new Error(`no words for a fact of kind ${fact.kind}`);
    return sanitize(word(fact));
  };
  const told = ({ fact, lines }: Statement<Fact>) => ({
    text: formatFact(fact),
    lines: lines.map(inputLineMapper(located)),
  });
  return {
    answer: told(answer),
    parts: parts.map((part) => ({
      heading: formatFact(part.heading),
      ...(part.at !== undefined && { at: part.at }),
      told: part.told.map((one) => ({ ...told(one), ...(one.label !== undefined && { label: sanitize(one.label) }) })),
    })),
    today: today.map(formatFact),
    cutAfter: located.cutAfter,
    unexpected: result?.expect === "failed" ? { expected: expectedLeader(header), found: result.leader } : undefined,
  };
}
