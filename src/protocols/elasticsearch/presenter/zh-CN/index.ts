/** Elasticsearch's messages in simplified Chinese. */
import type { ZenMessages } from "../en/index.ts";
import { zhCN as electionTable } from "./election-table.ts";
import { zhCN as words } from "./explain-full.ts";
import { zhCN as short } from "./explain-short.ts";

export const texts: ZenMessages = { electionTable, short, words };

export { texts as traditional } from "./index.ts" with { script: "traditional" };
