import { defineProtocolModule } from "../api/define-protocol-module.ts";
import { defaultLeaderTitle } from "../api/presenter-interface.ts";
import { labelZnodeMessage } from "../zookeeper-based/presenter/message-labels.ts";
import { leaderPath } from "./algorithm/types.ts";
import { znodeRace as protocol } from "./algorithm/znode-race.ts";
import { explain, summarize } from "./explain/explain.ts";
import { raceSchemas } from "./formats/trace-event-schemas.ts";
import { csvColumns } from "./presenter/csv-columns.ts";
import { renderRaceBoard } from "./presenter/election-table.ts";
import { messagesOf } from "./presenter/messages.ts";
import { shortExplanation } from "./presenter/short-explanation.ts";
import { renderSection } from "./presenter/tables-per-scenario-step.ts";

export const znodeRace = defineProtocolModule(protocol, {
  schemas: raceSchemas,
  columns: csvColumns,
  section: renderSection,
  board: renderRaceBoard,
  labelMessage: (message) => labelZnodeMessage(message, leaderPath(1)),
  explain,
  words: (language) => messagesOf(language).words.facts,
  short: shortExplanation,
  summary: summarize,
  leaderTitle: defaultLeaderTitle,
  decides: (language) => messagesOf(language).words.decides,
});
