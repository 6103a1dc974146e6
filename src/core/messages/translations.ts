import * as errorsEn from "../errors/messages.en.ts";
import * as errorsZh from "../errors/messages.zh-CN.ts";
import * as tableEn from "./election-table.en.ts";
import * as tableZh from "./election-table.zh-CN.ts";
import * as headingsEn from "./headings.en.ts";
import * as headingsZh from "./headings.zh-CN.ts";
import { createLookupWithProgram, createMessageLookup, type Language } from "./languages.ts";
import * as groupsEn from "./scenario-groups.en.ts";
import * as groupsZh from "./scenario-groups.zh-CN.ts";
import type { TableCatalog } from "./vote-tables.en.ts";
import * as votesEn from "./vote-tables.en.ts";
import * as votesZh from "./vote-tables.zh-CN.ts";

// The annotations let the build drop these messages from the simulator in a page, which never looks them up.
export const electionTableMessagesOf = /* @__PURE__ */ createMessageLookup({ en: tableEn, "zh-CN": tableZh });
export const errorMessagesOf = /* @__PURE__ */ createLookupWithProgram({ en: errorsEn, "zh-CN": errorsZh });
export const explanationMessagesOf = /* @__PURE__ */ createMessageLookup({ en: headingsEn, "zh-CN": headingsZh });
export const scenarioGroupMessagesOf = /* @__PURE__ */ createMessageLookup({ en: groupsEn, "zh-CN": groupsZh });
const tableCatalogOf = /* @__PURE__ */ createMessageLookup({ en: votesEn, "zh-CN": votesZh });

export interface TableMessages extends TableCatalog {
  readonly language: Language;
}

export function tableMessagesOf(language: Language): TableMessages {
  return { ...tableCatalogOf(language), language };
}
