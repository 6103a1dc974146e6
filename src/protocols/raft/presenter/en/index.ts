/** Raft's messages in English. */
import { en as electionTable } from "./election-table.ts";
import { decides, tables, words } from "./explain-full.ts";
import { en as short } from "./explain-short.ts";

export const texts = { electionTable, decides, short, tables, words };

/** The Raft messages that every language must provide. */
export type RaftMessages = typeof texts;
