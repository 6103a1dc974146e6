import type { Block } from "../../../render/blocks.ts";
import type { GlossaryMessages } from "../../locales/en/terms.ts";
import { normalizeTermName, type TermId, termOf, terms } from "../content/terms.ts";

/** A term in one language. */
export interface Entry {
  readonly id: TermId;
  readonly term: string;
  readonly text: string;
  /** How the election uses it, where that is said beside what it is. */
  readonly rule?: { readonly term: string; readonly text: string };
  /** What it is taken for, and is not. */
  readonly not?: string;
  readonly names: readonly string[];
  readonly java: readonly string[];
  readonly command: string;
}

/** What the page of rules says of it. */
interface Rule {
  readonly id: string;
  readonly term?: string;
  readonly text: string;
}

const ids = Object.keys(terms) as TermId[];

export function getGlossaryEntry(id: TermId, { terms: texts }: GlossaryMessages, rules: readonly Rule[]): Entry {
  const { label, what, not, names = [] } = texts[id];
  const rule = rules.find((one) => one.id === id);
  const { names: others, java = [], run } = termOf(id);
  return {
    ...{ id, term: label ?? rule?.term ?? id, text: what ?? rule?.text ?? "" },
    ...(what !== undefined && rule && { rule: { term: rule.term ?? id, text: rule.text } }),
    ...(not !== undefined && { not }),
    ...{ names: [...others, ...names], java, command: `zk-elect ${run}` },
  };
}

export function listGlossaryEntries(texts: GlossaryMessages, rules: readonly Rule[]): Entry[] {
  return ids.map((id) => getGlossaryEntry(id, texts, rules));
}

/**
 * The terms that a name is looked for by: the one that is called so, or else all that it belongs to.
 *
 * @param languages in which it may be called so
 */
export function findTermsByName(name: string, languages: readonly GlossaryMessages[]): readonly TermId[] {
  const asked = normalizeTermName(name);
  const isAmong = (names: readonly string[]) => names.map(normalizeTermName).includes(asked);
  const isOwn = (id: TermId) => isAmong([id, ...languages.map(({ terms: texts }) => texts[id].label ?? id)]);
  const called = ids.find(isOwn) ?? ids.find((id) => isAmong(namesOf(id, languages)));
  return called === undefined ? ids.filter((id) => isAmong(foundBy(id, languages))) : [called];
}

/** What each term is called, its own name first, and what else it is found by. */
export function listTermNames(languages: readonly GlossaryMessages[]) {
  const pairs = (names: (id: TermId) => readonly string[]) =>
    ids.flatMap((id) => names(id).map((name) => [name, id] as const));
  return { called: pairs((id) => [id, ...namesOf(id, languages)]), found: pairs((id) => foundBy(id, languages)) };
}

function namesOf(id: TermId, languages: readonly GlossaryMessages[]): readonly string[] {
  return [
    ...termOf(id).names,
    ...languages.flatMap(({ terms: texts }) => [texts[id].label ?? [], texts[id].names ?? []].flat()),
  ];
}

function foundBy(id: TermId, languages: readonly GlossaryMessages[]): readonly string[] {
  return [...(termOf(id).found ?? []), ...languages.flatMap(({ terms: texts }) => texts[id].found ?? [])];
}

/**
 * What it is, what it is not, where it is in the source, and what shows it.
 *
 * @param isOneOf whether others stand beside it
 */
export function renderGlossaryEntry(entry: Entry, { labels }: GlossaryMessages, isOneOf: boolean): Block[] {
  const { term, text, rule, not, names, java, command } = entry;
  const line = (label: string, value: string, whole = false): Block[] =>
    value === "" ? [] : [{ kind: "entry", label, text: value, ...(whole && { whole }) }];
  return [
    { kind: isOneOf ? "heading" : "subheading", text: term },
    { kind: "entry", text },
    ...(rule ? line(rule.term, rule.text) : []),
    ...line(labels.not, not ?? ""),
    ...line(labels.java, java.join(labels.between)),
    ...line(labels.names, names.filter((name) => name !== term).join(labels.between)),
    ...line(labels.run, command, true),
  ];
}
