/** Curator's messages in simplified Chinese. */
import type { CuratorMessages } from "../en/index.ts";
import { zhCN as words } from "./explain-full.ts";
import { zhCN as short } from "./explain-short.ts";

export const texts: CuratorMessages = { short, words };

export { texts as traditional } from "./index.ts" with { script: "traditional" };
