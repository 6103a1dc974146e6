import { compareMessagesOf } from "../locales/index.ts";
import type { ProtocolService } from "../protocols/api/protocol-facade.ts";
import { createMeasuredRuns } from "./facade/measure-runs-for-compare.ts";
import { createTracePrinter } from "./facade/trace-printer.ts";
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
  explain: async (...asked) => (await import("./facade/explain.ts")).explain(...asked),
  decides: (language) => compareMessagesOf(language).zookeeper,
  measured: createMeasuredRuns,
};
