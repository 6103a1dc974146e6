import { texts as electionTable } from "./election-table.zh-CN.ts";
import { texts as words } from "./explain-full.zh-CN.ts";
import { texts as short } from "./explain-short.zh-CN.ts";
import type { ZenMessages } from "./messages.en.ts";

export const texts: ZenMessages = { electionTable, short, words };
