import { createMessageLookup } from "../../../locales/languages.ts";
import * as en from "./en/index.ts";
import * as zhCN from "./zh-CN/index.ts";

export const messagesOf = createMessageLookup({ en, "zh-CN": zhCN });
