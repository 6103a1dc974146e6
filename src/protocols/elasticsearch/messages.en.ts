import { texts as electionTable } from "./election-table.en.ts";
import { texts as words } from "./explain-full.en.ts";
import { texts as short } from "./explain-short.en.ts";

export const texts = { electionTable, short, words };

export type ZenMessages = typeof texts;
