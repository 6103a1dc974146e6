import * as compareEn from "./compare.en.ts";
import * as compareZh from "./compare.zh-CN.ts";
import * as tableEn from "./election-table.en.ts";
import * as tableZh from "./election-table.zh-CN.ts";
import * as errorsEn from "./errors.en.ts";
import * as errorsZh from "./errors.zh-CN.ts";
import * as headingsEn from "./headings.en.ts";
import * as headingsZh from "./headings.zh-CN.ts";
import * as helpEn from "./help.en.ts";
import * as helpZh from "./help.zh-CN.ts";
import * as topicsEn from "./help-topics.en.ts";
import * as topicsZh from "./help-topics.zh-CN.ts";
import { createMessageLookup, type Language } from "./languages.ts";
import * as logsEn from "./logs.en.ts";
import * as logsZh from "./logs.zh-CN.ts";
import * as notesEn from "./notes.en.ts";
import * as notesZh from "./notes.zh-CN.ts";
import * as pageEn from "./page.en.ts";
import * as pageZh from "./page.zh-CN.ts";
import * as protocolTableEn from "./protocol-table.en.ts";
import * as protocolTableZh from "./protocol-table.zh-CN.ts";
import * as protocolsEn from "./protocols.en.ts";
import * as protocolsZh from "./protocols.zh-CN.ts";
import type { TableCatalog } from "./vote-tables.en.ts";
import * as votesEn from "./vote-tables.en.ts";
import * as votesZh from "./vote-tables.zh-CN.ts";

export const compareMessagesOf = createMessageLookup({ en: compareEn, "zh-CN": compareZh });
export const electionTableMessagesOf = createMessageLookup({ en: tableEn, "zh-CN": tableZh });
export const errorMessagesOf = createMessageLookup({ en: errorsEn, "zh-CN": errorsZh });
export const explanationMessagesOf = createMessageLookup({ en: headingsEn, "zh-CN": headingsZh });
export const helpMessagesOf = createMessageLookup({ en: helpEn, "zh-CN": helpZh });
export const helpTopicsOf = createMessageLookup({ en: topicsEn, "zh-CN": topicsZh });
export const logMessagesOf = createMessageLookup({ en: logsEn, "zh-CN": logsZh });
export const noticeMessagesOf = createMessageLookup({ en: notesEn, "zh-CN": notesZh });
export const pageMessagesOf = createMessageLookup({ en: pageEn, "zh-CN": pageZh });
export const protocolMessagesOf = createMessageLookup({ en: protocolsEn, "zh-CN": protocolsZh });
export const protocolElectionTableMessagesOf = createMessageLookup({ en: protocolTableEn, "zh-CN": protocolTableZh });
const tableCatalogOf = createMessageLookup({ en: votesEn, "zh-CN": votesZh });

export interface TableMessages extends TableCatalog {
  readonly language: Language;
}

export function tableMessagesOf(language: Language): TableMessages {
  return { ...tableCatalogOf(language), language };
}
