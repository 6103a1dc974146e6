import { boardMessagesOf } from "../../locales/index.ts";
import type { TableOptions, TracePrinter } from "../../protocols/api/protocol-interface.ts";
import { checkStep } from "../../protocols/api/validate-step-number.ts";
import { titleOf } from "../../render/headings.ts";
import { type Style, symbolsFor } from "../../render/output-style.ts";
import { isPicture, type PrintOptions, printBoard } from "../../render/picture/picture-formats.ts";
import type { ZooKeeperView } from "../../trace/query/zookeeper-trace-type.ts";
import { type BoardOptions, renderElectionBoard } from "../views/election-table/index.ts";
import { collectView } from "./collect-trace-events.ts";

/** Creates a printer that renders a trace as the election table, with one column per server. */
export function createBoardPrinter(
  options: TableOptions,
  format: PrintOptions["format"],
  style: () => Style,
): TracePrinter {
  return collectView(
    (type) => type !== "send" && type !== "receive" && type !== "timeout",
    (view) => {
      const look = style();
      const blocks = renderElectionBoard(view, toBoardOptions(view, options, look));
      return printBoard(blocks, { format, command: options.command }, look);
    },
  );
}

/** Creates a printer that renders a trace as a Mermaid sequence diagram. */
export async function createDiagramPrinter(options: TableOptions, style: () => Style): Promise<TracePrinter> {
  const { renderVoteDiagram } = await import("../views/election-table/mermaid-vote-diagram.ts");
  return collectView(
    (type) => type !== "timeout",
    (view) => renderVoteDiagram(view, toBoardOptions(view, options, style())),
  );
}

/**
 * Converts the command's options into options for the default election table.
 *
 * @throws InputError if `--step` names a step that the trace does not have
 */
function toBoardOptions(view: ZooKeeperView, { format, full, step }: TableOptions, style: Style): BoardOptions {
  checkStep(step, view);
  const { language } = style.messages;
  return {
    words: boardMessagesOf(language),
    signs: symbolsFor(style.ascii),
    title: titleOf(view.trace.header, language),
    full: full === true,
    step,
    isSlide: isPicture(format),
  };
}
