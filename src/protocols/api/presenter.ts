/** What a protocol says about itself: its events' schemas, its tables, its explanation, in words of every language. */
import type { Summary } from "../../compare/summary.ts";
import { protocolMessagesOf } from "../../locales/index.ts";
import type { Language } from "../../locales/languages.ts";
import type { Block } from "../../render/blocks.ts";
import type { Symbols } from "../../render/style.ts";
import type { OwnEvent, ProtocolEvent, ProtocolTrace } from "../../trace/format/protocol-events.ts";
import type { LineSchema } from "../../trace/format/schema.ts";
import type { Segment } from "../../trace/view/trace-view.ts";

/** A fact that is told in one sentence, or a few; `kind` chooses the words, the rest goes into them. */
export interface Fact {
  readonly kind: string;
}

/** A fact, and the lines of the trace that prove it (the header is line 1). */
export interface Statement<F extends Fact> {
  readonly fact: F;
  readonly lines: readonly number[];
}

/** Facts under a heading: a step, a term, an attempt. */
export interface Part<F extends Fact> {
  readonly heading: F;
  /** Of a step: when it begins, in ms of the run. Times in its sentences are counted from there. */
  readonly at?: number;
  /** A label, a sid say, stands before the sentence. */
  readonly told: readonly (Statement<F> & { readonly label?: string })[];
}

export interface ProtocolExplanation<F extends Fact> {
  /** Who leads and by which rule, or why nobody does. */
  readonly answer: Statement<F>;
  readonly parts: readonly Part<F>[];
  /** What the articles say that today's releases no longer do; what the simulation leaves out. */
  readonly today: readonly F[];
}

/** Words for every fact of a protocol; the type holds all languages to it. */
export type FactMessages<F extends Fact> = { readonly [K in F["kind"]]: (fact: Extract<F, { kind: K }>) => string };

/**
 * Sentences of the short explanation. A kind without any is told as in the full one; undefined leaves the fact out.
 *
 * `isNew`: whether a rule has not been told yet; from then on it has.
 */
export type ShortFactMessages<F extends Fact> = {
  readonly [K in F["kind"]]?: (fact: Extract<F, { kind: K }>, isNew: (rule: string) => boolean) => string | undefined;
};

/** Servers of which the same is true, and what. */
export interface ServerGroupFact {
  readonly sids: readonly number[];
  readonly text: string;
}

/** One step of a trace, and what followed from it. */
export type Section<E extends OwnEvent> = Segment<ProtocolEvent<E>>;

export interface BoardOptions {
  readonly language: Language;
  readonly signs: Symbols;
  /** Every step, however long the story is. */
  readonly full: boolean;
  /** Only this step; the first is 1. */
  readonly step: number | undefined;
  /** Whether it becomes a slide, which has room for fewer rows. */
  readonly isSlide?: boolean;
}

/** @template E the protocol's own events, F its facts */
export interface Presenter<E extends OwnEvent, F extends Fact> {
  /** Of the protocol's own events. */
  readonly schemas: readonly LineSchema[];
  /** Of its traces as CSV: every field that an event or a message can have. */
  readonly columns: readonly string[];
  /** What one step came to, as tables; the heading of the step is there already. */
  section(section: Section<E>, trace: ProtocolTrace<E>, language: Language, signs: Symbols): Block[];
  /** The whole trace on one screen: what happened, the board with a column a server, and why it came so. */
  board?(trace: ProtocolTrace<E>, options: BoardOptions): Block[];
  explain(trace: ProtocolTrace<E>): ProtocolExplanation<F>;
  words(language: Language): FactMessages<F>;
  /** Of a protocol that explains itself in short, unless everything is asked for. */
  readonly short?: {
    words(language: Language): ShortFactMessages<F>;
    /** Why the others do not lead. */
    others(trace: ProtocolTrace<E>, language: Language): readonly ServerGroupFact[];
  };
  /** Of a trace in which `message` events may have been left out. */
  summary(trace: ProtocolTrace<E>): Summary;
  /** What the one is called whom it elects: a leader, a controller, a master. */
  leaderTitle(language: Language): string;
  /** For comparisons: by which rule it decides, in a few words. */
  decides(language: Language): string;
}

/** For those that call it a leader. */
export function defaultLeaderTitle(language: Language): string {
  return protocolMessagesOf(language).leader;
}
