import { createMessageLookup } from "../../locales/languages.ts";
import * as en from "./en/index.ts";
import * as zhCN from "./zh-CN/index.ts";

/**
 * Returns the translated messages for the `zk-elect lab` command. They are stored apart from all other messages, so
 * that other commands need not load them.
 */
export const labMessagesOf = createMessageLookup({ en, "zh-CN": zhCN });
