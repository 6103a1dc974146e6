import { defineProtocolModule } from "../api/define-protocol.ts";
import { defaultLeaderTitle } from "../api/protocol-output-interface.ts";
import { labelZnodeMessage } from "../zookeeper-clients/presenter/sequence-diagram-labels.ts";
import { curator as protocol } from "./algorithm/protocol-definition.ts";
import { explain, summarize } from "./explain/explain-election.ts";
import { csvColumns } from "./presenter/csv-columns.ts";
import { renderCuratorElectionTable } from "./presenter/election-table.ts";
import { shortExplanation } from "./presenter/render-short-explanation.ts";
import { renderSection } from "./presenter/tables-per-scenario-step.ts";
import { messagesOf } from "./presenter/translations.ts";
import { curatorSchemas } from "./schemas/trace-event-schemas.ts";

export const curator = defineProtocolModule(protocol, {
  schemas: curatorSchemas,
  columns: csvColumns,
  section: renderSection,
  electionTable: renderCuratorElectionTable,
  labelMessage: labelZnodeMessage,
  explain,
  words: (language) => messagesOf(language).words.facts,
  short: shortExplanation,
  summary: summarize,
  leaderTitle: defaultLeaderTitle,
  decides: (language) => messagesOf(language).words.decides,
});
