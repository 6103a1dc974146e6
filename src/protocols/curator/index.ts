import { defaultLeaderTitle } from "../api/presenter.ts";
import { defineProtocolModule } from "../api/protocol-module.ts";
import { labelZnodeMessage } from "../znodes/presenter/message-labels.ts";
import { explain, summarize } from "./explain/explain.ts";
import { curatorSchemas } from "./formats/schemas.ts";
import { renderCuratorBoard } from "./presenter/board.ts";
import { csvColumns } from "./presenter/csv-columns.ts";
import { messagesOf } from "./presenter/messages.ts";
import { shortExplanation } from "./presenter/short-explanation.ts";
import { renderSection } from "./presenter/step-tables.ts";
import { curator as protocol } from "./rules/curator.ts";

export const curator = defineProtocolModule(protocol, {
  schemas: curatorSchemas,
  columns: csvColumns,
  section: renderSection,
  board: renderCuratorBoard,
  labelMessage: labelZnodeMessage,
  explain,
  words: (language) => messagesOf(language).words.facts,
  short: shortExplanation,
  summary: summarize,
  leaderTitle: defaultLeaderTitle,
  decides: (language) => messagesOf(language).words.decides,
});
