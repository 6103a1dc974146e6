import { createLookupWithProgram } from "../../core/messages/languages.ts";
import * as en from "./messages.en.ts";
import * as zhCN from "./messages.zh-CN.ts";

export const logMessagesOf = createLookupWithProgram({ en, "zh-CN": zhCN });
