import { defineProtocolModule } from "../api/define-protocol-module.ts";
import { defaultLeaderTitle, type Presenter } from "../api/presenter-interface.ts";
import { protocol } from "./algorithm/protocol-definition.ts";
import type { TimedRaftEvent } from "./explain/analyze-run.ts";
import { explain } from "./explain/explain.ts";
import type { RaftFact } from "./explain/explanation-types.ts";
import { summarize } from "./explain/summary.ts";
import { schemas } from "./formats/trace-event-schemas.ts";
import { csvColumns } from "./presenter/csv-columns.ts";
import { renderRaftBoard } from "./presenter/election-table/index.ts";
import { labelMessage } from "./presenter/message-labels.ts";
import { messagesOf } from "./presenter/messages.ts";
import { shortExplanation } from "./presenter/short-explanation.ts";
import { renderSection } from "./presenter/tables-per-scenario-step.ts";

export const presenter: Presenter<TimedRaftEvent, RaftFact> = {
  schemas,
  columns: csvColumns,
  section: renderSection,
  board: renderRaftBoard,
  labelMessage,
  explain,
  words: (language) => messagesOf(language).words,
  short: shortExplanation,
  summary: summarize,
  leaderTitle: defaultLeaderTitle,
  decides: (language) => messagesOf(language).decides,
};

/** The Raft protocol: its algorithm, and the code that prints and explains its traces. */
export const raft = defineProtocolModule(protocol, presenter);
