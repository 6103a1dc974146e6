import { loaded } from "../api/protocol-module.ts";
import { explain } from "./explain/explain.ts";
import { summary } from "./explain/summary.ts";
import { schemas } from "./formats/schemas.ts";
import { board } from "./presenter/board/index.ts";
import { columns } from "./presenter/columns.ts";
import { wordsOf } from "./presenter/messages.ts";
import { short } from "./presenter/short-explanation.ts";
import { section } from "./presenter/tables.ts";
import { zen } from "./rules/protocol.ts";

/** Elasticsearch's Zen discovery, and what it says about itself. */
export const elasticsearch = loaded(zen, {
  schemas,
  columns,
  section,
  board,
  explain,
  words: (language) => wordsOf(language).facts,
  short,
  summary,
  leaderTitle: () => "master",
  decides: (language) => wordsOf(language).decides,
});
