import { texts as electionTable } from "./election-table.en.ts";

export const texts = { electionTable };

export type ZnodeMessages = typeof texts;
