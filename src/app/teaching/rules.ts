import { untyped } from "../../errors/quote.ts";
import type { Language } from "../../locales/languages.ts";
import type { Block } from "../../render/blocks.ts";
import { blocksToMarkdown } from "../../render/markdown.ts";
import type { Style } from "../../render/style.ts";
import { blocksToText } from "../../render/text.ts";
import { mythsTextsOf, rulesTextsOf, sourceTextsOf } from "../../zookeeper/locales/messages.ts";
import { pageAbout } from "../../zookeeper/teaching/faq/lookup.ts";
import type { Counted } from "../../zookeeper/teaching/faq/pages.ts";
import { type MythEntry, mythBlocks, mythEntries } from "../../zookeeper/teaching/glossary/myths.ts";
import { rulesBlocks, rulesData, termBlocks } from "../../zookeeper/teaching/glossary/rules-page.ts";
import { walkBlocks, walkData } from "../../zookeeper/teaching/glossary/source-tour.ts";
import type { Entry } from "../../zookeeper/teaching/glossary/terms.ts";

/** What is to be printed: the page of rules, one term, all misunderstandings, or the way through the source. */
export type RulesSubject = { readonly term: string } | "page" | "myths" | "source";

type RulesData = ReturnType<typeof rulesData>;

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
  readonly source?: ReturnType<typeof walkData>;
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
export function rulesText(
  subject: RulesSubject,
  format: "text" | "markdown" | "json" | "document",
  language: Language,
  style: () => Style,
): string {
  const { blocks, data } = told(subject, language);
  if (format === "json" || format === "document") {
    const document: RulesDocument = { type: "rules", version: 1, language, ...data };
    return `${JSON.stringify(format === "json" ? untyped(document) : document, undefined, 2)}\n`;
  }
  return format === "markdown" ? blocksToMarkdown(blocks) : blocksToText(blocks, style());
}

function told(subject: RulesSubject, language: Language): Told {
  const rules = rulesTextsOf(language);
  if (subject === "page") return { blocks: rulesBlocks(rules), data: rulesData(rules) };
  if (subject === "source") {
    const texts = sourceTextsOf(language);
    return { blocks: walkBlocks(texts), data: { source: walkData(texts) } };
  }
  return subject === "myths" ? allMyths(language) : pageAbout(subject.term, language);
}

/** Those of the page of rules first. */
function allMyths(language: Language): Told {
  const [rules, texts] = [rulesTextsOf(language), mythsTextsOf(language)];
  const common = rulesData(rules).misunderstandings;
  const entries = mythEntries(texts);
  const groups = [...new Set(entries.map(({ group }) => group))];
  return {
    blocks: [
      { kind: "title", text: texts.title, note: texts.note },
      ...termBlocks(rules, { rules: [], questions: [], epochs: [], misunderstandings: common }).slice(1),
      ...groups.flatMap((group): Block[] => [
        { kind: "heading", text: texts.groups[group] },
        ...mythBlocks(
          entries.filter((entry) => entry.group === group),
          rules.quoted,
        ),
      ]),
    ],
    data: { myths: [...common.map(({ scenario, ...myth }) => myth), ...entries] },
  };
}
