import { electionTableMessagesOf } from "../../messages/translations.ts";
import type { TableOptions, TracePrinter } from "../../protocols/service.ts";
import { checkStep } from "../../protocols/service.ts";
import { titleOf } from "../../render/headings.ts";
import { isPicture, type PrintOptions, printElectionTable } from "../../render/print.ts";
import { type Style, symbolsFor } from "../../render/style.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";
import { type ElectionTableOptions, renderElectionTable } from "../views/election-table/index.ts";
import { collectView } from "./collect-trace-events.ts";

export function createElectionTablePrinter(
  options: TableOptions,
  format: PrintOptions["format"],
  style: () => Style,
): TracePrinter {
  return collectView(
    (type) => type !== "send" && type !== "receive" && type !== "timeout",
    (view) => {
      const outputStyle = style();
      const blocks = renderElectionTable(view, toElectionTableOptions(view, options, outputStyle));
      return printElectionTable(blocks, { format, command: options.command }, outputStyle);
    },
  );
}

export async function createDiagramPrinter(options: TableOptions, style: () => Style): Promise<TracePrinter> {
  const { renderVoteDiagram } = await import("../views/election-table/mermaid-vote-diagram.ts");
  return collectView(
    (type) => type !== "timeout",
    (view) => renderVoteDiagram(view, toElectionTableOptions(view, options, style())),
  );
}

function toElectionTableOptions(
  view: ZooKeeperView,
  { format, full, step }: TableOptions,
  style: Style,
): ElectionTableOptions {
  checkStep(step, view);
  const { language } = style.messages;
  return {
    words: electionTableMessagesOf(language),
    signs: symbolsFor(style.ascii),
    title: titleOf(view.trace.header, language),
    full: full === true,
    step,
    isSlide: isPicture(format),
  };
}
