/** `simulate --play`: runs the scenario, and again whenever the user types a step. */
import type { Block } from "../../core/render/document.ts";
import { isLargeCluster } from "../../core/render/election-table/collapse-rows.ts";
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
import { type LoadVariant, placeSteps, type Variant } from "./place-steps.ts";
import { resolveStyle } from "./resolve-style.ts";
import { type PlayedRun, stepThroughTable } from "./row-by-row.ts";
import { loadScenarioInput, type ScenarioInput } from "./scenario-input.ts";
import { Screen } from "./screen.ts";
import { printSimulateNotes } from "./simulate-notes.ts";
import { splitAtTable, type TableBlocks } from "./table-screens.ts";
import { createTracePrinter } from "./trace-printer.ts";

type Options = TraceOutputOptions & ScenarioOptions & ProtocolOptions;

/** Returns the result without the typed steps, so that they cannot change the exit code. */
export async function play(
  names: readonly string[],
  input: ScenarioInput,
  options: Options,
  context: CommandContext,
): Promise<AnyResult> {
  const { io, language } = context;
  const screen = new Screen(io, resolveStyle(options, context));
  const load = createLoader(names, input, options, context);
  const serverCount = input.cluster.servers.length;
  const isLarge = isLargeCluster(serverCount);
  const { text, blocks, stepLines, result } = await renderRun(input, options, context);
  let last: PlayedRun | undefined;
  if (blocks) {
    const given = { input, steps: options.steps ?? [], laterSteps: options.laterSteps ?? [] };
    const addSteps = input.rerunArguments && addStepsTo(given);
    const first = { blocks, stepLines, example: suggestStep(input, result), addSteps };
    last = await stepThroughTable(first, serverCount, screen);
  } else await screen.printParagraphs(text);

  if (last?.command) io.stdout.write(`\n${promptMessagesOf(language).play.repeat}\n  ${last.command}\n`);
  else printSimulateNotes(input, result, options, context);
  return result;

  function addStepsTo(current: Variant): PlayedRun["addSteps"] {
    return async (typed, stepsInView) => {
      if (isLarge) screen.allowInterrupt();
      const placed = await placeSteps(current, stepsInView, typed, load);
      return placed && { run: await renderVariant(placed.variant), keptSteps: placed.keptSteps };
    };
  }

  /** The table has all steps. The text below it is only about the last one. */
  async function renderVariant(variant: Variant): Promise<PlayedRun> {
    const { step: _onlyStep, ...wholeRun } = options;
    // Old rows leave the screen anyway, so no step needs to be folded into one row.
    const whole = await renderRun(variant.input, { ...wholeRun, keepsRows: !isLarge }, context);
    const lastStep = await renderRun(variant.input, { ...options, step: whole.stepLines.length }, context);
    if (!whole.blocks || !lastStep.blocks) throw new Error("the continued run has no election table");
    const words = ["simulate", ...(variant.input.rerunArguments ?? []), ...(options.full ? ["--full"] : [])];
    return {
      blocks: { ...lastStep.blocks, legend: whole.blocks.legend, table: whole.blocks.table },
      stepLines: whole.stepLines,
      example: suggestStep(variant.input, whole.result),
      command: formatShellCommand(words, io.isWindows, io.program),
      addSteps: addStepsTo(variant),
    };
  }
}

function createLoader(
  names: readonly string[],
  { name, cluster }: ScenarioInput,
  { steps: _steps, laterSteps: _laterSteps, ...options }: Options,
  context: CommandContext,
): LoadVariant {
  // The choice of the default example, and the number of servers, can depend on the step flags.
  const fixedNames = names.length === 0 && name !== undefined ? [name] : names;
  const servers = options.servers ?? (name === undefined ? [String(cluster.servers.length)] : undefined);
  return async ({ steps, laterSteps }) => {
    const flags = {
      ...options,
      ...(servers && { servers }),
      ...(steps.length > 0 && { steps }),
      ...(laterSteps.length > 0 && { laterSteps }),
    };
    const input = await loadScenarioInput(fixedNames, flags, withoutNotes(context), { isFromPrompt: true });
    return { steps, laterSteps, input };
  };
}

async function renderRun(
  { cluster }: ScenarioInput,
  options: Options & { readonly keepsRows?: boolean },
  context: CommandContext,
) {
  const run = { text: "", blocks: undefined as TableBlocks | undefined, stepLines: [] as number[] };
  const onBlocks = (blocks: readonly Block[]) => {
    run.blocks = splitAtTable(blocks);
  };
  const protocol = await loadProtocol(cluster.protocol);
  const buffer = { write: (more: string) => (run.text += more) };
  const printer = await createTracePrinter(protocol, { ...options, onBlocks }, buffer, context);
  let lineNumber = 0;
  const emit = (line: AnyLine) => {
    lineNumber++;
    if (line.type === "step") run.stepLines.push(lineNumber);
    printer.line(line);
  };
  const result = simulateTrace(protocol, cluster, emit, printer.keepsEvents);
  return { ...run, result };
}

function suggestStep({ cluster }: ScenarioInput, result: AnyResult): string {
  const { leader, highestDownVoter } = summarizeEnding(cluster.servers, result);
  if (highestDownVoter !== undefined) return `start ${highestDownVoter}`;
  const network = cluster.steps.findLast(({ action }) => action.kind === "partition" || action.kind === "heal");
  return leader === null || network?.action.kind === "partition" ? "heal" : "fail leader";
}

/** The notes on the scenario were printed when it was first read. */
function withoutNotes(context: CommandContext): CommandContext {
  const silent = { ...context.io.notes, write: () => {} };
  return { ...context, notify: () => {}, io: { ...context.io, notes: silent, stderr: silent } };
}
