import { titleOfLeader } from "../api/presenter.ts";
import { loaded } from "../api/protocol-module.ts";
import { explain, summary } from "./explain/explain.ts";
import { curatorSchemas } from "./formats/schemas.ts";
import { board } from "./presenter/board.ts";
import { columns } from "./presenter/columns.ts";
import { textsOf } from "./presenter/messages.ts";
import { short } from "./presenter/short-explanation.ts";
import { section } from "./presenter/tables.ts";
import { curator as protocol } from "./rules/curator.ts";

export const curator = loaded(protocol, {
  schemas: curatorSchemas,
  columns,
  section,
  board,
  explain,
  words: (language) => textsOf(language).words.facts,
  short,
  summary,
  leaderTitle: titleOfLeader,
  decides: (language) => textsOf(language).words.decides,
});
