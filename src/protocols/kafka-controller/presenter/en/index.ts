/** What Kafka says about itself, in English. */

import { decides, office, tableWords, words } from "./explain-full.ts";
import { en as short } from "./explain-short.ts";

export const texts = { decides, office, short, tableWords, words };

/** What a language must provide. */
export type KafkaMessages = typeof texts;
