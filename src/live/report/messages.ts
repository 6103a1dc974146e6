import { createMessageLookup } from "../../locales/languages.ts";
import * as en from "./en/index.ts";
import * as zhCN from "./zh-CN/index.ts";

/** Returns the messages of `status` in a language. */
export const statusMessagesOf = createMessageLookup({ en, "zh-CN": zhCN });
