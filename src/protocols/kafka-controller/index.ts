import { defineProtocolModule } from "../api/define-protocol-module.ts";
import { labelZnodeMessage } from "../zookeeper-based/presenter/message-labels.ts";
import { controllerPath } from "./algorithm/model/znodes.ts";
import { kafkaController as protocol } from "./algorithm/protocol-definition.ts";
import { explain } from "./explain/explain.ts";
import { summarize } from "./explain/summary.ts";
import { kafkaSchemas } from "./formats/trace-event-schemas.ts";
import { csvColumns } from "./presenter/csv-columns.ts";
import { renderKafkaBoard } from "./presenter/election-table.ts";
import { messagesOf } from "./presenter/messages.ts";
import { shortExplanation } from "./presenter/short-explanation.ts";
import { renderSection } from "./presenter/tables-per-scenario-step.ts";

export const kafkaController = defineProtocolModule(protocol, {
  schemas: kafkaSchemas,
  columns: csvColumns,
  section: renderSection,
  board: renderKafkaBoard,
  labelMessage: (message) => labelZnodeMessage(message, controllerPath),

  explain,
  words: (language) => messagesOf(language).words,
  short: shortExplanation,
  summary: summarize,
  leaderTitle: (language) => messagesOf(language).office,
  decides: (language) => messagesOf(language).decides,
});
