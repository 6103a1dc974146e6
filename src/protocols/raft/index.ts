import { type Presenter, titleOfLeader } from "../api/presenter.ts";
import { loaded } from "../api/protocol-module.ts";
import type { TimedRaftEvent } from "./explain/analyze-run.ts";
import { explain } from "./explain/explain.ts";
import type { RaftFact } from "./explain/facts.ts";
import { summary } from "./explain/summary.ts";
import { schemas } from "./formats/schemas.ts";
import { board } from "./presenter/board/index.ts";
import { columns } from "./presenter/columns.ts";
import { textsOf } from "./presenter/messages.ts";
import { short } from "./presenter/short-explanation.ts";
import { section } from "./presenter/tables.ts";
import { protocol } from "./rules/protocol.ts";

export const presenter: Presenter<TimedRaftEvent, RaftFact> = {
  schemas,
  columns,
  section,
  board,
  explain,
  words: (language) => textsOf(language).words,
  short,
  summary,
  leaderTitle: titleOfLeader,
  decides: (language) => textsOf(language).decides,
};

/** Raft, and what it says about itself. */
export const raft = loaded(protocol, presenter);
