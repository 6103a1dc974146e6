import type { TableParts } from "../../core/render/table-parts.ts";
import type { CommandContext } from "../context.ts";
import { isStdout, type TraceOutputOptions } from "../options/output-options.ts";
import { createTracePrinter } from "./trace-printer.ts";

/** Without a terminal, `--play` gets a note, and the table is printed as usual. */
export function shouldPlay(
  { play, format, output }: TraceOutputOptions & { readonly play?: true },
  { io, notify }: CommandContext,
): boolean {
  if (!play || format !== "table") return false;
  const isOnTerminal = io.stdout.isTTY && isStdout(output) && !io.stdinIsPiped;
  if (!isOnTerminal) notify({ kind: "needs-terminal", option: "--play" });
  return isOnTerminal;
}

/** A printer that keeps the table, and then shows it one row at a time. */
export const createPlayer: typeof createTracePrinter = async (protocol, options, _output, context) => {
  let text = "";
  let parts: TableParts | undefined;
  const onTableParts = (found: TableParts | undefined) => {
    parts = found;
  };
  const buffer = { write: (more: string) => (text += more) };
  const printer = await createTracePrinter(protocol, { ...options, onTableParts }, buffer, context);
  const finish = async () => {
    const { stepThroughTable } = await import("./row-by-row.ts");
    await stepThroughTable(text, parts, context.language, context.io);
  };
  return { ...printer, finish };
};
