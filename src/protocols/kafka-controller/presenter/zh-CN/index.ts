/** Kafka's messages in simplified Chinese. */
import type { KafkaMessages } from "../en/index.ts";
import { decides, office, tableWords, words } from "./explain-full.ts";
import { zhCN as short } from "./explain-short.ts";

export const texts: KafkaMessages = { decides, office, short, tableWords, words };

export { texts as traditional } from "./index.ts" with { script: "traditional" };
