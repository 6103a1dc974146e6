import { defineProtocolModule } from "../api/define-protocol-module.ts";
import { defaultLeaderTitle } from "../api/presenter-interface.ts";
import { labelZnodeMessage } from "../zookeeper-based/presenter/message-labels.ts";
import { curator as protocol } from "./algorithm/curator.ts";
import { explain, summarize } from "./explain/explain.ts";
import { curatorSchemas } from "./formats/trace-event-schemas.ts";
import { csvColumns } from "./presenter/csv-columns.ts";
import { renderCuratorBoard } from "./presenter/election-table.ts";
import { messagesOf } from "./presenter/messages.ts";
import { shortExplanation } from "./presenter/short-explanation.ts";
import { renderSection } from "./presenter/tables-per-scenario-step.ts";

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
