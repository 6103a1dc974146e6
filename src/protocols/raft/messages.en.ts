import { texts as electionTable } from "./election-table.en.ts";
import { decides, tables, words } from "./explain-full.en.ts";
import { texts as short } from "./explain-short.en.ts";

export const texts = { electionTable, decides, short, tables, words };

export type RaftMessages = typeof texts;
