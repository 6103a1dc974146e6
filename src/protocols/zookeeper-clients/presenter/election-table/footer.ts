import type { Block } from "../../../../render/document.ts";
import type { Fact, ProtocolExplanation, ShortFactMessages } from "../../../presenter.ts";

export function renderFooterSentences<F extends Fact>(
  { parts }: ProtocolExplanation<F>,
  words: ShortFactMessages<F>,
  isShown: (fact: F) => boolean,
  steps: readonly number[],
): Block[] {
  const told = new Set<string>();
  const isNew = (rule: string) => !told.has(rule) && told.add(rule).has(rule);
  const formatters = words as Readonly<
    Record<string, ((fact: F, isNew: (rule: string) => boolean) => string | undefined) | undefined>
  >;
  const facts = parts.flatMap((part, at) => (steps.includes(at + 1) ? part.told.map(({ fact }) => fact) : []));
  const texts = facts.filter(isShown).map((fact) => formatters[fact.kind]?.(fact, isNew));
  return [...new Set(texts)].flatMap((text): Block[] => (text === undefined ? [] : [{ kind: "line", text }]));
}
