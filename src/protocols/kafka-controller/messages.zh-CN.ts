import { decides, office, tableWords, words } from "./explain-full.zh-CN.ts";
import { texts as short } from "./explain-short.zh-CN.ts";
import type { KafkaMessages } from "./messages.en.ts";

export const texts: KafkaMessages = { decides, office, short, tableWords, words };
