/** What the race for a znode says about itself, in English. */

import { en as words } from "./explain-full.ts";
import { en as short } from "./explain-short.ts";

export const texts = { short, words };

/** What a language must provide. */
export type RaceMessages = typeof texts;
