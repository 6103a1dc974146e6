/** What Elasticsearch says about itself, in English. */
import { en as board } from "./board.ts";
import { en as words } from "./explain-full.ts";
import { en as short } from "./explain-short.ts";

export const texts = { board, short, words };

/** What a language must provide. */
export type ZenMessages = typeof texts;
