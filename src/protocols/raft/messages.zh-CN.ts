import { texts as electionTable } from "./election-table.zh-CN.ts";
import { decides, tables, words } from "./explain-full.zh-CN.ts";
import { texts as short } from "./explain-short.zh-CN.ts";
import type { RaftMessages } from "./messages.en.ts";

export const texts: RaftMessages = { electionTable, decides, short, tables, words };
