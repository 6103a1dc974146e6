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
   * True once the subject has its verb, such as "crashes" after "S3". The next server name then starts a new subject.
   */
  hasPredicate = false;
  /** True if the parser has read a word such as "not" and has not yet applied it to a verb. */
  isNegated = false;
  /** Set if a list of servers should come next. The list names the observers, or gives the start order. */
  expectedList: "observers" | "order" | undefined;
  /** True if the current clause is a question, so it states nothing about the servers. */
  isInQuestion = false;
  /** True if the subject has a verb that does not change the scenario, as in "S1 votes" or "S1 syncs". */
  hasHarmlessVerb = false;
  /** True if the parser has read "then" and no event has followed it yet. */
  isAfterThen = false;
  /** True if "too" or "also" follows the subject. In "S5 crashes, and S3 too", this means that S3 crashes. */
  isAfterAlso = false;
  /** The field that the sentence mentioned last. A later number without a label belongs to this field too. */
  lastField: "zxid" | "epoch" | undefined;
  /** The offset in the sentence at which the current subject begins. */
  subjectOffset = 0;
  /** The offset in the sentence of the first unknown word near the current subject, or undefined if there is none. */
  unknownWordOffset: number | undefined;
  /** The index of the token that the parser is handling. For a phrase, it is the phrase's first token. */
  currentToken = 0;
  /** The token index of the most recent negation, such as "not". */
  negationIndex = 0;
  /** The indexes of the tokens that name the sentence's current subject. */
  subjectWords: number[] = [];
  readonly consumed = new Set<number>();
  readonly actions: number[] = [];
  readonly claims: number[] = [];
  /** The index of the next token to read. */
  at = 0;
  readonly words: readonly Token[];
  readonly hasQuestionMark: boolean;

  constructor(words: readonly Token[], hasQuestionMark: boolean) {
    this.words = words;
    this.hasQuestionMark = hasQuestionMark;
  }

  /** Records a statement such as "S3 crashes", and marks its words ("S3" and "crashes") as understood. */
  add(content: Content): void {
    this.consume();
    this.addAboutSubject(content, this.currentToken);
  }

  /**
   * Records a statement such as "S3 crashes". Unlike `add`, it marks only the subject ("S3") as understood.
   *
   * @param origin the index of the token that produced the statement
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

  /** Records that the sentence says something that cannot be simulated, so that the input is rejected. */
  refuse(): void {
    this.addPredicate({ says: "unsupported", isRecognized: true });
  }

  /** Rejects the input because of unknown words that may matter, as in "S3 explodes". */
  refuseUnknown(): void {
    this.addPredicate({ says: "unsupported", isRecognized: false });
  }

  /** Marks the tokens just read as understood. A sentence is rejected if an important word stays unmarked. */
  consume(): void {
    for (let at = this.currentToken; at < this.at; at++) this.consumed.add(at);
  }

  consumeSubject(): void {
    for (const at of this.subjectWords) this.consumed.add(at);
  }

  /** Marks the most recent "not" as understood, and resets `isNegated`. Call it after handling the negated verb. */
  consumeNegation(): void {
    if (this.isNegated) this.consumed.add(this.negationIndex);
    this.isNegated = false;
  }

  /**
   * Records a statement about the subject. For a subject such as "five servers", also records the number of servers.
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

  /** Returns true if a token of this kind is in the same clause and within six tokens of the current position. */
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
