import { spoken } from "../../../locales/languages.ts";
import * as en from "./en/index.ts";
import * as zhCN from "./zh-CN/index.ts";

/** What what protocols that ask ZooKeeper have in common says about itself. */
export const znodeTextsOf = spoken({ en, "zh-CN": zhCN });
