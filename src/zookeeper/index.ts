import { compareMessagesOf } from "../compare/translations.ts";
import type { ProtocolService } from "../protocols/service.ts";
import { createMeasuredRuns } from "./api/simulate-for-protocol-comparison.ts";
import { createTracePrinter } from "./api/trace-printer.ts";
import { simulate } from "./simulation/simulate.ts";

export const zookeeper: ProtocolService = {
  name: "zookeeper",
  questions: ["rounds", "phases", "server", "round", "why-not", "what-if"],
  simulate: (cluster, emit) => simulate(cluster, emit),
  tables: createTracePrinter,
  explain: async (...asked) => (await import("./api/run-explain-command.ts")).explain(...asked),
  decides: (language) => compareMessagesOf(language).zookeeper,
  measured: createMeasuredRuns,
};
