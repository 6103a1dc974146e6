import { compareMessagesOf } from "../locales/index.ts";
import type { System } from "../protocols/api/protocol-service.ts";
import { measuredRuns } from "./service/measured-runs.ts";
import { tables } from "./service/tables.ts";
import { simulate } from "./simulation/simulate.ts";

/** ZooKeeper's own: FastLeaderElection, and Zab after it. What only some commands need is loaded for them. */
export const zookeeper: System = {
  name: "zookeeper",
  questions: ["rounds", "phases", "server", "round", "why-not", "what-if"],
  simulate,
  tables,
  explain: async (...asked) => (await import("./service/explain.ts")).explain(...asked),
  decides: (language) => compareMessagesOf(language).zookeeper,
  measured: measuredRuns,
};
