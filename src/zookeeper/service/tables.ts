import type { TableOptions, TracePrinter } from "../../protocols/api/protocol-service.ts";
import { isPicture } from "../../render/picture/picture.ts";
import type { Style } from "../../render/style.ts";
import { createBoardPrinter } from "./board.ts";

/** The board of a trace; or, where messages are asked for, round after round of votes. */
export async function createTracePrinter(options: TableOptions, style: () => Style): Promise<TracePrinter> {
  const { format } = options;
  if (format === "film") return (await import("./animation.ts")).createAnimationPrinter();
  if (format !== "csv" && (isPicture(format) || !showsMessages(options)))
    return createBoardPrinter(options, format, style);
  return (await import("./rounds.ts")).createRoundsPrinter(options, style);
}

/** Whether every message is asked for, or some of them. */
function showsMessages({ messages, rounds, server, phases }: TableOptions): boolean {
  return messages === true || rounds !== undefined || server !== undefined || phases === true;
}
