import { electionTableMessagesOf } from "../../messages/translations.ts";
import {
  checkStep,
  type ExplainOptions,
  type ExplainResult,
  type ExplainTools,
  type Source,
} from "../../protocols/service.ts";
import { renderBlocks } from "../../render/print.ts";
import { symbolsFor } from "../../render/style.ts";
import type { Explanation } from "../explain/explanation.ts";
import { roundOf } from "../explain/filter.ts";
import { buildBriefExplanation, buildConclusionWithView, buildExplanation } from "../explain/from-source.ts";
import { renderExplanationJson } from "../explain/json.ts";
import { sourceTourMessagesOf } from "../source-tour/render.ts";
import { checkRounds, checkServers } from "./check-options.ts";
import { describeUnknown, explainMessagesOf, renderFullExplanation, renderHeadline } from "./explain-full/render.ts";
import { renderShortExplanation, shortExplanationMessagesOf } from "./explain-short/render.ts";
import { explainWithChanges } from "./what-if/answer.ts";

export async function explain(source: Source, asked: ExplainOptions, tools: ExplainTools): Promise<ExplainResult> {
  // For ZooKeeper, the output formats "document" and "json" are the same.
  const options = asked.format === "document" ? ({ ...asked, format: "json" } as const) : asked;
  if (options.whyNot !== undefined || options.whatIf !== undefined) return explainWithChanges(source, options, tools);
  if (options.brief) return explainBrief(source, options, tools);
  if (isShort(options) && options.step === undefined && isDownEnsemble(source))
    return explainDisks(source, options, tools);
  if (isShort(options)) return explainShort(source, options, tools);
  const explanation = await buildExplanation(source, { condenses: options.format !== "json" });
  checkStep(options.step, { steps: explanation.parts.filter(({ step }) => step) });
  checkServers(options.server ?? [], explanation.servers);
  const rounds = explanation.parts.flatMap(({ facts }) => facts.flatMap((fact) => roundOf(fact) ?? []));
  checkRounds(options.round, rounds, "--round");
  const text =
    options.format === "json"
      ? await printJson(explanation, source, options)
      : await print(explanation, options, tools);
  return { text, met: explanation.expect?.met !== false };
}

type DownEnsemble = Required<Source & { readonly kind: "cluster" }>;

function isDownEnsemble(source: Source): source is DownEnsemble {
  return source.kind === "cluster" && source.disks?.isAsFound === true;
}

async function explainDisks(
  { cluster, disks }: DownEnsemble,
  { format }: ExplainOptions,
  tools: ExplainTools,
): Promise<ExplainResult> {
  const { renderDisks } = await import("../disks/render.ts");
  const style = tools.style();
  const input = tools.argumentsFor(cluster);
  const blocks = renderDisks(cluster, disks, typeof input === "string" ? undefined : input, style.messages.language);
  return { text: renderBlocks(blocks, format, style), met: true, describesDisks: true };
}

async function printJson(explanation: Explanation, source: Source, options: ExplainOptions): Promise<string> {
  if (!isDownEnsemble(source)) return renderExplanationJson(explanation, options);
  const { adviseFirstQuorum } = await import("../disks/quorums.ts");
  const { quorums } = adviseFirstQuorum(source.cluster, source.disks);
  return renderExplanationJson(explanation, options, { quorums });
}

function isShort({ format, full, server, round, source }: ExplainOptions): boolean {
  return format !== "json" && !full && server === undefined && round === undefined && !source;
}

async function explainShort(source: Source, options: ExplainOptions, { style }: ExplainTools): Promise<ExplainResult> {
  const { conclusion, view } = await buildConclusionWithView(source);
  checkStep(options.step, view);
  const outputStyle = style();
  const { language } = outputStyle.messages;
  const blocks = renderShortExplanation(view, conclusion, {
    messages: shortExplanationMessagesOf(language),
    electionTable: electionTableMessagesOf(language),
    step: options.step,
    unknown: conclusion.unknown.map((what) => describeUnknown(what, explainMessagesOf(language))),
  });
  const text = renderBlocks(blocks, options.format, outputStyle);
  const { result } = view.trace;
  return {
    text,
    met: conclusion.expect?.met !== false,
    ...(source.kind === "cluster" && result && { outcome: result }),
  };
}

async function explainBrief(source: Source, options: ExplainOptions, { style }: ExplainTools): Promise<ExplainResult> {
  const { answer, unknown, lostWrites, expect } = await buildBriefExplanation(source);
  const met = expect !== "failed";
  if (options.format === "json")
    return { text: renderExplanationJson({ answer, unknown, ...(lostWrites && { lostWrites }) }), met };
  const { messages } = style();
  const explainMessages = explainMessagesOf(messages.language);
  const table = electionTableMessagesOf(messages.language);
  const loss = lostWrites ? [table.ends(table.lostWrites(lostWrites))] : [];
  const advice = isDownEnsemble(source)
    ? (await import("../disks/render.ts")).summarizeDisks(source.cluster, source.disks, messages.language)
    : [];
  const texts = [
    renderHeadline({ answer, unknown }, explainMessages),
    ...loss,
    ...advice,
    ...unknown.map((what) => describeUnknown(what, explainMessages)),
  ];
  return { text: `${explainMessages.paragraph(texts)}\n`, met };
}

async function print(explanation: Explanation, options: ExplainOptions, { style }: ExplainTools): Promise<string> {
  const { format, server, round, step, source = false } = options;
  const outputStyle = style();
  const { messages } = outputStyle;
  const explainMessages = explainMessagesOf(messages.language);
  const blocks = [
    ...renderFullExplanation(
      explanation,
      { server, round, step, source },
      messages,
      explainMessages,
      symbolsFor(outputStyle.ascii),
    ),
    ...(source && round === undefined
      ? (await import("../source-tour/render.ts")).renderExecutedBranches(
          explanation,
          sourceTourMessagesOf(messages.language),
        )
      : []),
  ];
  return renderBlocks(blocks, format, outputStyle);
}
