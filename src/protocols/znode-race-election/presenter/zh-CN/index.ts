/** The znode-race messages in simplified Chinese. */
import type { RaceMessages } from "../en/index.ts";
import { zhCN as words } from "./explain-full.ts";
import { zhCN as short } from "./explain-short.ts";

export const texts: RaceMessages = { short, words };

export { texts as traditional } from "./index.ts" with { script: "traditional" };
