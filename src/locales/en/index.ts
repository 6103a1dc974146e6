/** All English messages that are not specific to one protocol. */

import { en as compare } from "./compare-command.ts";
import { en as electionTable } from "./election-table.ts";
import { en as problems } from "./errors.ts";
import { en as explanation } from "./explanation-headings.ts";
import { type HelpMessages, en as help, topics } from "./help.ts";
import { en as page } from "./html-page.ts";
import { en as logs } from "./log-warnings-and-election-list.ts";
import { en as protocol, protocolElectionTable } from "./non-zookeeper-protocols.ts";
import { en as tables } from "./vote-tables.ts";
import { en as hints } from "./warnings-and-notes.ts";

export const texts = {
  electionTable,
  compare,
  explanation,
  help: help as HelpMessages,
  hints,
  logs,
  page,
  problems,
  protocol,
  protocolElectionTable,
  tables,
  topics,
};

/** The complete set of shared messages that every language must define. */
export type SharedMessages = typeof texts;
