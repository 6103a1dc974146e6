import { createMessageLookup } from "../../locales/languages.ts";
import * as en from "./en/index.ts";
import * as zhCN from "./zh-CN/index.ts";

/** Returns the messages of `lab` in a language. They are kept separate, so that other commands do not load them. */
export const labMessagesOf = createMessageLookup({ en, "zh-CN": zhCN });
