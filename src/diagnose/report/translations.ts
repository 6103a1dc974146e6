import { createMessageLookup } from "../../locales/languages.ts";
import * as en from "./en/index.ts";
import * as zhCN from "./zh-CN/index.ts";

/**
 * Returns the messages of `diagnose` in a language. They are a separate catalogue, so other commands do not load them.
 */
export const diagnoseMessagesOf = createMessageLookup({ en, "zh-CN": zhCN });
