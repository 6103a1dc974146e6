import { defaultLeaderTitle } from "../api/presenter.ts";
import { defineProtocolModule } from "../api/protocol-module.ts";
import { labelZnodeMessage } from "../znodes/presenter/message-labels.ts";
import { explain, summarize } from "./explain/explain.ts";
import { raceSchemas } from "./formats/schemas.ts";
import { renderRaceBoard } from "./presenter/board.ts";
import { csvColumns } from "./presenter/csv-columns.ts";
import { messagesOf } from "./presenter/messages.ts";
import { shortExplanation } from "./presenter/short-explanation.ts";
import { renderSection } from "./presenter/step-tables.ts";
import { leaderPath } from "./rules/types.ts";
import { znodeRace as protocol } from "./rules/znode-race.ts";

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
