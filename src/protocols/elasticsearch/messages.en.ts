/** Elasticsearch's messages in English. */
import { texts as electionTable } from "./election-table.en.ts";
import { texts as words } from "./explain-full.en.ts";
import { texts as short } from "./explain-short.en.ts";

export const texts = { electionTable, short, words };

/** The Elasticsearch messages that every language must provide. */
export type ZenMessages = typeof texts;
