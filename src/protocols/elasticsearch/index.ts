import { defineProtocolModule } from "../api/define-protocol-module.ts";
import { zen } from "./algorithm/protocol-definition.ts";
import { explain } from "./explain/explain.ts";
import { summarize } from "./explain/summary.ts";
import { schemas } from "./formats/trace-event-schemas.ts";
import { csvColumns } from "./presenter/csv-columns.ts";
import { renderZenBoard } from "./presenter/election-table/index.ts";
import { labelMessage } from "./presenter/message-labels.ts";
import { fullMessagesOf } from "./presenter/messages.ts";
import { shortExplanation } from "./presenter/short-explanation.ts";
import { renderSection } from "./presenter/tables-per-scenario-step.ts";

/** Zen discovery, Elasticsearch's master election: its algorithm, tables and explanation. */
export const elasticsearch = defineProtocolModule(zen, {
  schemas,
  columns: csvColumns,
  section: renderSection,
  board: renderZenBoard,
  labelMessage,
  explain,
  words: (language) => fullMessagesOf(language).facts,
  short: shortExplanation,
  summary: summarize,
  leaderTitle: () => "master",
  decides: (language) => fullMessagesOf(language).decides,
});
