/** What the race for a znode says about itself, in simplified Chinese. */
import type { RaceTexts } from "../en/index.ts";
import { zhCN as words } from "./explain-full.ts";
import { zhCN as short } from "./explain-short.ts";

export const texts: RaceTexts = { short, words };

export { texts as traditional } from "./index.ts" with { script: "traditional" };
