import { defaultLeaderTitle, defineProtocolModule } from "../presenter.ts";
import { labelZnodeMessage } from "../zookeeper-clients/presenter/sequence-diagram-labels.ts";
import { znodeRace as protocol } from "./algorithm/protocol-definition.ts";
import { leaderPath } from "./algorithm/state-and-option-types.ts";
import { explain, summarize } from "./explain/explain-election.ts";
import { csvColumns } from "./presenter/csv-columns.ts";
import { renderRaceElectionTable } from "./presenter/election-table.ts";
import { shortExplanation } from "./presenter/render-short-explanation.ts";
import { renderSection } from "./presenter/tables-per-scenario-step.ts";
import { raceSchemas } from "./schemas/trace-event-schemas.ts";
import { messagesOf } from "./translations.ts";

export const znodeRace = defineProtocolModule(protocol, {
  schemas: raceSchemas,
  columns: csvColumns,
  section: renderSection,
  electionTable: renderRaceElectionTable,
  labelMessage: (message) => labelZnodeMessage(message, leaderPath(1)),
  explain,
  words: (language) => messagesOf(language).words.facts,
  short: shortExplanation,
  summary: summarize,
  leaderTitle: defaultLeaderTitle,
  decides: (language) => messagesOf(language).words.decides,
});
