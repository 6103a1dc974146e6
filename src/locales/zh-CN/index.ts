/** All simplified Chinese messages that are not specific to one protocol. */

import type { SharedMessages } from "../en/index.ts";
import { zhCN as compare } from "./compare-command.ts";
import { zhCN as electionTable } from "./election-table.ts";
import { zhCN as problems } from "./errors.ts";
import { zhCN as explanation } from "./explanation-headings.ts";
import { zhCN as help, topics } from "./help.ts";
import { zhCN as page } from "./html-page.ts";
import { zhCN as logs } from "./log-warnings-and-election-list.ts";
import { zhCN as protocol, protocolElectionTable } from "./non-zookeeper-protocols.ts";
import { zhCN as tables } from "./vote-tables.ts";
import { zhCN as hints } from "./warnings-and-notes.ts";

export const texts: SharedMessages = {
  electionTable,
  compare,
  explanation,
  help,
  hints,
  logs,
  page,
  problems,
  protocol,
  protocolElectionTable,
  tables,
  topics,
};

export { texts as traditional } from "./index.ts" with { script: "traditional" };
