import { createMessageLookup } from "../core/messages/languages.ts";
import * as tableEn from "./election-table.en.ts";
import * as tableZh from "./election-table.zh-CN.ts";
import * as en from "./messages.en.ts";
import * as zhCN from "./messages.zh-CN.ts";

export const protocolMessagesOf = createMessageLookup({ en, "zh-CN": zhCN });
export const protocolElectionTableMessagesOf = createMessageLookup({ en: tableEn, "zh-CN": tableZh });
