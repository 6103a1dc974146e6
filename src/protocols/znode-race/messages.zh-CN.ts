import { texts as words } from "./explain-full.zh-CN.ts";
import { texts as short } from "./explain-short.zh-CN.ts";
import type { RaceMessages } from "./messages.en.ts";

export const texts: RaceMessages = { short, words };
