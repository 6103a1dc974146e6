import { createMessageLookup } from "../../messages/languages.ts";
import * as en from "./messages.en.ts";
import * as zhCN from "./messages.zh-CN.ts";

/**
 * Returns the messages of `diagnose` in a language. They are a separate catalogue, so other commands do not load them.
 */
export const diagnoseMessagesOf = createMessageLookup({ en, "zh-CN": zhCN });
