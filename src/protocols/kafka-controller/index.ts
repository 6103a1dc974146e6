import { defineProtocolModule } from "../presenter.ts";
import { labelZnodeMessage } from "../zookeeper-clients/presenter/sequence-diagram-labels.ts";
import { controllerPath } from "./algorithm/model/znodes.ts";
import { kafkaController as protocol } from "./algorithm/protocol-definition.ts";
import { explain } from "./explain/explain-controller-and-partitions.ts";
import { summarize } from "./explain/summary-for-comparison.ts";
import { csvColumns } from "./presenter/csv-columns.ts";
import { renderKafkaElectionTable } from "./presenter/election-table.ts";
import { shortExplanation } from "./presenter/render-short-explanation.ts";
import { renderSection } from "./presenter/tables-per-scenario-step.ts";
import { kafkaSchemas } from "./schemas/trace-event-schemas.ts";
import { messagesOf } from "./translations.ts";

export const kafkaController = defineProtocolModule(protocol, {
  schemas: kafkaSchemas,
  columns: csvColumns,
  section: renderSection,
  electionTable: renderKafkaElectionTable,
  labelMessage: (message) => labelZnodeMessage(message, controllerPath),

  explain,
  words: (language) => messagesOf(language).words,
  short: shortExplanation,
  summary: summarize,
  leaderTitle: (language) => messagesOf(language).office,
  decides: (language) => messagesOf(language).decides,
});
