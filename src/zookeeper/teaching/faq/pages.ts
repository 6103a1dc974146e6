/** What `zk-elect rules TERM` shows. */
import { type Language, languages } from "../../../locales/languages.ts";
import type { Block } from "../../../render/blocks.ts";
import type { Counts } from "../../locales/en/quorum-answers.ts";
import { countedTextsOf, mythsTextsOf, rulesTextsOf, sourceTextsOf, termsTextsOf } from "../../locales/messages.ts";
import { type Place, walkedAt } from "../content/source-tour.ts";
import { type MythEntry, mythBlocks, mythEntries } from "../glossary/myths.ts";
import { type RulesData, rulesAbout, rulesData, termBlocks } from "../glossary/rules-page.ts";
import { placeBlocks } from "../glossary/source-tour.ts";
import { type Entry, entryBlocks, entryOf, termsCalled } from "../glossary/terms.ts";
import type { Card } from "./answers.ts";

export interface Page {
  readonly blocks: readonly Block[];
  readonly data: RulesData & {
    readonly terms: readonly Entry[];
    readonly myths: readonly MythEntry[];
    readonly counted?: readonly Counted[];
    readonly nearest?: true;
  };
}

/** What follows from a number of servers in the question. */
export interface Counted extends Counts {
  readonly answer: string;
  readonly why: string;
  /** What to run to see it; absent for more servers than can be read. */
  readonly command?: string;
}

/** All that is known by some names; undefined where they are names of nothing. */
export function pageOf(names: readonly string[], language: Language): Page | undefined {
  const rules = rulesTextsOf(language);
  const { rules: lines, epochs } = rulesData(rules);
  const ids = [...new Set(names.flatMap((name) => termsCalled(name, languages.map(termsTextsOf))))];
  const about = rulesAbout(rules, ...names, ...(ids.length === 1 ? ids : []));
  const entries = ids.map((id) => entryOf(id, termsTextsOf(language), [...lines, ...epochs]));
  const [name = ""] = names;
  const place = ids.length === 0 ? walkedAt(name) : undefined;
  if (entries.length === 0 && !place && Object.values(about).every((found) => found.length === 0)) return undefined;
  const myths = ids.length === 1 ? mythEntries(mythsTextsOf(language), ids[0]) : [];
  return pageWith({ about, entries, place, myths }, language);
}

/** A card with what belongs to it. */
export function pageOfCard(card: Card, language: Language): Page | undefined {
  if ("terms" in card) {
    const page = pageOf(card.terms, language);
    const first = card.question && pageOfCard({ question: card.question }, language);
    return page && first ? joined(first, page) : page;
  }
  if ("myth" in card) {
    const myths = mythEntries(mythsTextsOf(language)).filter(({ id }) => id === card.myth);
    return pageWith({ about: rulesAbout(rulesTextsOf(language)), entries: [], myths }, language);
  }
  const id = "question" in card ? card.question : card.misunderstanding;
  const found = rulesAbout(rulesTextsOf(language), id);
  const questions = found.questions.filter((one) => one.id === id);
  return pageWith({ about: { ...found, rules: [], epochs: [], questions }, entries: [], myths: [] }, language);
}

function joined(first: Page, { blocks, data }: Page): Page {
  const questions = [...first.data.questions, ...data.questions.filter(({ id }) => id !== first.data.questions[0]?.id)];
  return { blocks: [...first.blocks, ...blocks], data: { ...data, questions } };
}

/** The page below what follows from the numbers in the question. */
export function withCounts(counts: readonly Counts[], { blocks, data }: Page, language: Language): Page {
  const { told } = countedTextsOf(language);
  const counted = counts.map((one): Counted => ({ ...one, ...told(one), ...commandFor(one) }));
  return {
    blocks: [
      ...counted.flatMap(({ answer, why, command }): Block[] => [
        { kind: "subheading", text: answer, ...(command !== undefined && { note: command }) },
        { kind: "line", text: why },
      ]),
      ...blocks,
    ],
    data: { ...data, counted },
  };
}

/** Lists of more sids are not read. */
const mostShown = 15;

/** The last servers fail, the leader among them. */
function commandFor({ servers, mayFail, failed = mayFail }: Counts): Pick<Counted, "command"> {
  if (servers > mostShown) return {};
  const last = Array.from({ length: failed }, (_, at) => servers - failed + 1 + at);
  const failing = failed > 0 ? ` --leader ${servers} --fail ${last.join()}` : "";
  return { command: `zk-elect simulate --servers ${servers}${failing}` };
}

/** The page below a line that says that it is no answer. */
export function asNearest({ blocks, data }: Page, language: Language): Page {
  const { nearest } = rulesTextsOf(language);
  return { blocks: [{ kind: "line", text: nearest }, ...blocks], data: { ...data, nearest: true } };
}

interface Found {
  /** What the page of rules has. */
  readonly about: RulesData;
  readonly entries: readonly Entry[];
  readonly place?: Place | undefined;
  readonly myths: readonly MythEntry[];
}

function pageWith({ about, entries, place, myths }: Found, language: Language): Page {
  const rules = rulesTextsOf(language);
  // What the entry says already is not said again.
  const rest = { ...about, rules: about.rules.filter((rule) => !entries.some(({ id }) => id === rule.id)) };
  const isHeaded = rest.misunderstandings.length > 0 || myths.length === 0;
  const blocks: Block[] = [
    ...entries.flatMap((entry) => entryBlocks(entry, termsTextsOf(language), entries.length > 1)),
    ...(place ? placeBlocks(place, sourceTextsOf(language)) : []),
    ...termBlocks(rules, rest),
    ...(isHeaded ? [] : [{ kind: "heading", text: rules.notTrue.title } as const]),
    ...mythBlocks(myths, rules.quoted),
  ];
  return { blocks, data: { ...about, terms: entries, myths } };
}
