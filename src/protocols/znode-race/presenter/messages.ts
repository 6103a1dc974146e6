import { createMessageLookup } from "../../../locales/languages.ts";
import * as en from "./en/index.ts";
import * as zhCN from "./zh-CN/index.ts";

/** What the race for a znode says about itself. */
export const messagesOf = createMessageLookup({ en, "zh-CN": zhCN });
