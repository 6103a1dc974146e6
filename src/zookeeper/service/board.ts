import { boardMessagesOf } from "../../locales/index.ts";
import { checkStep } from "../../protocols/api/check-step.ts";
import type { TableOptions, TracePrinter } from "../../protocols/api/protocol-service.ts";
import { titleOf } from "../../render/headings.ts";
import { isPicture, printBoard } from "../../render/picture/picture.ts";
import { type Style, symbolsFor } from "../../render/style.ts";
import { renderElectionBoard } from "../views/board/index.ts";
import { collectView } from "./collect-trace-events.ts";

/**
 * Creates a printer that renders a trace as the board, the default table with one column per server. It does not store
 * `send`, `receive` or `timeout` events.
 */
export function createBoardPrinter(
  options: TableOptions,
  format: Exclude<TableOptions["format"], "csv" | "animation">,
  style: () => Style,
): TracePrinter {
  return collectView(
    (type) => type !== "send" && type !== "receive" && type !== "timeout",
    (view) => {
      checkStep(options.step, view);
      const look = style();
      const { language } = look.messages;
      const blocks = renderElectionBoard(view, {
        words: boardMessagesOf(language),
        signs: symbolsFor(look.ascii),
        title: titleOf(view.trace.header, language),
        full: options.full === true,
        step: options.step,
        isSlide: isPicture(format),
      });
      return printBoard(blocks, { format, command: options.command }, look);
    },
  );
}
