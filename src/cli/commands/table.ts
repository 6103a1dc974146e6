import { Command } from "commander";
import type { Io } from "../../app/files/io.ts";
import { looksLikeLog } from "../../app/files/recognize-logs.ts";
import { readInputChunks, readInputText } from "../../app/input/load-scenario.ts";
import { eventSchemas } from "../../app/protocols/event-schemas.ts";
import { loadProtocol } from "../../app/protocols/load-protocol.ts";
import { InputError } from "../../errors/input-error.ts";
import { quote } from "../../errors/quote.ts";
import { addFileToError } from "../../errors/trace-error.ts";
import { isMapping } from "../../parsers/plain-data.ts";
import { builtinDescription } from "../../scenario/importers/builtins.ts";
import { readDescription } from "../../scenario/importers/read-description.ts";
import { formatShellCommand } from "../../text/shell-quote.ts";
import { type AnyResult, isHeader, isResult } from "../../trace/format/protocol-events.ts";
import { addTraceOutputOptions, type TraceOutputOptions } from "../options/output-options.ts";
import { printMissingLinesNotice } from "../terminal/notices.ts";
import { createTracePrinter, expectationExitCode, type TracePrinter } from "../terminal/trace-printer.ts";
import { type Output, writeOutput } from "../terminal/write-output.ts";

/** `zk-elect table [trace]`: the tables that `simulate` prints for a trace. */
export function tableCommand(io: Io, done: (code: number) => void): Command {
  const command = new Command("table").argument("[trace]");
  return addTraceOutputOptions(command, "json").action(
    async (trace: string | undefined, options: TraceOutputOptions) => {
      if (trace === undefined && !io.stdinIsPiped) {
        throw new InputError([{ fault: ["noTrace"] }]);
      }
      if (trace !== undefined && trace !== "-" && builtinDescription(trace) && !io.find(trace)) {
        throw new InputError([{ fault: ["scenarioAsTrace", quote(trace), formatShellCommand(["simulate", trace])] }]);
      }
      done(
        expectationExitCode(
          await writeOutput(io, options.output, (output) => print(trace ?? "-", options, output, io)),
        ),
      );
    },
  );
}

async function print(file: string, options: TraceOutputOptions, output: Output, io: Io): Promise<AnyResult> {
  // Loaded only here: what validates a trace takes its time to set up, and no other command needs it.
  const [{ readTraceInBatches }, { watchForGaps }] = await Promise.all([
    import("../../trace/read/read-trace.ts"),
    import("../../trace/read/missing-lines.ts"),
  ]);
  const batches = readTraceInBatches(readInputChunks(file, io), undefined, eventSchemas);
  let printer: TracePrinter | undefined;
  let result: AnyResult | undefined;
  try {
    for await (const batch of watchForGaps(batches, (gap) => printMissingLinesNotice(gap, options, io))) {
      for (const { line } of batch) {
        if (isHeader(line)) printer = await createTracePrinter(await loadProtocol(line.protocol), options, output, io);
        printer?.line(line);
        if (isResult(line)) result = line;
      }
    }
  } catch (error) {
    throw (await otherInput(file, addFileToError(file, error), io)) ?? addFileToError(file, error);
  }
  if (!result) throw new Error("a trace was read to its end without a result");
  return result;
}

/** Why a file is no trace where another command reads it; undefined for any other error. */
async function otherInput(file: string, error: unknown, io: Io): Promise<InputError | undefined> {
  const isOther = error instanceof InputError && error.faults.some(({ fault: [kind] }) => kind === "notTrace");
  if (!isOther || file === "-") return undefined;
  const text = await readInputText(file, io);
  const refusal = (kind: "description" | "log") =>
    new InputError([
      { file, fault: ["otherThanTrace", kind, formatShellCommand([kind === "log" ? "trace" : "simulate", file])] },
    ]);
  if (looksLikeLog(text)) return refusal("log");
  try {
    const { data } = await readDescription(text, file);
    return isMapping(data) && data["servers"] !== undefined ? refusal("description") : undefined;
  } catch (other) {
    if (other instanceof InputError) return undefined;
    throw other;
  }
}
