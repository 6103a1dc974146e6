import { addFileToError, InputError } from "../../errors/input-error.ts";
import { quote } from "../../errors/quote-value.ts";
import { isMapping } from "../../formats/object-type-guards.ts";
import { builtinDescription } from "../../scenario/importers/builtin-scenarios.ts";
import { readDescription } from "../../scenario/importers/read-scenario-text.ts";
import { formatShellCommand } from "../../text/shell-quote.ts";
import type { AnyLine, AnyResult } from "../../trace/format/protocol-events.ts";
import { isResult } from "../../trace/format/protocol-events.ts";
import type { ProtocolService } from "../explain.ts";
import type { Io } from "../files/io.ts";
import { looksLikeLog } from "../files/recognize-log-files.ts";
import { loadProtocol } from "../protocols/load-protocol.ts";
import type { Context } from "./caller.ts";
import { readInputChunks, readInputText } from "./load-scenario.ts";
import { openTrace } from "./open-trace.ts";

interface TraceConsumer {
  line(line: AnyLine): void;
}

/** A built-in scenario's name is no trace file. The error suggests `simulate`. */
export function rejectScenarioName(name: string, io: Io): void {
  if (name === "-" || !builtinDescription(name) || io.find(name)) return;
  throw new InputError([{ fault: ["scenarioAsTrace", quote(name), formatShellCommand(["simulate", name])] }]);
}

/** Passes each line to a consumer, and returns the last one. */
export async function readTraceFile(
  file: string,
  { io, notify }: Context,
  createConsumer: (protocol: ProtocolService) => Promise<TraceConsumer>,
): Promise<AnyResult> {
  let result: AnyResult | undefined;
  try {
    const source = await openTrace(file, readInputChunks(file, io), false, (gap) => notify({ kind: "trace-gap", gap }));
    const consumer = await createConsumer(await loadProtocol(source.protocol));
    for await (const batch of source.lines) {
      for (const { line } of batch) {
        consumer.line(line);
        if (isResult(line)) result = line;
      }
    }
  } catch (error) {
    throw (await suggestOtherCommand(file, addFileToError(file, error), io)) ?? addFileToError(file, error);
  }
  if (!result) throw new Error("a trace was read to its end without a result");
  return result;
}

/** If the user passed a log or a scenario instead of a trace, returns an error that suggests `trace` or `simulate`. */
async function suggestOtherCommand(file: string, error: unknown, io: Io): Promise<InputError | undefined> {
  const isNotTrace = error instanceof InputError && error.faults.some(({ fault: [kind] }) => kind === "notTrace");
  if (!isNotTrace || file === "-") return undefined;
  const text = await readInputText(file, io);
  const wrongInputError = (kind: "description" | "log") =>
    new InputError([
      { file, fault: ["otherThanTrace", kind, formatShellCommand([kind === "log" ? "trace" : "simulate", file])] },
    ]);
  if (looksLikeLog(text)) return wrongInputError("log");
  try {
    const { data } = await readDescription(text, file);
    return isMapping(data) && data["servers"] !== undefined ? wrongInputError("description") : undefined;
  } catch (other) {
    if (other instanceof InputError) return undefined;
    throw other;
  }
}
