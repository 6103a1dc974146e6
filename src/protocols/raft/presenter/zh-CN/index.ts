/** Raft's messages in simplified Chinese. */
import type { RaftMessages } from "../en/index.ts";
import { zhCN as electionTable } from "./election-table.ts";
import { decides, tables, words } from "./explain-full.ts";
import { zhCN as short } from "./explain-short.ts";

export const texts: RaftMessages = { electionTable, decides, short, tables, words };

export { texts as traditional } from "./index.ts" with { script: "traditional" };
