import { decides, office, tableWords, words } from "./explain-full.en.ts";
import { texts as short } from "./explain-short.en.ts";

export const texts = { decides, office, short, tableWords, words };

export type KafkaMessages = typeof texts;
