import { defineProtocolModule } from "../presenter.ts";
import { zen } from "./algorithm/protocol-definition.ts";
import { explain } from "./explain/explain-election.ts";
import { summarize } from "./explain/summary-for-comparison.ts";
import { csvColumns } from "./presenter/csv-columns.ts";
import { renderZenElectionTable } from "./presenter/election-table/index.ts";
import { shortExplanation } from "./presenter/render-short-explanation.ts";
import { labelMessage } from "./presenter/sequence-diagram-labels.ts";
import { renderSection } from "./presenter/tables-per-scenario-step.ts";
import { schemas } from "./schemas/trace-event-schemas.ts";
import { fullMessagesOf } from "./translations.ts";

export const elasticsearch = defineProtocolModule(zen, {
  schemas,
  columns: csvColumns,
  section: renderSection,
  electionTable: renderZenElectionTable,
  labelMessage,
  explain,
  words: (language) => fullMessagesOf(language).facts,
  short: shortExplanation,
  summary: summarize,
  leaderTitle: () => "master",
  decides: (language) => fullMessagesOf(language).decides,
});
