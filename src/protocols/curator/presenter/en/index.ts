/** Curator's messages in English. */

import { en as words } from "./explain-full.ts";
import { en as short } from "./explain-short.ts";

export const texts = { short, words };

/** The Curator messages that every language must provide. */
export type CuratorMessages = typeof texts;
