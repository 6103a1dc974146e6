import { compareMessagesOf } from "../compare/translations.ts";
import type { ProtocolService, TableOptions, TracePrinter } from "../protocols/service.ts";
import type { Style } from "../render/style.ts";
import { refuseOwnLists } from "../trace/cluster/member-lists.ts";
import { isHeader } from "../trace/format/protocol-events.ts";
import { createMeasuredRuns } from "./measure.ts";
import { simulate } from "./simulation/simulate.ts";
import { createDiagramPrinter, createElectionTablePrinter } from "./views/election-table/print.ts";

export const zookeeper: ProtocolService = {
  name: "zookeeper",
  questions: ["rounds", "phases", "server", "round", "why-not", "what-if"],
  simulate: (cluster, emit) => simulate(cluster, emit),
  tables: async (options, style) => {
    const printer = await createTracePrinter(options, style);
    return {
      add: (line) => {
        if (isHeader(line)) refuseOwnLists(line.cluster, `--format ${options.format}`);
        return printer.add(line);
      },
    };
  },
  explain: async (...asked) => (await import("./views/explain.ts")).explain(...asked),
  decides: (language) => compareMessagesOf(language).zookeeper,
  measured: createMeasuredRuns,
};

async function createTracePrinter(options: TableOptions, style: () => Style): Promise<TracePrinter> {
  const { format } = options;
  if (format === "animation") return (await import("./views/animation/print.ts")).createAnimationPrinter();
  if (format === "mermaid") return createDiagramPrinter(options, style);
  if (format !== "csv" && (format === "svg" || !showsMessages(options)))
    return createElectionTablePrinter(options, format, style);
  return (await import("./views/message-tables/print.ts")).createRoundsPrinter(options, style);
}

function showsMessages({ messages, rounds, server, phases }: TableOptions): boolean {
  return messages === true || rounds !== undefined || server !== undefined || phases === true;
}
