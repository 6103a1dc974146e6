import type { TableOptions, TracePrinter } from "../../protocols/service.ts";
import type { Style } from "../../render/style.ts";
import { createDiagramPrinter, createElectionTablePrinter } from "./print-election-table.ts";

export async function createTracePrinter(options: TableOptions, style: () => Style): Promise<TracePrinter> {
  const { format } = options;
  if (format === "animation") return (await import("./print-animation-json.ts")).createAnimationPrinter();
  if (format === "mermaid") return createDiagramPrinter(options, style);
  if (format !== "csv" && (format === "svg" || !showsMessages(options)))
    return createElectionTablePrinter(options, format, style);
  return (await import("./print-voting-rounds.ts")).createRoundsPrinter(options, style);
}

function showsMessages({ messages, rounds, server, phases }: TableOptions): boolean {
  return messages === true || rounds !== undefined || server !== undefined || phases === true;
}
