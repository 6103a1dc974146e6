import { createMessageLookup } from "../../../locales/languages.ts";
import * as en from "./en/index.ts";
import * as zhCN from "./zh-CN/index.ts";

/** What what protocols that ask ZooKeeper have in common says about itself. */
export const znodeMessagesOf = createMessageLookup({ en, "zh-CN": zhCN });
