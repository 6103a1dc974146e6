import { texts as words } from "./explain-full.en.ts";
import { texts as short } from "./explain-short.en.ts";

export const texts = { short, words };

export type RaceMessages = typeof texts;
