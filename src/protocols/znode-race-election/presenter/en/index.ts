/** The znode-race messages in English. */

import { en as words } from "./explain-full.ts";
import { en as short } from "./explain-short.ts";

export const texts = { short, words };

/** The znode-race messages that every language must provide. */
export type RaceMessages = typeof texts;
