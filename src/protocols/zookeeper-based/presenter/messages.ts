import { createMessageLookup } from "../../../locales/languages.ts";
import * as en from "./en/index.ts";
import * as zhCN from "./zh-CN/index.ts";

/** Returns the messages shared by the protocols that use the ZooKeeper service. */
export const znodeMessagesOf = createMessageLookup({ en, "zh-CN": zhCN });
