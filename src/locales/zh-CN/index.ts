/** All simplified Chinese messages that are not specific to one protocol. */

import type { SharedMessages } from "../en/index.ts";
import { zhCN as compare } from "./compare-command.ts";
import { zhCN as board } from "./election-table.ts";
import { zhCN as problems } from "./errors.ts";
import { zhCN as explanation } from "./explanation.ts";
import { zhCN as help, topics } from "./help.ts";
import { zhCN as page } from "./html-page.ts";
import { zhCN as logs } from "./log-reading.ts";
import { zhCN as protocol, protocolBoard } from "./non-zookeeper-protocols.ts";
import { zhCN as tables } from "./vote-tables.ts";
import { zhCN as hints } from "./warnings-and-notes.ts";

export const texts: SharedMessages = {
  board,
  compare,
  explanation,
  help,
  hints,
  logs,
  page,
  problems,
  protocol,
  protocolBoard,
  tables,
  topics,
};

export { texts as traditional } from "./index.ts" with { script: "traditional" };
