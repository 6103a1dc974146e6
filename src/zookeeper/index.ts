import { compareMessagesOf } from "../locales/index.ts";
import type { ProtocolService } from "../protocols/api/protocol-service.ts";
import { createMeasuredRuns } from "./service/measured-runs.ts";
import { createTracePrinter } from "./service/trace-printer.ts";
import { simulate } from "./simulation/simulate.ts";

/**
 * The service for ZooKeeper's own protocol: FastLeaderElection followed by Zab. Code that only some commands need is
 * loaded on demand.
 */
export const zookeeper: ProtocolService = {
  name: "zookeeper",
  questions: ["rounds", "phases", "server", "round", "why-not", "what-if"],
  simulate,
  tables: createTracePrinter,
  explain: async (...asked) => (await import("./service/explain.ts")).explain(...asked),
  decides: (language) => compareMessagesOf(language).zookeeper,
  measured: createMeasuredRuns,
};
