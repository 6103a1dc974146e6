/** The interface through which a protocol provides the schemas of its trace events, its tables and its explanation. */
import type { Summary } from "../../compare/run-summary-type.ts";
import { protocolMessagesOf } from "../../locales/index.ts";
import type { Language } from "../../locales/languages.ts";
import type { ArrowLabel } from "../../render/mermaid.ts";
import type { Block } from "../../render/output-block-types.ts";
import type { Symbols } from "../../render/style.ts";
import type { MessageEvent, OwnEvent, ProtocolEvent, ProtocolTrace } from "../../trace/format/protocol-events.ts";
import type { LineSchema } from "../../trace/format/schema.ts";
import type { Segment } from "../../trace/view/indexed-trace.ts";

/**
 * The data of one sentence of an explanation, independent of language. `kind` selects the message that formats it, and
 * the other fields are the message's parameters.
 */
export interface Fact {
  readonly kind: string;
}

/**
 * One entry of an explanation: the data of a sentence (`fact`) and the numbers of the trace lines that it is based on.
 * The trace's header is line 1.
 */
export interface Statement<F extends Fact> {
  readonly fact: F;
  readonly lines: readonly number[];
}

/** One section of an explanation: a heading, such as a scenario step or a Raft term, and the entries below it. */
export interface Part<F extends Fact> {
  readonly heading: F;
  /**
   * If this section of the explanation describes a scenario step, the step's start time in ms. Times within the section
   * are relative to it.
   */
  readonly at?: number;
  /**
   * The entries of this section of the explanation, one per sentence. An optional label, such as a sid, is printed
   * before the sentence.
   */
  readonly told: readonly (Statement<F> & { readonly label?: string })[];
}

export interface ProtocolExplanation<F extends Fact> {
  /** The main answer: which server leads and by which rule, or why there is no leader. */
  readonly answer: Statement<F>;
  readonly parts: readonly Part<F>[];
  /**
   * The explanation's closing notes: how current releases differ from the articles that describe the protocol, and what
   * the simulation omits.
   */
  readonly today: readonly F[];
}

/**
 * The functions that turn the data of an explanation (`Fact`) into sentences, one per `kind`. The type ensures that
 * every language covers every kind.
 */
export type FactMessages<F extends Fact> = { readonly [K in F["kind"]]: (fact: Extract<F, { kind: K }>) => string };

/**
 * The functions that turn the data of an explanation (`Fact`) into the sentences of the short explanation. A kind
 * without a function uses the sentence of the full explanation. A function returns undefined to omit its sentence.
 *
 * `isNew(rule)` returns true only on the first call for a rule, so that each rule is explained once.
 */
export type ShortFactMessages<F extends Fact> = {
  readonly [K in F["kind"]]?: (fact: Extract<F, { kind: K }>, isNew: (rule: string) => boolean) => string | undefined;
};

/** A sentence of the explanation (`text`) that applies to all of the servers in `sids`. */
export interface ServerGroupFact {
  readonly sids: readonly number[];
  readonly text: string;
}

/** One scenario step of a trace, with the events that followed it. */
export type Section<E extends OwnEvent> = Segment<ProtocolEvent<E>>;

export interface BoardOptions {
  readonly language: Language;
  readonly signs: Symbols;
  /**
   * Whether the election table shows every scenario step in full, instead of shortening a long run to fit the screen.
   */
  readonly full: boolean;
  /** If set, the election table shows only this scenario step (numbered from 1). */
  readonly step: number | undefined;
  /** Whether the election table is drawn as a slide, which has room for fewer rows than a terminal screen. */
  readonly isSlide?: boolean;
}

/**
 * Renders and explains the traces of one protocol.
 *
 * @template E the type of the trace events that only this protocol emits
 * @template F the type of the data from which the sentences of its explanation are formatted
 */
export interface Presenter<E extends OwnEvent, F extends Fact> {
  /** Schemas of the trace events that only this protocol emits. */
  readonly schemas: readonly LineSchema[];
  /** CSV columns for traces: every field that an event or a message can have. */
  readonly columns: readonly string[];
  /** Renders the events of one scenario step as tables. The caller prints the heading of the step. */
  section(section: Section<E>, trace: ProtocolTrace<E>, language: Language, signs: Symbols): Block[];
  /**
   * Renders the whole trace on one screen: a headline, the election table with one column per server, and the reasons
   * for the result.
   */
  board?(trace: ProtocolTrace<E>, options: BoardOptions): Block[];
  /** Labels a message for the sequence diagram. Returns undefined if the message is not part of the election. */
  labelMessage(message: MessageEvent): ArrowLabel | undefined;
  explain(trace: ProtocolTrace<E>): ProtocolExplanation<F>;
  words(language: Language): FactMessages<F>;
  /**
   * The protocol's messages for the short explanation. If this field is present, `explain` prints the short explanation
   * unless `--full` or `--source` is given.
   */
  readonly short?: {
    words(language: Language): ShortFactMessages<F>;
    /** Returns sentences that explain, for each server that is not the leader at the end, why it is not. */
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
