/** The state of the sentence parser, which all token handlers read and update. */

import type { ServerReference } from "./parse-server-reference.ts";
import type { Fact, FactPosition } from "./statement-types.ts";
import type { Token, TokenKind } from "./tokenize.ts";

export const actionFacts: ReadonlySet<Fact["says"]> = new Set(["event", "start", "absent", "split", "heal"]);

type Content<One = Fact> = One extends FactPosition ? Omit<One, "at" | "end"> : never;

/** Holds the parser's position and results while it reads one sentence from left to right. */
export class ParserState {
  readonly facts: Fact[] = [];
  hasQuestion = false;
  hasUnknownNumbers = false;
  subject: ServerReference | undefined;
  /**
   * True once the sentence parser has read the verb that belongs to the current subject, such as "crashes" in "S3
   * crashes". The next server name then starts a new subject.
   */
  hasPredicate = false;
  /** True if the parser has read a word such as "not" and has not yet applied it to a verb. */
  isNegated = false;
  /** Set to "observers" if the parser expects a list of observers next, as in `observers: 4, 5`. */
  expectedList: "observers" | "order" | undefined;
  /** True if the current clause is a question, so it states nothing about the servers. */
  isInQuestion = false;
  /** True if the sentence being parsed has a verb that adds nothing to the scenario, as in "S1 votes" or "S1 syncs". */
  hasHarmlessVerb = false;
  /** True if the parser has read a word such as "then" or "also", but not yet the event that follows it. */
  isAfterThen = false;
  /**
   * True if the sentence parser has just read a phrase such as "S3 too". The previous event is then repeated for that
   * server: "S5 crashes, and S3 too" crashes both.
   */
  isAfterAlso = false;
  /**
   * The field that the sentence mentioned last. In `S1 has zxid 100, S2 has 90`, it tells the parser that 90 is a zxid
   * too.
   */
  lastField: "zxid" | "epoch" | undefined;
  /** The character offset in the user's sentence at which the current grammatical subject, such as "S3", begins. */
  subjectOffset = 0;
  /**
   * The character offset of an unknown word in the sentence, such as "explodes" in "S3 explodes". Only the first such
   * word is remembered, until the sentence moves on to another subject. Undefined if there is none.
   */
  unknownWordOffset: number | undefined;
  /**
   * The index of the token at which the sentence parser's current word or phrase begins. For "S1 and S2", it points to
   * "S1".
   */
  currentToken = 0;
  /** The token index of the most recent negation, such as "not", in the sentence being parsed. */
  negationIndex = 0;
  /** The indexes of the tokens that form the grammatical subject being parsed, such as "S3" in "S3 crashes". */
  subjectWords: number[] = [];
  readonly consumed = new Set<number>();
  readonly actions: number[] = [];
  readonly claims: number[] = [];
  /** The index of the next token that the sentence parser will read. */
  at = 0;
  readonly words: readonly Token[];
  readonly hasQuestionMark: boolean;

  constructor(words: readonly Token[], hasQuestionMark: boolean) {
    this.words = words;
    this.hasQuestionMark = hasQuestionMark;
  }

  /** Records a fact from the user's sentence, such as "S3 crashes", and marks its words as parsed. */
  add(content: Content): void {
    this.consume();
    this.addAboutSubject(content, this.currentToken);
  }

  /**
   * Records a fact from the user's sentence, such as "S3 crashes", and marks its subject ("S3") as parsed.
   *
   * @param origin the index of the token that produced the fact
   */
  addAboutSubject(content: Content, origin = this.subjectWords[0] ?? this.currentToken - 1): void {
    const isAboutOthers = (content.says === "zxid" || content.says === "epoch") && content.of.length === 0;
    if (!isAboutOthers) this.consumeSubject();
    if (actionFacts.has(content.says)) this.actions.push(origin);
    if (!/^(?:count|members|data|unsupported)$/.test(content.says) && !("isOutcome" in content))
      this.claims.push(origin);
    const last = this.words[this.at - 1];
    const end = last ? last.at + last.text.length : 0;
    this.facts.push({ ...content, at: this.words[origin]?.at ?? 0, end } as Fact);
  }

  /** Marks the user's sentence as unsupported, because it describes something that zk-elect cannot simulate. */
  refuse(): void {
    this.addPredicate({ says: "unsupported", isRecognized: true });
  }

  /** Marks the user's sentence as unsupported because it has an unknown word that may matter, as in "S3 explodes". */
  refuseUnknown(): void {
    this.addPredicate({ says: "unsupported", isRecognized: false });
  }

  /** Marks the tokens just read as parsed. The user's sentence is rejected if an important word stays unmarked. */
  consume(): void {
    for (let at = this.currentToken; at < this.at; at++) this.consumed.add(at);
  }

  consumeSubject(): void {
    for (const at of this.subjectWords) this.consumed.add(at);
  }

  /**
   * Marks the sentence's most recent "not" as parsed, so that it does not negate the next verb too. Call this after
   * handling a negated verb.
   */
  consumeNegation(): void {
    if (this.isNegated) this.consumed.add(this.negationIndex);
    this.isNegated = false;
  }

  /**
   * Records a statement that the parser found in a sentence, such as the zxid in "5 servers have zxid 8". If the
   * sentence begins with a count like this one, also records that the ensemble has 5 servers.
   */
  addPredicate(content: Content): void {
    if (this.subject?.any !== undefined && !this.subject.isPartOfEnsemble && !this.hasPredicate)
      this.add({ says: "count", count: this.subject.any });
    this.add(content);
    this.hasPredicate = true;
  }

  markQuestion(): void {
    this.hasQuestion = true;
    this.isInQuestion = true;
  }

  /**
   * Returns true if the clause being parsed has a token of the given kind within six tokens of the parser's position.
   */
  isNear(kind: TokenKind): boolean {
    const isEnd = ({ kind: other, text }: Token) => other === "joint" || (other === "sign" && /[,:]/.test(text));
    const following = this.words.slice(this.at);
    const end = following.findIndex(isEnd);
    const before = this.words.slice(Math.max(this.at - 6, 0), this.at);
    const start = before.findLastIndex(isEnd);
    return [...before.slice(start + 1), ...following.slice(0, end === -1 ? 6 : Math.min(end, 6))].some(
      (word) => word.kind === kind,
    );
  }
}
