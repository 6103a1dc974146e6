import { defaultLeaderTitle, defineProtocolModule, type Presenter } from "../presenter.ts";
import { protocol } from "./algorithm/protocol-definition.ts";
import { explain } from "./explain/explain-election.ts";
import type { RaftFact } from "./explain/explanation-types.ts";
import type { TimedRaftEvent } from "./explain/reconstruct-run-from-trace.ts";
import { summarize } from "./explain/summary-for-comparison.ts";
import { csvColumns } from "./presenter/csv-columns.ts";
import { renderRaftElectionTable } from "./presenter/election-table/index.ts";
import { shortExplanation } from "./presenter/render-short-explanation.ts";
import { labelMessage } from "./presenter/sequence-diagram-labels.ts";
import { renderSection } from "./presenter/tables-per-scenario-step.ts";
import { schemas } from "./schemas/trace-event-schemas.ts";
import { messagesOf } from "./translations.ts";

export const presenter: Presenter<TimedRaftEvent, RaftFact> = {
  schemas,
  columns: csvColumns,
  section: renderSection,
  electionTable: renderRaftElectionTable,
  labelMessage,
  explain,
  words: (language) => messagesOf(language).words,
  short: shortExplanation,
  summary: summarize,
  leaderTitle: defaultLeaderTitle,
  decides: (language) => messagesOf(language).decides,
};

export const raft = defineProtocolModule(protocol, presenter);
