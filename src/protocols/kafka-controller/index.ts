import { loaded } from "../api/protocol-module.ts";
import { explain } from "./explain/explain.ts";
import { summary } from "./explain/summary.ts";
import { kafkaSchemas } from "./formats/schemas.ts";
import { board } from "./presenter/board.ts";
import { columns } from "./presenter/columns.ts";
import { textsOf } from "./presenter/messages.ts";
import { short } from "./presenter/short-explanation.ts";
import { section } from "./presenter/tables.ts";
import { kafkaController as protocol } from "./rules/protocol.ts";

export const kafkaController = loaded(protocol, {
  schemas: kafkaSchemas,
  columns,
  section,
  board,

  explain,
  words: (language) => textsOf(language).words,
  short,
  summary,
  leaderTitle: (language) => textsOf(language).office,
  decides: (language) => textsOf(language).decides,
});
