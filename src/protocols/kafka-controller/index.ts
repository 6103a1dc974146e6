import { defineProtocolModule } from "../api/protocol-module.ts";
import { labelZnodeMessage } from "../znodes/presenter/message-labels.ts";
import { explain } from "./explain/explain.ts";
import { summarize } from "./explain/summary.ts";
import { kafkaSchemas } from "./formats/schemas.ts";
import { renderKafkaBoard } from "./presenter/board.ts";
import { csvColumns } from "./presenter/csv-columns.ts";
import { messagesOf } from "./presenter/messages.ts";
import { shortExplanation } from "./presenter/short-explanation.ts";
import { renderSection } from "./presenter/step-tables.ts";
import { controllerPath } from "./rules/model/znodes.ts";
import { kafkaController as protocol } from "./rules/protocol.ts";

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
