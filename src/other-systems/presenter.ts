import { groupBy } from "../core/lists.ts";
import type { Language } from "../core/messages/languages.ts";
import type { Block } from "../core/render/document.ts";
import type { ArrowLabel } from "../core/render/mermaid.ts";
import type { Symbols } from "../core/render/style.ts";
import type { MessageEvent, OwnEvent, ProtocolEvent, ProtocolTrace } from "../core/trace/format/protocol-events.ts";
import type { LineSchema } from "../core/trace/format/schema.ts";
import type { Segment } from "../core/trace/trace-view.ts";
import type { Summary } from "./compare/results.ts";
import type { Message, Protocol, UntimedEvent } from "./protocol-runner/protocol.ts";
import { protocolMessagesOf } from "./translations.ts";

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

export type FactMessages<F extends Fact> = { readonly [K in F["kind"]]: (fact: Extract<F, { kind: K }>) => string };

/**
 * A function returns undefined to print nothing. A kind without a function uses the sentence of the full explanation.
 * `isNew(rule)` is true only the first time, so that a rule is explained once.
 */
export type ShortFactMessages<F extends Fact> = {
  readonly [K in F["kind"]]?: (fact: Extract<F, { kind: K }>, isNew: (rule: string) => boolean) => string | undefined;
};

export interface ServerGroupFact {
  readonly sids: readonly number[];
  readonly text: string;
}

export function groupByReason(reasons: readonly { sid: number; text: string }[]): ServerGroupFact[] {
  return groupBy(reasons, ({ text }) => text).map((same) => ({ sids: same.map(({ sid }) => sid), text: same[0].text }));
}

export type Section<E extends OwnEvent> = Segment<ProtocolEvent<E>>;

export interface ElectionTableOptions {
  readonly language: Language;
  readonly signs: Symbols;
  readonly full: boolean;
  /** Counted from 1. */
  readonly step: number | undefined;
  /** A slide has room for fewer rows than a terminal. */
  readonly isSlide?: boolean;
  /** See `TableOptions`. */
  readonly isLive?: boolean;
}

/** Prints and explains the traces of one protocol, whose own events are `E` and whose explanation reports `F`. */
export interface Presenter<E extends OwnEvent, F extends Fact> {
  readonly schemas: readonly LineSchema[];
  /** The CSV columns: every field that an event or a message can have. */
  readonly columns: readonly string[];
  /** The tables of one scenario step. The caller prints the heading. */
  section(section: Section<E>, trace: ProtocolTrace<E>, language: Language, signs: Symbols): Block[];
  /** The whole trace on one screen, with one column per server. */
  electionTable?(trace: ProtocolTrace<E>, options: ElectionTableOptions): Block[];
  /** For the sequence diagram. Undefined if the message is not part of the election. */
  labelMessage(message: MessageEvent): ArrowLabel | undefined;
  explain(trace: ProtocolTrace<E>): ProtocolExplanation<F>;
  /** Set if the labels in the explanation are names, such as those of partitions. Otherwise they are sids. */
  readonly labelsAreNames?: true;
  messages(language: Language): FactMessages<F>;
  /** `explain` prints this form unless the user passes `--full` or `--source`. */
  readonly short?: {
    /** Only if the short form groups the facts differently. */
    explain?(trace: ProtocolTrace<E>): ProtocolExplanation<F>;
    messages(language: Language): ShortFactMessages<F>;
    /** Why each of the other servers is not the leader. */
    others(trace: ProtocolTrace<E>, language: Language): readonly ServerGroupFact[];
  };
  /** The animation tells the facts of the short explanation. These messages replace those that do not suit a picture. */
  captions?(language: Language): ShortFactMessages<F>;
  /** For `compare`. Do not rely on `message` events here: repeated runs do not record them. */
  summary(trace: ProtocolTrace<E>): Summary;
  /** Only for a protocol that stores data. */
  readonly writes?: {
    /** Whether the event shows that a leader took a client's writes. A write step without such an event is refused. */
    isAccepted(event: ProtocolEvent<E>): boolean;
    /** The number of committed writes that are lost at the end. */
    countLost(trace: ProtocolTrace<E>): number;
  };
  /** Leader, controller or master. */
  leaderTitle(language: Language): string;
  /** The election rule in a few words, for `compare`. */
  decides(language: Language, preset?: string): string;
}

export function defaultLeaderTitle(language: Language): string {
  return protocolMessagesOf(language).leader;
}

export interface ProtocolModule {
  // biome-ignore lint/suspicious/noExplicitAny: only the protocol itself knows its types
  readonly protocol: Protocol<any, any, any, any>;
  // biome-ignore lint/suspicious/noExplicitAny: only the protocol itself knows its types
  readonly presenter: Presenter<any, any>;
}

export function defineProtocolModule<
  S,
  M extends Message,
  E extends UntimedEvent & Omit<OwnEvent, "t">,
  O,
  F extends Fact,
>(protocol: Protocol<S, M, E, O>, presenter: Presenter<E & { readonly t: number }, F>): ProtocolModule {
  return { protocol, presenter };
}
