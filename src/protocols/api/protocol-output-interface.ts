/** The interface that each protocol implements to validate, print and explain its traces. */
import type { Summary } from "../../compare/simulation-metrics-types.ts";
import type { Language } from "../../messages/languages.ts";
import { protocolMessagesOf } from "../../messages/translations.ts";
import type { Block } from "../../render/document.ts";
import type { ArrowLabel } from "../../render/mermaid.ts";
import type { Symbols } from "../../render/style.ts";
import type { MessageEvent, OwnEvent, ProtocolEvent, ProtocolTrace } from "../../trace/format/protocol-events.ts";
import type { LineSchema } from "../../trace/format/schema.ts";
import type { Segment } from "../../trace/trace-view.ts";

/**
 * One sentence of an explanation, as data that can be printed in any language. `kind` selects the message, and the
 * other fields fill it in.
 */
export interface Fact {
  readonly kind: string;
}

/**
 * One sentence of an explanation (`fact`), with the numbers of the trace lines that prove it. The trace's header is
 * line 1.
 */
export interface Statement<F extends Fact> {
  readonly fact: F;
  readonly lines: readonly number[];
}

/** One section of an explanation: a heading, such as a scenario step, and the sentences below it. */
export interface Part<F extends Fact> {
  readonly heading: F;
  /** When this section's scenario step starts, in ms. Times in the section are shown relative to it. */
  readonly at?: number;
  /**
   * The sentences in this section of the explanation. Each may have a label, such as a sid, that is printed before it.
   */
  readonly told: readonly (Statement<F> & { readonly label?: string })[];
}

export interface ProtocolExplanation<F extends Fact> {
  /** The main answer: which server leads and by which rule, or why there is no leader. */
  readonly answer: Statement<F>;
  readonly parts: readonly Part<F>[];
  /**
   * Notes that compare the simulation with the real software. They say what its current releases do differently, and
   * what is not simulated. They are printed at the end of the explanation.
   */
  readonly today: readonly F[];
}

/** The sentences of an explanation in one language: for each kind of `Fact`, a function that formats it. */
export type FactMessages<F extends Fact> = { readonly [K in F["kind"]]: (fact: Extract<F, { kind: K }>) => string };

/**
 * The wording of a protocol's short explanation: for each kind of `Fact`, a function that returns a sentence.
 *
 * A function can return undefined to print nothing. If a kind has no function here, the sentence from the full
 * explanation is used.
 *
 * To explain an election rule only once, a function can call `isNew(rule)`. It returns true only the first time.
 */
export type ShortFactMessages<F extends Fact> = {
  readonly [K in F["kind"]]?: (fact: Extract<F, { kind: K }>, isNew: (rule: string) => boolean) => string | undefined;
};

/** One sentence of an explanation (`text`) that applies to a group of servers (`sids`). */
export interface ServerGroupFact {
  readonly sids: readonly number[];
  readonly text: string;
}

/** One scenario step of a trace, with the events that followed it. */
export type Section<E extends OwnEvent> = Segment<ProtocolEvent<E>>;

export interface ElectionTableOptions {
  readonly language: Language;
  readonly signs: Symbols;
  /** Whether to show every scenario step in full. Otherwise a long election table is shortened to fit the screen. */
  readonly full: boolean;
  /** If set, the election table shows only this scenario step (numbered from 1). */
  readonly step: number | undefined;
  /** Whether the election table is drawn as a slide, which has room for fewer rows than a terminal screen. */
  readonly isSlide?: boolean;
}

/**
 * Renders and explains the traces of one protocol.
 *
 * @template E the protocol's own trace events
 * @template F the facts that its explanation can report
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
  electionTable?(trace: ProtocolTrace<E>, options: ElectionTableOptions): Block[];
  /** Labels a message for the sequence diagram. Returns undefined if the message is not part of the election. */
  labelMessage(message: MessageEvent): ArrowLabel | undefined;
  explain(trace: ProtocolTrace<E>): ProtocolExplanation<F>;
  words(language: Language): FactMessages<F>;
  /**
   * The short form of the explanation. If a protocol has one, `explain` prints it unless the user passes `--full` or
   * `--source`.
   */
  readonly short?: {
    words(language: Language): ShortFactMessages<F>;
    /** Returns sentences that say why each losing server is not the leader. */
    others(trace: ProtocolTrace<E>, language: Language): readonly ServerGroupFact[];
  };
  /**
   * Summarizes a trace for the `zk-elect compare` command. Do not rely on `message` events here: repeated runs do not
   * record them.
   */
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
