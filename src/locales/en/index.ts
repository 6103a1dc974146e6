/** All English messages that are not specific to one protocol. */

import { en as board } from "./board.ts";
import { en as compare } from "./compare.ts";
import { en as problems } from "./errors.ts";
import { en as explanation } from "./explanation.ts";
import { type HelpMessages, en as help, topics } from "./help.ts";
import { en as logs } from "./logs.ts";
import { en as hints } from "./notices.ts";
import { en as protocol, protocolBoard } from "./other-protocols.ts";
import { en as page } from "./page.ts";
import { en as tables } from "./tables.ts";

export const texts = {
  board,
  compare,
  explanation,
  help: help as HelpMessages,
  hints,
  logs,
  page,
  problems,
  protocol,
  protocolBoard,
  tables,
  topics,
};

/** The complete set of shared messages that every language must define. */
export type SharedMessages = typeof texts;
