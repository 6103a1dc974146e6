import { createLookupWithProgram } from "../../core/messages/languages.ts";
import * as en from "./messages.en.ts";
import * as zhCN from "./messages.zh-CN.ts";

/** Apart from all other messages, so that other commands need not load them. */
export const labMessagesOf = createLookupWithProgram({ en, "zh-CN": zhCN });
