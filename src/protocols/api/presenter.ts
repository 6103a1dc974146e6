/** The interface through which a protocol provides its event schemas, tables, board and explanation. */
import type { Summary } from "../../compare/summary.ts";
import { protocolMessagesOf } from "../../locales/index.ts";
import type { Language } from "../../locales/languages.ts";
import type { Block } from "../../render/blocks.ts";
import type { Symbols } from "../../render/style.ts";
import type { OwnEvent, ProtocolEvent, ProtocolTrace } from "../../trace/format/protocol-events.ts";
import type { LineSchema } from "../../trace/format/schema.ts";
import type { Segment } from "../../trace/view/trace-view.ts";

/** A language-independent statement about a run. `kind` selects the message; other fields are its parameters. */
export interface Fact {
  readonly kind: string;
}

/** A fact with the trace line numbers that prove it. The header is line 1. */
export interface Statement<F extends Fact> {
  readonly fact: F;
  readonly lines: readonly number[];
}

/** A group of facts under one heading, such as a step, a term or an attempt. */
export interface Part<F extends Fact> {
  readonly heading: F;
  /** Start time of the step in ms, if this part describes a step. Times in its facts are relative to this. */
  readonly at?: number;
  /** The part's facts. An optional label, such as a sid, is printed before the sentence. */
  readonly told: readonly (Statement<F> & { readonly label?: string })[];
}

export interface ProtocolExplanation<F extends Fact> {
  /** The main answer: which server leads and by which rule, or why there is no leader. */
  readonly answer: Statement<F>;
  readonly parts: readonly Part<F>[];
  /** Notes on how current releases differ from the articles, and on what the simulation omits. */
  readonly today: readonly F[];
}

/** One message function per fact kind. The type ensures that every language covers every kind. */
export type FactMessages<F extends Fact> = { readonly [K in F["kind"]]: (fact: Extract<F, { kind: K }>) => string };

/**
 * Message functions for the short explanation. A kind without a function uses the message of the full explanation. A
 * function returns undefined to omit the fact.
 *
 * `isNew(rule)` returns true only on the first call for a rule, so that each rule is explained once.
 */
export type ShortFactMessages<F extends Fact> = {
  readonly [K in F["kind"]]?: (fact: Extract<F, { kind: K }>, isNew: (rule: string) => boolean) => string | undefined;
};

/** A sentence that applies to all of the listed servers. */
export interface ServerGroupFact {
  readonly sids: readonly number[];
  readonly text: string;
}

/** One step of a trace with the events that followed it. */
export type Section<E extends OwnEvent> = Segment<ProtocolEvent<E>>;

export interface BoardOptions {
  readonly language: Language;
  readonly signs: Symbols;
  /** Whether to show every step instead of collapsing a long run. */
  readonly full: boolean;
  /** Show only this step (numbered from 1). */
  readonly step: number | undefined;
  /** Whether the board is rendered as a slide, which has room for fewer rows. */
  readonly isSlide?: boolean;
}

/**
 * Renders and explains the traces of one protocol.
 *
 * @template E the protocol's own event type
 * @template F the protocol's fact type
 */
export interface Presenter<E extends OwnEvent, F extends Fact> {
  /** Schemas of the protocol's own events. */
  readonly schemas: readonly LineSchema[];
  /** CSV columns for traces: every field that an event or a message can have. */
  readonly columns: readonly string[];
  /** Renders the events of one step as tables. The caller prints the step's heading. */
  section(section: Section<E>, trace: ProtocolTrace<E>, language: Language, signs: Symbols): Block[];
  /** Renders the whole trace on one screen: a headline, a board with one column per server, and the reasons. */
  board?(trace: ProtocolTrace<E>, options: BoardOptions): Block[];
  explain(trace: ProtocolTrace<E>): ProtocolExplanation<F>;
  words(language: Language): FactMessages<F>;
  /** The short explanation. If present, it is used unless `--full` or `--source` is given. */
  readonly short?: {
    words(language: Language): ShortFactMessages<F>;
    /** Explains why each of the other servers is not the leader. */
    others(trace: ProtocolTrace<E>, language: Language): readonly ServerGroupFact[];
  };
  /** Summarizes a trace for `compare`. The trace may lack `message` events. */
  summary(trace: ProtocolTrace<E>): Summary;
  /** Returns the protocol's term for the elected server: leader, controller or master. */
  leaderTitle(language: Language): string;
  /** Describes the protocol's election rule in a few words, for `compare`. */
  decides(language: Language): string;
}

/** Returns "leader" in the given language, for protocols that have no special term. */
export function defaultLeaderTitle(language: Language): string {
  return protocolMessagesOf(language).leader;
}
