import { spoken } from "../../../locales/languages.ts";
import * as en from "./en/index.ts";
import * as zhCN from "./zh-CN/index.ts";

/** What the race for a znode says about itself. */
export const textsOf = spoken({ en, "zh-CN": zhCN });
