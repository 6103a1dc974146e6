import { omitTypeAndVersion } from "../../errors/quote.ts";
import type { Language } from "../../locales/languages.ts";
import type { Block } from "../../render/blocks.ts";
import { renderBlocks } from "../../render/render-blocks.ts";
import type { Style } from "../../render/style.ts";
import { mythMessagesOf, rulesMessagesOf, sourceTourMessagesOf } from "../../zookeeper/locales/messages.ts";
import { lookUpPage } from "../../zookeeper/teaching/faq/lookup.ts";
import type { Counted } from "../../zookeeper/teaching/faq/pages.ts";
import { listMyths, type MythEntry, renderMyths } from "../../zookeeper/teaching/glossary/myths.ts";
import { buildRulesData, renderRulesPage, renderTermRules } from "../../zookeeper/teaching/glossary/rules-page.ts";
import { buildSourceTourData, renderSourceTour } from "../../zookeeper/teaching/glossary/source-tour.ts";
import type { Entry } from "../../zookeeper/teaching/glossary/terms.ts";

/** What is to be printed: the page of rules, one term, all misunderstandings, or the way through the source. */
export type RulesSubject = { readonly term: string } | "page" | "myths" | "source";

type RulesData = ReturnType<typeof buildRulesData>;

/** Rules as `--json` has them: the page; what belongs to a term, with `terms` and `myths`; `--myths`; or `--source`. */
export interface RulesDocument extends Partial<RulesData> {
  readonly type: "rules";
  readonly version: 1;
  readonly language: Language;
  /** What the term means. */
  readonly terms?: readonly Entry[];
  /** What is often said and wrong. */
  readonly myths?: readonly (Omit<MythEntry, "id" | "group"> & {
    readonly id: string;
    readonly group?: MythEntry["group"];
  })[];
  /** What follows from the numbers of servers in a question: how many are needed, and how many may fail. */
  readonly counted?: readonly Counted[];
  /** Nothing here answers the question; the rest is what comes nearest. */
  readonly nearest?: true;
  /** The way through ZooKeeper's source, method by method. */
  readonly source?: ReturnType<typeof buildSourceTourData>;
}

interface Told {
  readonly blocks: readonly Block[];
  readonly data: Omit<RulesDocument, "type" | "version" | "language">;
}

/**
 * The rules of ZooKeeper's election, and what belongs to them.
 *
 * @throws InputError for a term that is not known
 */
export function formatRules(
  subject: RulesSubject,
  format: "text" | "markdown" | "json" | "document",
  language: Language,
  style: () => Style,
): string {
  const { blocks, data } = told(subject, language);
  if (format === "json" || format === "document") {
    const document: RulesDocument = { type: "rules", version: 1, language, ...data };
    return `${JSON.stringify(format === "json" ? omitTypeAndVersion(document) : document, undefined, 2)}\n`;
  }
  return renderBlocks(blocks, format, style());
}

function told(subject: RulesSubject, language: Language): Told {
  const rules = rulesMessagesOf(language);
  if (subject === "page") return { blocks: renderRulesPage(rules), data: buildRulesData(rules) };
  if (subject === "source") {
    const texts = sourceTourMessagesOf(language);
    return { blocks: renderSourceTour(texts), data: { source: buildSourceTourData(texts) } };
  }
  return subject === "myths" ? allMyths(language) : lookUpPage(subject.term, language);
}

/** Those of the page of rules first. */
function allMyths(language: Language): Told {
  const [rules, texts] = [rulesMessagesOf(language), mythMessagesOf(language)];
  const common = buildRulesData(rules).misunderstandings;
  const entries = listMyths(texts);
  const groups = [...new Set(entries.map(({ group }) => group))];
  return {
    blocks: [
      { kind: "title", text: texts.title, note: texts.note },
      ...renderTermRules(rules, { rules: [], questions: [], epochs: [], misunderstandings: common }).slice(1),
      ...groups.flatMap((group): Block[] => [
        { kind: "heading", text: texts.groups[group] },
        ...renderMyths(
          entries.filter((entry) => entry.group === group),
          rules.quoted,
        ),
      ]),
    ],
    data: { myths: [...common.map(({ scenario, ...myth }) => myth), ...entries] },
  };
}
