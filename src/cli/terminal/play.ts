/** `simulate --play`: runs the scenario, and again whenever the user adds a step. */
import type { TableParts } from "../../core/render/table-parts.ts";
import type { StepFlag } from "../../core/scenario/flags/parse-flags.ts";
import { formatShellCommand } from "../../core/text/shell-quote.ts";
import type { AnyLine, AnyResult } from "../../core/trace/format/protocol-events.ts";
import { loadProtocol } from "../../wiring/protocols/load-protocol.ts";
import type { ProtocolOptions } from "../../wiring/protocols/parse-scenario.ts";
import { simulateTrace } from "../../wiring/simulate.ts";
import type { CommandContext } from "../context.ts";
import type { TraceOutputOptions } from "../options/output-options.ts";
import type { ScenarioOptions } from "../options/scenario-options.ts";
import { promptMessagesOf } from "../translations.ts";
import { summarizeEnding } from "./hints.ts";
import { resolveStyle } from "./resolve-style.ts";
import { type PlayedRun, stepThroughTable } from "./row-by-row.ts";
import { loadScenarioInput, type ScenarioInput } from "./scenario-input.ts";
import { Screen } from "./screen.ts";
import { printSimulateNotes } from "./simulate-notes.ts";
import { createTracePrinter } from "./trace-printer.ts";

type Options = TraceOutputOptions & ScenarioOptions & ProtocolOptions;

/** Returns the result without the added steps, so that they cannot change the exit code. */
export async function play(
  names: readonly string[],
  input: ScenarioInput,
  options: Options,
  context: CommandContext,
): Promise<AnyResult> {
  const { io, language } = context;
  const screen = new Screen(io, resolveStyle(options, context));
  const { text, parts, result } = await renderRun(input, options, context);
  let last: PlayedRun | undefined;
  if (parts) {
    const addSteps = (steps: readonly StepFlag[]) => continueRun(names, options, steps, context);
    const serverCount = input.cluster.servers.length;
    const first = {
      parts,
      serverCount,
      example: suggestStep(input, result),
      addSteps: input.rerunArguments && addSteps,
    };
    last = await stepThroughTable(first, screen, language);
  } else await screen.printParagraphs(text);

  if (last?.command) io.stdout.write(`\n${promptMessagesOf(language).play.repeat}\n  ${last.command}\n`);
  else printSimulateNotes(input, result, options, context);
  return result;
}

/** The table has all steps. The text below it is only about the last one, so that both keep fitting on a screen. */
async function continueRun(
  names: readonly string[],
  { step: _onlyStep, ...earlier }: Options,
  steps: readonly StepFlag[],
  context: CommandContext,
): Promise<PlayedRun> {
  const { io } = context;
  const options = { ...earlier, laterSteps: [...(earlier.laterSteps ?? []), ...steps] };
  const input = await loadScenarioInput(names, options, withoutNotes(context));
  const whole = await renderRun(input, options, context);
  const lastStep = await renderRun(input, { ...options, step: whole.stepCount }, context);
  if (!whole.parts || !lastStep.parts) throw new Error("the continued run has no election table");
  const words = ["simulate", ...(input.rerunArguments ?? []), ...(options.full ? ["--full"] : [])];
  return {
    parts: { ...whole.parts, headline: lastStep.parts.headline, footer: lastStep.parts.footer },
    serverCount: input.cluster.servers.length,
    example: suggestStep(input, whole.result),
    command: formatShellCommand(words, io.isWindows, io.program),
    addSteps: (more) => continueRun(names, options, more, context),
  };
}

async function renderRun({ cluster }: ScenarioInput, options: Options, context: CommandContext) {
  const run = { text: "", parts: undefined as TableParts | undefined, stepCount: 0 };
  const onTableParts = (parts: TableParts | undefined) => {
    run.parts = parts;
  };
  const protocol = await loadProtocol(cluster.protocol);
  const buffer = { write: (more: string) => (run.text += more) };
  const printer = await createTracePrinter(protocol, { ...options, onTableParts }, buffer, context);
  const emit = (line: AnyLine) => {
    if (line.type === "step") run.stepCount++;
    printer.line(line);
  };
  const result = simulateTrace(protocol, cluster, emit, printer.keepsEvents);
  return { ...run, result };
}

function suggestStep({ cluster }: ScenarioInput, result: AnyResult): string {
  const { leader, highestDownVoter } = summarizeEnding(cluster.servers, result);
  if (highestDownVoter !== undefined) return `start ${highestDownVoter}`;
  return leader === null ? "heal" : "fail leader";
}

/** The notes on the scenario were printed when it was first read. */
function withoutNotes(context: CommandContext): CommandContext {
  const silent = { ...context.io.notes, write: () => {} };
  return { ...context, notify: () => {}, io: { ...context.io, notes: silent, stderr: silent } };
}
