/** Elasticsearch's messages in English. */
import { en as electionTable } from "./election-table.ts";
import { en as words } from "./explain-full.ts";
import { en as short } from "./explain-short.ts";

export const texts = { electionTable, short, words };

/** The Elasticsearch messages that every language must provide. */
export type ZenMessages = typeof texts;
