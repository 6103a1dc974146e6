import { defineProtocolModule } from "../api/protocol-module.ts";
import { explain } from "./explain/explain.ts";
import { summarize } from "./explain/summary.ts";
import { schemas } from "./formats/schemas.ts";
import { renderZenBoard } from "./presenter/board/index.ts";
import { csvColumns } from "./presenter/csv-columns.ts";
import { labelMessage } from "./presenter/message-labels.ts";
import { fullMessagesOf } from "./presenter/messages.ts";
import { shortExplanation } from "./presenter/short-explanation.ts";
import { renderSection } from "./presenter/step-tables.ts";
import { zen } from "./rules/protocol.ts";

/** The rules and presenter of Elasticsearch's Zen discovery. */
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
