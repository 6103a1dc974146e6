import type { Language } from "../../../messages/languages.ts";
import type { Block } from "../../../render/document.ts";
import { rulesMessagesOf } from "../../translations.ts";
import { rankFaqEntries } from "./match-question.ts";
import type { FaqEntry } from "./question-patterns.ts";
import { buildPageForEntry, type FaqPage, type RelatedEntry } from "./render-answer.ts";
import type { Token } from "./tokenize.ts";

const maxRelated = 2;

/** Adds the next best matches below an answer, because the best one may be the wrong one. */
export function appendRelatedEntries(page: FaqPage, words: readonly Token[], language: Language): FaqPage {
  const { questions, misunderstandings, myths, terms } = page.data;
  const shown = new Set<string>([...questions, ...misunderstandings, ...myths, ...terms].map(({ id }) => id));
  const related: RelatedEntry[] = [];
  for (const entry of rankFaqEntries(words)) {
    const id = idOf(entry);
    if (related.length === maxRelated || shown.has(id)) continue;
    shown.add(id);
    related.push({ heading: headingOf(entry, language), command: `zk-elect rules ${id}` });
  }
  if (related.length === 0) return page;
  const blocks: Block[] = [
    { kind: "heading", text: rulesMessagesOf(language).otherMatches },
    ...related.map(({ heading, command }): Block => ({ kind: "entry", text: heading, note: command })),
  ];
  return { blocks: [...page.blocks, ...blocks], data: { ...page.data, related } };
}

function idOf(entry: FaqEntry): string {
  if ("terms" in entry) return entry.question ?? entry.terms[0] ?? "";
  if ("myth" in entry) return entry.myth;
  return "question" in entry ? entry.question : entry.misunderstanding;
}

function headingOf(entry: FaqEntry, language: Language): string {
  const id = idOf(entry);
  const find = <Item extends { readonly id: string }>(items: readonly Item[] = []) =>
    items.find((item) => item.id === id);
  const data = buildPageForEntry(entry, language)?.data;
  const claim = (find(data?.misunderstandings) ?? find(data?.myths))?.claim;
  if (claim !== undefined) return rulesMessagesOf(language).misconception(claim);
  return find(data?.questions)?.question ?? find(data?.terms)?.term ?? id;
}
