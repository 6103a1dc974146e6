import { InputError, type LocatedError } from "../../errors/input-error.ts";
import type { Explanation } from "../../explain/explanation.ts";
import { clusterOf, simulateAndExplain } from "../../explain/from-source.ts";
import { renderExplanationJson } from "../../explain/json.ts";
import { type Runner, runWhatIf } from "../../explain/what-if/rerun.ts";
import { toWhatIfData, toWhyNotData } from "../../explain/what-if/results.ts";
import { runWhyNot } from "../../explain/what-if/why-not.ts";
import { createMessageLookup } from "../../messages/languages.ts";
import type { ExplainOptions, ExplainResult, ExplainTools, Source } from "../../protocol-service.ts";
import type { Block } from "../../render/document.ts";
import { renderBlocks } from "../../render/print.ts";
import { parseChanges } from "../../scenario/what-if.ts";
import { formatWhatIfCommand } from "../../text/shell-quote.ts";
import { checkServers } from "../check-options.ts";
import { explainMessagesOf, renderWipedWinner } from "../explain-full/render.ts";
import { renderWhatIf } from "./comparison.ts";
import * as en from "./messages.en.ts";
import * as zh from "./messages.zh-CN.ts";
import { renderWhyNot, type WhyNotMessages } from "./why-not.ts";

const whatIfMessagesOf = createMessageLookup({ en, "zh-CN": zh });

export async function explainWithChanges(
  source: Source,
  options: ExplainOptions,
  tools: ExplainTools,
): Promise<ExplainResult> {
  checkOptions(options);
  if (options.whatIf !== undefined) return explainWhatIf(source, options.whatIf, options, tools);
  if (options.whyNot === undefined) throw new Error("neither --what-if nor --why-not is set");
  return explainWhyNot(source, options.whyNot, options, tools);
}

async function explainWhyNot(
  source: Source,
  sid: number,
  options: ExplainOptions,
  tools: ExplainTools,
): Promise<ExplainResult> {
  const found = await clusterOf(source, tools);
  let simulations = 0;
  const run: Runner["run"] = (cluster) => {
    tools.reportSimulation?.(sid, ++simulations);
    return simulateAndExplain(cluster);
  };
  const runner: Runner = { change: tools.applyChanges, run };
  const baseline = "others" in found ? found : { cluster: found, before: simulateAndExplain(found), ...runner };
  const { servers, expect } = "others" in baseline ? baseline : baseline.before.explanation;
  checkServers([sid], servers, "--why-not");
  const answer = runWhyNot(baseline, sid);
  const rerunArguments = "others" in found ? [] : tools.argumentsFor(found);
  const blocks = (messages: WhyNotMessages) => [
    ...renderWhyNot(answer, (changes) => formatWhatIfCommand(rerunArguments, changes, tools.program), messages),
    ...renderWipedWinner(answer.before, messages.tables),
  ];
  const json = () => renderExplanationJson(answer.before, {}, { whyNot: toWhyNotData(answer) });
  const followersAhead = answer.smallest?.kind === "found" ? answer.smallest.followersAhead : undefined;
  return { text: print(json, blocks, expect, options, tools), met: expect?.met !== false, followersAhead };
}

async function explainWhatIf(
  source: Source,
  text: string,
  options: ExplainOptions,
  tools: ExplainTools,
): Promise<ExplainResult> {
  const changes = parseChanges(text);
  const found = await clusterOf(source, tools);
  if ("others" in found) throw new InputError([{ path: "--what-if", fault: ["onlySimulated"] }]);
  const answer = runWhatIf(found, changes, { change: tools.applyChanges, run: simulateAndExplain });
  const { explanation } = answer.before;
  const withDefault = explanation.wipedWinner ? explanation : answer.after.explanation;
  const blocks = (messages: WhyNotMessages) => [
    ...renderWhatIf(answer, messages),
    ...renderWipedWinner(withDefault, messages.tables),
  ];
  const json = () => renderExplanationJson(explanation, {}, { whatIf: toWhatIfData(answer) });
  const { followersAhead } = answer;
  return {
    text: print(json, blocks, explanation.expect, options, tools),
    met: explanation.expect?.met !== false,
    followersAhead,
  };
}

function checkOptions({ whyNot, whatIf, server, round, brief, source }: ExplainOptions): void {
  const flag = whyNot === undefined ? "--what-if" : "--why-not";
  const others = { "--what-if": whyNot === undefined ? undefined : whatIf, "--server": server, "--round": round };
  const given = Object.entries({ ...others, "--brief": brief, "--source": source })
    .filter(([, value]) => value !== undefined)
    .map(([path]): LocatedError => ({ path, fault: ["goesNotWith", flag] }));
  if (given.length > 0) throw new InputError(given);
}

function print(
  json: () => string,
  render: (messages: WhyNotMessages) => Block[],
  expect: Explanation["expect"],
  { format }: ExplainOptions,
  { style }: ExplainTools,
): string {
  if (format === "json") return json();
  const outputStyle = style();
  const tables = outputStyle.messages;
  const { language } = tables;
  const messages = { tables, explain: explainMessagesOf(language), whatIf: whatIfMessagesOf(language) };
  const blocks = render(messages);
  if (expect?.met === false) {
    blocks.push({ kind: "line", text: messages.whatIf.unmetExpectation(expect.leader), tone: "bad" });
  }
  return renderBlocks(blocks, format, outputStyle);
}
