/**
 * Parses one sentence into statements (`Fact`) about the leader, events and their order, and detects whether it asks a
 * question.
 */

import type { Fact, Placed, ServerEventKind } from "./facts.ts";
import { clauseAround, findGaps, type Gap, isInRemark, isOpaque } from "./find-unparsed-words.ts";
import { parseNumberList, parseServerReference, type ServerReference } from "./parse-server-reference.ts";
import type { Token, TokenKind } from "./tokenize.ts";

export interface ParsedSentence {
  readonly facts: readonly Fact[];
  readonly isAsked: boolean;
  /**
   * True if nothing was parsed from the sentence although it contains a word that could change the election, such as
   * "crash".
   */
  readonly hasUnreadEvent: boolean;
  /** The words of the sentence that could change the election and that the parser did not use. */
  readonly gaps: readonly Gap[];
  /** True if nothing in the sentence was understood, so it may describe an event in unknown words. */
  readonly isOpaque: boolean;
  /** True if the sentence contains numbers whose meaning is unknown. */
  readonly hasNumbers: boolean;
  /** The sids of the servers that the sentence names. */
  readonly names: readonly number[];
  /** True if the sentence mentions votes or the roles that result from them. */
  readonly hasTalk: boolean;
}

/** The token kinds that can change an election's outcome. */
const significantKinds: ReadonlySet<TokenKind> = new Set<TokenKind>([
  ...(["down", "lose", "back", "pause", "wipe", "observer", "cut", "split", "network", "weight"] as const),
]);

const actionFacts: ReadonlySet<Fact["says"]> = new Set(["event", "start", "absent", "split", "heal"]);

/**
 * The token kinds that can appear between a sentence's subject and a later verb without introducing another subject.
 */
const connecting: ReadonlySet<TokenKind> = new Set<TokenKind>([
  ...(["fill", "is", "sign", "and", "joint", "also", "all", "time", "together", "inTurn", "first", "last"] as const),
  ...(["it", "whether", "not", "word", "label"] as const),
]);

type Content<One = Fact> = One extends Placed ? Omit<One, "at" | "end"> : never;

const isTalk = ({ kind }: Token) => kind === "talk" || kind === "elected" || kind === "follower" || kind === "leader";

/** Returns true if the token names a server, such as `S3` or `A`. */
export const isServerNameToken = ({ kind, value }: Token) =>
  value !== undefined && (kind === "name" || kind === "letter");

/** Returns true if the reference is to specific servers: by sid, as "the leader", or as "it". */
const isSpecific = (who: ServerReference | undefined): boolean =>
  who !== undefined && (who.sids.length > 0 || who.meant === "leader" || who.meant === "it");

/** Matches the nouns that make "all" mean the whole ensemble, not just the servers mentioned last. */
const ensembleNouns = /server|node|machine|member|cluster|ensemble|服务器|节点|机器|集群/i;

const isNamed = (who: ServerReference | undefined): boolean =>
  who !== undefined && (who.sids.length > 0 || who.meant === "leader");

/** Detects a later clause whose verb is not in the lexicon: `S3 is the leader and explodes`, `服务器3是leader，炸了`. */
function hasUnknownVerb(words: readonly Token[]): boolean {
  const isEnd = ({ kind, text }: Token) =>
    kind === "and" || kind === "joint" || (kind === "sign" && /[,;:]/.test(text));
  let isStray = false;
  let isFirst = true;
  let verb = false;
  for (const word of [...words, undefined]) {
    if (!word || isEnd(word)) {
      if (!isFirst && isStray && verb) return true;
      [isStray, isFirst, verb] = [true, false, false];
    } else if (word.kind === "word") verb ||= /[a-z](?:s|ed)$/.test(word.text);
    else if (word.text === "了") verb = true;
    else if (word.kind !== "fill" && word.kind !== "sign") isStray = false;
  }
  return false;
}

/** Reads the tokens of one sentence from left to right and collects statements, such as "S3 crashes". */
class SentenceParser {
  readonly facts: Fact[] = [];
  isAsked = false;
  hasNumbers = false;
  private subject: ServerReference | undefined;
  /**
   * True once the sentence has said something about its current subject, so the next server name starts a new subject.
   */
  private hasPredicate = false;
  private isNot = false;
  /** What the next list of servers in the sentence means: the observers (after "observers are"), or the start order. */
  private awaits: "observers" | "order" | undefined;
  private asksHere = false;
  private hasTalk = false;
  /** True if the parser has read "then" and no event has followed it yet. */
  private isThen = false;
  /** True if the parser has read "too" or "also", so the previous event also applies to the current subject. */
  private isAlso = false;
  /** Whether the sentence last mentioned a zxid or an epoch. A later unlabelled number is a value of that field. */
  private lastField: "zxid" | "epoch" | undefined;
  private subjectFrom = 0;
  private unknownFrom: number | undefined;
  /** The index of the first token of the word or server reference that the parser is handling. */
  private trigger = 0;
  private notAt = 0;
  /** The indexes of the tokens that name the sentence's current subject. */
  private subjectWords: number[] = [];
  private readonly consumed = new Set<number>();
  private readonly actions: number[] = [];
  private readonly claims: number[] = [];
  private at = 0;
  private readonly words: readonly Token[];
  private readonly isQuestion: boolean;

  constructor(words: readonly Token[], isQuestion: boolean) {
    this.words = words;
    this.isQuestion = isQuestion;
  }

  read(text: string): ParsedSentence {
    // Detect a yes/no question, such as `Is S3 the leader?`
    if (this.isQuestion && /^(?:is|are)$/.test(this.words[0]?.text ?? "")) this.ask();
    while (this.at < this.words.length) this.word();
    this.finishSubject();
    if (this.awaits === "observers") this.refuse();
    if (!this.isAsked && this.facts.length > 0 && hasUnknownVerb(this.words)) this.refuseUnknown();
    const isRead = this.facts.length > 0 || this.isAsked;
    const { facts, isAsked, hasNumbers, words, consumed, actions, claims } = this;
    return {
      facts,
      isAsked,
      hasUnreadEvent: !isRead && words.some(({ kind }) => significantKinds.has(kind)),
      isOpaque: !isRead && isOpaque(text, words),
      gaps: findGaps(text, { words, consumed, actions, claims }),
      hasNumbers,
      names: this.words.filter(isServerNameToken).map(({ value = 0 }) => value),
      hasTalk: this.words.some(isTalk),
    };
  }

  private word(): void {
    const word = this.words[this.at];
    if (!word) return;
    this.trigger = this.at;
    const who = this.referenceHere();
    if (who) {
      this.name(who.found, who.next);
      for (let at = this.trigger; at < this.at; at++) this.subjectWords.push(at);
      return;
    }
    this.at++;
    this.handlers[word.kind]?.(word);
  }

  /**
   * Parses a server reference at the current token. A bare number counts only if the context shows that it is a server.
   */
  private referenceHere() {
    const found = parseServerReference(this.words, this.at);
    const word = this.words[this.at];
    if (!found || !word) return undefined;
    if (word.kind !== "number" || found.found.any !== undefined || this.words[found.next - 1]?.kind === "name")
      return found;
    const next = this.words[found.next];
    const isPlural = /^(?:fail|crash|die|stop|are|were|go)\b/.test(next?.text ?? "");
    const says = [
      "is",
      "down",
      "leader",
      "observer",
      "back",
      "cut",
      "start",
      "inTurn",
      "all",
      "together",
      "pause",
      "joint",
    ];
    const isBeforeVerb = next !== undefined && says.includes(next.kind);
    const isExpected = this.awaits !== undefined || (this.subject?.meant === "leader" && !this.hasPredicate);
    if (found.found.sids.length > 1) {
      const isCounted = this.subject?.any === found.found.sids.length;
      return isBeforeVerb || isExpected || isCounted || this.subject?.sids.length ? found : undefined;
    }
    if (isPlural) return { found: { sids: [], any: word.value ?? 0 }, next: found.next };
    return isBeforeVerb || isExpected ? found : undefined;
  }

  private name(who: ServerReference, next: number): void {
    const from = this.at;
    this.subjectFrom = this.words[from]?.at ?? 0;
    const before = this.words[this.at - 1];
    const isJoined = before?.kind === "and" || (before?.kind === "sign" && before.text === ",");
    this.at = next;
    // In `the rack of server 3`, the subject remains the rack, which may hold other servers too.
    if (this.subject?.meant === "network" && !this.hasPredicate && before?.text === "of") return;
    if (this.subject?.meant === "newLeader" && !this.hasPredicate && !this.asksHere && who.sids.length === 1) {
      // The server is named as the election's result, as in `The winner is S3`.
      this.add({ says: "leader", sid: who.sids[0] ?? 0, isOutcome: true });
      this.subject = who;
      this.hasPredicate = true;
      return;
    }
    if (this.awaits === "observers" && who.sids.length > 0) {
      this.add({ says: "observers", sids: who.sids });
      this.awaits = undefined;
    } else if (this.awaits === "order" && who.sids.length > 1) {
      this.add({ says: "start", who, inOrder: true });
      this.awaits = undefined;
    } else if (
      this.subject?.meant === "leader" &&
      !this.hasPredicate &&
      before?.kind !== "and" &&
      who.sids.length > 0
    ) {
      const [sid = 0] = who.sids;
      // Take only the first sid, because more servers may follow: `leader S3 and S1 crash`, `the leader is S3 and S1
      // crashes`.
      this.at = from + 1;
      if (!this.asksHere) this.add({ says: "leader", sid });
      if (before?.kind === "is") this.hasPredicate = true;
      this.subject = { sids: [sid] };
      return;
    } else if (
      isJoined &&
      this.subject &&
      !this.hasPredicate &&
      this.subject.any === undefined &&
      who.any === undefined
    ) {
      this.subject = { ...this.subject, sids: [...new Set([...this.subject.sids, ...who.sids])] };
      return;
    } else if (this.subject && !this.hasPredicate && !this.isOrderAt(next)) {
      // A count next to a list of that many servers defines the ensemble: `3 servers: 1, 2 and 4`, or `S1, S2 and S4,
      // three servers`.
      const { subject } = this;
      if (subject.any !== undefined && subject.any === new Set(who.sids).size) {
        this.addPredicate({ says: "members", sids: who.sids });
        this.subject = who;
        return;
      }
      if (who.any !== undefined && who.any === subject.sids.length) {
        this.addPredicate({ says: "members", sids: subject.sids });
        return;
      }
    }
    this.finishSubject();
    this.subject = who;
  }

  /** Returns true if the list that ends before token `next` is marked as an order, as in `3、1、2 的顺序`. */
  private isOrderAt(next: number): boolean {
    return this.words.slice(next, next + 2).some(({ kind }) => kind === "inTurn");
  }

  /**
   * Finishes the sentence's current subject before the next one begins, and records what is only implied for it, such
   * as the crash of S3 in `S5 crashes, then S3`.
   */
  private finishSubject(): void {
    const { subject } = this;
    if (subject?.any !== undefined && !subject.isPart && !this.hasPredicate)
      this.addAboutSubject({ says: "count", count: subject.any });
    const isOpen =
      subject !== undefined && isSpecific(subject) && !this.hasPredicate && !this.hasTalk && !this.asksHere;
    const lastWord = this.subjectWords.at(-1);
    if (lastWord !== undefined && isInRemark(this.words, lastWord)) this.consumeSubject();
    const last = this.facts.findLast(({ says }) => says !== "count");
    // A subject without a verb repeats the previous event: `S5 crashes, then S3`, or `S5 crashes, and so does the
    // leader`.
    const isSame = this.isThen || this.isAlso;
    if (isOpen && isSame && last?.says === "event") {
      this.addAboutSubject({ says: "event", event: last.event, who: subject, isFurther: true });
      this.isThen = false;
    } else if (isOpen && isSame && last?.says === "start" && !last.inOrder)
      this.addAboutSubject({ says: "start", who: subject });
    else if (isOpen && (this.unknownFrom !== undefined || this.isAlso || last?.says === "event"))
      this.addAboutSubject({ says: "unsupported", isRecognized: false });
    // Reject a group of servers that has no verb of its own, as in "S1 crashes, then the rest".
    const isGroup =
      /^(?:followers|others|all|newLeader)$/.test(subject?.meant ?? "") && !this.hasPredicate && !this.hasTalk;
    if (isGroup && isSame && !this.asksHere && last !== undefined && actionFacts.has(last.says))
      this.addAboutSubject({ says: "unsupported", isRecognized: true });
    // Read "Who wins among S1 and S2?" as a statement that only S1 and S2 are up, which is checked later.
    const opener = this.words[(this.subjectWords[0] ?? 0) - 1]?.text ?? "";
    const isAmong = /^(?:among|between|of)$/.test(opener) || this.words[(lastWord ?? -2) + 1]?.text === "中";
    if (
      subject &&
      subject.sids.length > 1 &&
      this.isQuestion &&
      isAmong &&
      !this.facts.some((fact) => fact.end > this.subjectFrom)
    )
      this.addAboutSubject({ says: "up", who: subject });
    // Without a subject, keep the unknown words: they may apply to the next server, as in `a fire destroys S3`.
    if (subject !== undefined) this.unknownFrom = undefined;
    this.subject = undefined;
    this.subjectWords = [];
    this.hasPredicate = false;
    this.hasTalk = false;
    this.isAlso = false;
  }

  /** Returns true if the subject is followed by unknown words instead of a known predicate. */
  private isUnclear(): boolean {
    const isUnknown = this.unknownFrom !== undefined && this.unknownFrom > this.subjectFrom;
    return isUnknown && isSpecific(this.subject) && !this.hasPredicate && !this.hasTalk && !this.asksHere;
  }

  /** Records a parsed statement, and marks the subject and the tokens just read as used. */
  private add(content: Content): void {
    this.consume();
    this.addAboutSubject(content, this.trigger);
  }

  /**
   * Records a parsed statement, and marks only the subject's tokens as used. `origin` is the index of the token that
   * produced the statement.
   */
  private addAboutSubject(content: Content, origin = this.subjectWords[0] ?? this.trigger - 1): void {
    const isAboutOthers = (content.says === "zxid" || content.says === "epoch") && content.of.length === 0;
    if (!isAboutOthers) this.consumeSubject();
    if (actionFacts.has(content.says)) this.actions.push(origin);
    if (!/^(?:count|members|data|unsupported)$/.test(content.says) && !("isOutcome" in content))
      this.claims.push(origin);
    const last = this.words[this.at - 1];
    const end = last ? last.at + last.text.length : 0;
    this.facts.push({ ...content, at: this.words[origin]?.at ?? 0, end } as Fact);
  }

  private refuse(): void {
    this.addPredicate({ says: "unsupported", isRecognized: true });
  }

  private refuseUnknown(): void {
    this.addPredicate({ says: "unsupported", isRecognized: false });
  }

  /** Marks the tokens just read as used, so that they are not reported as not understood. */
  private consume(): void {
    for (let at = this.trigger; at < this.at; at++) this.consumed.add(at);
  }

  private consumeSubject(): void {
    for (const at of this.subjectWords) this.consumed.add(at);
  }

  /** Marks the pending "not" as used and clears it. Call this only after applying the negation. */
  private consumeNot(): void {
    if (this.isNot) this.consumed.add(this.notAt);
    this.isNot = false;
  }

  /**
   * Returns true if the words before the current verb name servers other than the parsed subject: "and another node
   * crashes".
   */
  private hasUnparsedSubject(): boolean {
    const { subject, words, trigger } = this;
    if (subject?.any !== undefined) return false;
    const before = clauseAround(words, trigger).filter((word) => words.indexOf(word) < trigger);
    const has = (...kinds: readonly TokenKind[]) => before.some(({ kind }) => kinds.includes(kind));
    // "A follower" and "half of the followers" are not all followers.
    if (subject?.meant === "followers")
      return (
        has("unit", "talk") ||
        before.some(({ text }) => /^(?:an?|one|一个)$/.test(text) || (text === "follower" && !has("all")))
      );
    if (subject?.meant === "all" || subject?.meant === "others") return has("follower", "observer", "talk");
    const isNamedHere =
      subject !== undefined &&
      before.some((word) => word.at === this.subjectFrom || this.subjectWords.includes(words.indexOf(word)));
    if (isNamedHere)
      return before.some(({ kind, at }) => at > this.subjectFrom && /^(?:follower|network|others)$/.test(kind));
    return before.some((word) => !connecting.has(word.kind) && !this.actions.includes(words.indexOf(word)));
  }

  /**
   * Records a statement about the sentence's subject. If the subject is a count ("five servers"), also records that
   * count.
   */
  private addPredicate(content: Content): void {
    if (this.subject?.any !== undefined && !this.subject.isPart && !this.hasPredicate)
      this.add({ says: "count", count: this.subject.any });
    this.add(content);
    this.hasPredicate = true;
  }

  private ask(): void {
    this.isAsked = true;
    this.asksHere = true;
  }

  private setSubjectByRole(meant: NonNullable<ServerReference["meant"]>, before = this.words[this.at - 2]): void {
    const isJoined = before?.kind === "and" && this.subject !== undefined && !this.hasPredicate;
    const { sids } = isJoined && this.subject ? this.subject : { sids: [] };
    if (!isJoined) this.finishSubject();
    this.subject = { sids, meant };
    this.subjectFrom = this.words[this.at - 1]?.at ?? 0;
  }

  /**
   * Records an event for the subject, or for the servers named after the verb: `S3 crashes`, `挂了2台`, `the loss of S3`.
   */
  private addEvent(event: ServerEventKind): void {
    const order = this.orderOfEvent();
    this.isThen = false;
    const isTogether = this.isNear("together");
    const { subject } = this;
    if (subject?.meant === "network") {
      this.refuse();
      return;
    }
    if (this.isNot) {
      if (isNamed(subject)) this.refuse();
      // Accept a negated event about unnamed servers, such as "The others do not fail", because it changes nothing.
      else if (subject?.any === undefined && subject?.meant !== "it") this.consume();
      this.consumeNot();
      return;
    }
    let who = subject;
    const isCountNext = parseServerReference(this.words, this.at)?.found.any !== undefined;
    if (isCountNext) this.finishSubject();
    if (!who || isCountNext) {
      while (["fill", "sign"].includes(this.words[this.at]?.kind ?? "") && this.words[this.at]?.text !== ",") this.at++;
      const following = parseServerReference(this.words, this.at);
      const { kind } = this.words[this.at] ?? {};
      const meant = kind === "leader" || kind === "it" ? kind : undefined;
      if (following || meant) {
        this.at = following?.next ?? this.at + 1;
        who = following?.found ?? { sids: [], ...(meant && { meant }) };
        // In `loses 2`, the bare number is a count of servers, not a sid.
        if (following && this.words[following.next - 1]?.kind === "number" && who.sids.length === 1)
          who = { sids: [], any: who.sids[0] ?? 0 };
      }
    }
    if ((!who && this.asksHere) || (who === subject && this.hasUnparsedSubject())) this.refuse();
    // A single word, such as "down" in `S3, down`, is part of a server list and not an event.
    else if (who || this.words.length > 1) {
      const inTurn = this.isNear("inTurn") ? (who?.sids ?? []) : [];
      const each: readonly ServerReference[] =
        inTurn.length > 1 ? inTurn.map((sid) => ({ sids: [sid] })) : [who ?? { sids: [], meant: "it" }];
      for (const one of each) this.add({ says: "event", event, who: one, ...order, ...(isTogether && { isTogether }) });
      this.subject = who;
    }
    this.hasPredicate = true;
  }

  /**
   * Returns what the words around the current event ("first", "then", "after") say about its order among the events.
   */
  private orderOfEvent(): Pick<Extract<Fact, { says: "event" }>, "isFurther" | "isBackReference" | "when"> {
    const clause = clauseAround(this.words, this.trigger);
    const from = this.words.indexOf(clause[0] as Token);
    const [opener = "", closer = ""] = [this.words[from - 1]?.text, this.words[from + clause.length]?.text];
    const has = (pattern: RegExp) => clause.some(({ text }) => pattern.test(text));
    const when = has(/^(?:first|最先|首先|最早|先)$/) ? "first" : has(/^(?:last|最晚)$/) ? "last" : undefined;
    return {
      isFurther: this.isThen || /^[又再]$/.test(opener) || has(/^(?:again|too|also|as well|也)$/),
      isBackReference: /^(?:after|once|when|since|because|if)$/.test(opener) || /^(?:[之以]?后|时)$/.test(closer),
      ...(when && { when }),
    };
  }

  /** Returns true if a token of this kind is in the same clause and within six tokens of the current position. */
  private isNear(kind: TokenKind): boolean {
    const isEnd = ({ kind: other, text }: Token) => other === "joint" || (other === "sign" && /[,:]/.test(text));
    const following = this.words.slice(this.at);
    const end = following.findIndex(isEnd);
    const before = this.words.slice(Math.max(this.at - 6, 0), this.at);
    const start = before.findLastIndex(isEnd);
    return [...before.slice(start + 1), ...following.slice(0, end === -1 ? 6 : Math.min(end, 6))].some(
      (word) => word.kind === kind,
    );
  }

  private field(says: "zxid" | "epoch" | "sid"): void {
    if (says !== "sid") this.lastField = says;
    let of = this.hasPredicate ? [] : (this.subject?.sids ?? []);
    const isIts = this.subject?.meant === "it" && !this.hasPredicate;
    const skip = () => {
      while (
        ["is", "fill", "all", "unit"].includes(this.words[this.at]?.kind ?? "") ||
        /^[:=]$/.test(this.words[this.at]?.text ?? "")
      )
        this.at++;
    };
    skip();
    if (this.words[this.at]?.kind === "name") {
      const who = parseServerReference(this.words, this.at);
      of = who?.found.sids ?? of;
      this.at = who?.next ?? this.at;
      skip();
    }
    if (this.words[this.at]?.kind !== "number") {
      // "S1 has the highest zxid" compares data without giving a value.
      const isCompared = clauseAround(this.words, this.trigger).some(({ kind }) => kind === "talk");
      if (says !== "sid" && isCompared && !this.asksHere && isSpecific(this.subject)) this.add({ says: "data" });
      return;
    }
    const { found: values, next } = parseNumberList(this.words, this.at);
    if (next === this.at) return;
    this.at = next;
    // In `Its zxid is 9`, "its" refers to the server that was named last.
    const last = this.words.slice(0, this.at - 1).findLast(isServerNameToken)?.value;
    if (isIts && of.length === 0 && values.length === 1) {
      if (last === undefined) {
        this.refuse();
        return;
      }
      of = [last];
    }
    // A single value applies to all servers only if the clause says "all". In "S1 starts with zxid 9", it does not.
    const isShared =
      this.subject?.sids.length === 1 && clauseAround(this.words, this.trigger).some(({ kind }) => kind === "all");
    const isAboutSome = isSpecific(this.subject) || this.subject?.isPart;
    if (says !== "sid" && of.length === 0 && values.length === 1 && isAboutSome && !isShared) return;
    this.addPredicate(says === "sid" ? { says: "members", sids: values } : { says, of, values });
  }

  /** The function that the sentence parser calls for each kind of token. Tokens of other kinds are skipped. */
  private readonly handlers: { readonly [kind in TokenKind]?: (word: Token) => void } = {
    leader: () => {
      const before = this.words[this.at - 2];
      const preceding = this.words.slice(0, this.at - 1).filter(({ kind }) => kind !== "fill");
      // Skip "leader" after "elected", which already recorded it: `S3 is elected as the leader, S1 and S2 follow`.
      if (preceding.findLast(({ kind }) => kind !== "is")?.kind === "elected" && this.hasPredicate) return;
      // Detect "is the leader" as a second verb of the same subject: `S3 wins the election and is the leader, S1 and S2
      // follow`.
      const own = preceding.slice(
        preceding.findLastIndex(({ kind, text }) => kind === "sign" && /[,:;]/.test(text)) + 1,
      );
      const isIt = this.subject?.meant === "it";
      const [one, ...more] = isIt ? [preceding.findLast(isServerNameToken)?.value] : (this.subject?.sids ?? []);
      const isPredicate =
        own.some(({ kind }) => kind === "is") &&
        ((this.hasPredicate && !this.isThen) || isIt) &&
        !this.asksHere &&
        !this.isNot;
      if (isPredicate && one !== undefined && more.length === 0) {
        if (!this.facts.some((fact) => fact.says === "leader" && fact.sid === one))
          this.add({ says: "leader", sid: one });
        this.hasPredicate = true;
        return;
      }
      const { subject } = this;
      const isOther = before?.kind === "and" || (this.hasPredicate && (this.isThen || before?.kind !== "is"));
      if (this.asksHere) {
        if (this.words[0]?.kind === "is") this.consumeSubject();
        this.hasPredicate = true;
      } else if (subject && subject.sids.length > 0 && !isOther) {
        const [sid = 0] = subject.sids;
        if (this.isNot) this.refuse();
        else if (subject.sids.length > 1) this.setSubjectByRole("leader");
        else this.add({ says: "leader", sid });
        this.hasPredicate = true;
      } else this.setSubjectByRole("leader");
      this.isNot = false;
    },
    elected: () => {
      const [sid, ...others] = this.subject?.sids ?? [];
      if (sid !== undefined && others.length === 0 && !this.asksHere && !this.isNot && !this.hasPredicate) {
        this.add({ says: "leader", sid, isOutcome: true });
        this.hasPredicate = true;
      } else if (this.subject === undefined && !this.asksHere) this.subject = { sids: [], meant: "newLeader" };
      this.hasTalk = true;
      this.isNot = false;
    },
    observer: () => {
      const { subject } = this;
      if (this.asksHere) return;
      this.consume();
      if (subject && subject.sids.length > 0 && !this.hasPredicate) {
        if (this.isNot) this.refuse();
        else this.add({ says: "observers", sids: subject.sids });
        this.hasPredicate = true;
      } else if (subject?.any !== undefined || subject?.meant !== undefined) this.refuse();
      else this.awaits = "observers";
    },
    follower: () => {
      // "S3 crashes, and a follower too" introduces another server.
      const isAnother =
        this.hasPredicate &&
        clauseAround(this.words, this.trigger).every(({ kind }) => /^(?:follower|fill|also|sign)$/.test(kind)) &&
        this.words[this.at]?.kind === "also";
      if (this.subject && this.subject.sids.length > 0 && !isAnother) {
        this.consumeSubject();
        this.hasPredicate = true;
      } else this.setSubjectByRole("followers");
    },
    it: () => {
      if (!this.subject || this.hasPredicate) this.setSubjectByRole("it");
    },
    others: () => {
      if (!this.subject || this.hasPredicate) this.setSubjectByRole("others");
    },
    all: () => {
      // "All" starts a new subject in `S3 leads, all servers restart`, but not in `S3 and S5 fail, both restart`.
      const [before, word] = this.words.slice(Math.max(0, this.at - 2), this.at).slice(-2);
      const isWhole = before?.kind === "kind" || ensembleNouns.test(word?.text ?? "");
      if (!this.subject || (this.hasPredicate && isWhole)) this.setSubjectByRole("all");
    },
    network: () => {
      if (!this.subject || this.hasPredicate) this.setSubjectByRole("network");
    },
    down: () => this.addEvent("fail"),
    lose: () => {
      // Skip the pronoun in `The cluster loses its leader`.
      while (this.words[this.at]?.kind === "it") this.at++;
      const isLeader = this.words.slice(this.at, this.at + 3).some(({ kind }) => kind === "leader");
      if (!parseServerReference(this.words, this.at) && !isLeader) {
        // Reject a named server that loses something other than a server, as in `S3 loses its rack`.
        if (isNamed(this.subject)) this.refuse();
        return;
      }
      this.finishSubject();
      this.addEvent("fail");
    },
    failure: () => {
      const isEvent = this.asksHere || this.words.some(({ kind }) => kind === "joint");
      if (this.words[this.at]?.text === "of" || (this.subject?.meant === "leader" && isEvent)) this.addEvent("fail");
    },
    back: () => this.addEvent("restart"),
    pause: () => {
      if (this.subject) this.addEvent("pause");
    },
    resume: () => this.addEvent("resume"),
    wipe: () => this.refuse(),
    write: () => {
      const isCounted = [this.at - 2, this.at, this.at + 1].some((at) => this.words[at]?.kind === "number");
      if (isCounted) this.refuse();
      this.hasTalk = true;
    },
    weight: () => {
      const isGiven = this.words.slice(this.at).some(({ kind }) => kind === "number");
      if (!isGiven && !this.subject?.sids.length) return;
      this.refuse();
      while (
        ["is", "fill", "number"].includes(this.words[this.at]?.kind ?? "") ||
        /^[,:=、]$/.test(this.words[this.at]?.text ?? "")
      )
        this.at++;
    },
    start: () => this.start(),
    inTurn: () => this.order(),
    first: () => this.markLastStart("first"),
    last: ({ text }) => this.markLastStart(text === "later" ? "later" : "last"),
    cut: () => this.cut(),
    split: () => this.split(),
    heal: () => {
      this.add({ says: "heal" });
      this.hasPredicate = true;
    },
    zxid: () => this.field("zxid"),
    epoch: () => this.field("epoch"),
    sid: () => this.field("sid"),
    ask: () => {
      const before = this.words.slice(0, this.at - 1).findLast(({ kind }) => kind !== "fill");
      // "Who" after a verb does not ask a question, as in `It learns who leads`.
      if (!this.isQuestion && before?.kind === "word" && /[a-z]s$/.test(before.text)) return;
      this.finishSubject();
      this.ask();
    },
    whether: () => {
      if (this.isQuestion) this.ask();
    },
    not: () => {
      this.isNot = true;
      this.notAt = this.trigger;
      // Negations such as "no data" and "not a majority" are safe to ignore. A negation about a particular server is
      // not.
      const clause = clauseAround(this.words, this.trigger);
      const isAboutQuorum = clause.some(({ text }) => /majority|quorum|过半|半数|多数/.test(text));
      const isAboutData =
        clause.some(({ text }) => /^(?:data|history|据)$/.test(text)) &&
        (!isSpecific(this.subject) || this.facts.at(-1)?.says === "members");
      // 不同 means "different", so its 不 is not a negation.
      const isIdiom = this.words[this.at]?.text === "同" && this.words[this.at - 1]?.text === "不";
      const isAboutNobody =
        !this.subject &&
        clause.every(({ kind, value }) => value === undefined && !/^(?:leader|zxid|epoch|kind)$/.test(kind));
      if (this.asksHere || isAboutQuorum || isAboutData || isAboutNobody || isIdiom) this.consume();
    },
    joint: () => {
      if (this.isUnclear()) this.refuseUnknown();
      // The subject carries over to the next clause until another server is named.
      this.asksHere = false;
      this.isNot = false;
      const isNext =
        this.words[this.at - 2]?.text === "," && /^(?:then|然后|接着|随后)$/.test(this.words[this.at - 1]?.text ?? "");
      const isThen = /^(?:then|然后|接着|随后)$/.test(this.words[this.at - 1]?.text ?? "");
      if (this.subject?.any !== undefined || (isNext && !this.hasPredicate)) this.finishSubject();
      else this.hasPredicate = this.subject !== undefined;
      this.isThen ||= isThen;
    },
    talk: () => {
      // A word about voting does not excuse an unknown verb before it, as in `S3 explodes during the election`.
      if (!this.isUnclear()) this.hasTalk = true;
    },
    up: () => {
      const { subject } = this;
      const following = subject ? undefined : parseServerReference(this.words, this.at);
      const who = subject ?? following?.found;
      this.at = following?.next ?? this.at;
      if (this.asksHere || !who) return;
      if (this.isNot && who.meant === "all") return;
      if (this.isNot) this.add({ says: "event", event: "fail", who });
      else if (who.meant !== "others" && who.meant !== "all") this.add({ says: "up", who });
      this.consumeNot();
      this.subject = who;
      this.hasPredicate = true;
    },
    data: ({ text }) => {
      if (!this.asksHere) this.add({ says: "data", isEqual: /same|一样/.test(text) });
      this.hasTalk = true;
      this.hasPredicate = this.subject !== undefined;
    },
    except: () => this.refuse(),
    work: () => {
      this.hasTalk = true;
    },
    also: () => {
      if (isSpecific(this.subject) && !this.hasPredicate) this.isAlso = true;
      else this.isThen = true;
    },
    number: ({ value = 0 }) => {
      const before = this.words.slice(0, this.at - 1).findLast(({ kind }) => kind !== "fill" && kind !== "is");
      const [sid, ...more] = this.hasPredicate ? [] : (this.subject?.sids ?? []);
      // An unlabelled number after a server continues the last field: `Server 1 has a zxid of 100, server 2 one of 90`.
      if (sid !== undefined && more.length === 0 && this.lastField !== undefined && before?.value === sid)
        this.addPredicate({ says: this.lastField, of: [sid], values: [value] });
      // A number is unexplained unless it is next to a word about voting, as in `3 votes` or `votes for 3`.
      else if (this.words[this.at]?.kind !== "talk" && before?.kind !== "talk") this.hasNumbers = true;
      else if (!/^(?:zxid|epoch)$/.test(this.words[this.at]?.kind ?? "")) this.consume();
    },
    word: ({ at }) => {
      this.unknownFrom ??= at;
    },
    sign: ({ text }) => {
      if (text === ",") this.isNot = false;
    },
  };

  private start(): void {
    const { subject } = this;
    if (this.asksHere) {
      // In a question such as "Who leads after startup?", the word for starting adds no step.
      if (!isSpecific(subject)) this.consume();
      return;
    }
    if (this.isNot) {
      if (subject && !this.hasUnparsedSubject()) this.add({ says: "absent", who: subject });
      this.consumeNot();
    } else if (
      this.awaits === "order" ||
      (subject?.meant === "it" && this.isNear("inTurn")) ||
      this.facts.some((fact) => fact.says === "start" && fact.inOrder && fact.who === subject)
    ) {
      // The start order is stated elsewhere in the sentence.
      this.consume();
    } else {
      const isLate =
        /join|加入/.test(this.words[this.at - 1]?.text ?? "") ||
        (this.words.some(({ kind, text }) => kind === "joint" && /^(?:after|once|[之以]?[后後])$/.test(text)) &&
          this.words.some(({ kind, text }) => kind === "elected" || /election|选举/.test(text)));
      const isLast = clauseAround(this.words, this.trigger).some(
        ({ kind, text }) => kind === "last" && text !== "later",
      );
      const when = isLast
        ? "last"
        : isLate || this.isNear("last")
          ? "later"
          : this.isNear("first")
            ? "first"
            : undefined;
      const following = subject && subject.any === undefined ? undefined : parseServerReference(this.words, this.at);
      // If servers follow the verb, as in `3 servers: start 1, then 2`, finish the earlier subject first.
      if (following) this.finishSubject();
      const who = following?.found ?? subject;
      this.at = following?.next ?? this.at;
      // Ignore a phrase such as "at startup" that names no server, because all servers start by default.
      if (
        !who &&
        !clauseAround(this.words, this.trigger).some(
          ({ kind, text }) => kind === "unit" || /^(?:an?|word)$/.test(text) || kind === "word",
        )
      )
        this.consume();
      // In "5 servers, start …", the count is not the subject of the verb.
      const isCountOnly =
        who === subject &&
        clauseAround(this.words, this.trigger).some(
          ({ at, value }) => value !== undefined && at > (this.words[this.trigger]?.at ?? 0),
        ) &&
        !this.isNear("inTurn") &&
        !this.isNear("zxid");
      if (who?.any !== undefined && isCountOnly) this.refuse();
      else if (who?.any !== undefined) this.add({ says: "count", count: who.any });
      const opener = this.words[this.words.indexOf(clauseAround(this.words, this.trigger)[0] as Token) - 1];
      const isFurther = opener?.kind === "joint" && /then|后|再|接着/.test(opener.text);
      if (who && who.any === undefined) this.add({ says: "start", who, isFurther, ...(when && { when }) });
    }
    this.hasPredicate = true;
  }

  private order(): void {
    const { subject } = this;
    const isDown = this.words.some(({ kind, value }, at) => {
      const [to, last] = this.words.slice(at + 1, at + 3);
      return /^(?:name|number)$/.test(kind) && to?.kind === "from" && (value ?? 0) > (last?.value ?? Infinity);
    });
    if (
      isDown ||
      /descending|reverse|highest|largest|biggest|最大|大到小|高到低|[倒逆]序/.test(
        this.words.map(({ text }) => text).join(""),
      )
    ) {
      this.refuse();
      return;
    }
    // Here the order applies to crashes, restarts or pauses rather than starts: `5号和4号先后宕机` ("5 and 4 crash in turn").
    if (subject && (this.isNear("down") || this.isNear("back") || this.isNear("pause"))) {
      if (subject.sids.length > 1) this.consume();
      return;
    }
    if (subject && subject.sids.length > 1) {
      const last = this.facts.at(-1);
      if (last?.says === "start" && last.who === subject) this.facts.pop();
      this.add({ says: "start", who: subject, inOrder: true });
    } else {
      while (
        ["is", "fill", "sign", "start"].includes(this.words[this.at]?.kind ?? "") &&
        this.words[this.at]?.text !== ","
      )
        this.at++;
      const list = parseServerReference(this.words, this.at);
      if (list && list.found.sids.length > 1) {
        this.at = list.next;
        this.add({ says: "start", who: list.found, inOrder: true });
      } else if (this.isNear("start")) {
        if (subject?.any !== undefined) this.add({ says: "count", count: subject.any });
        this.add({ says: "start", who: { sids: [], meant: "all" }, inOrder: true });
      }
    }
    this.hasPredicate = true;
  }

  /** Adds "first", "later" or "last" to the start that was just parsed, as in `S3 starts last`. */
  private markLastStart(when: "first" | "later" | "last"): void {
    const last = this.facts.at(-1);
    const isNext = this.words[this.at - 2]?.text === ",";
    if (last?.says === "start" && !last.inOrder && !last.when && this.hasPredicate && !isNext)
      this.facts.splice(-1, 1, { ...last, when });
  }

  private cut(): void {
    const { subject } = this;
    const isOneLink = /reach|see|hear|talk|communicate|通信/.test(this.words[this.at - 1]?.text ?? "");
    while (["from", "fill", "and"].includes(this.words[this.at]?.kind ?? "")) this.at++;
    const from = parseServerReference(this.words, this.at);
    if (from) this.at = from.next;
    else if (this.words[this.at]?.kind === "others") this.at++;
    const sides = [subject?.sids ?? [], ...(from ? [from.found.sids] : [])];
    if (!this.isNot && !from && (subject?.meant === "it" || subject?.meant === "leader"))
      this.addPredicate({ says: "split", sides: [[]], who: subject });
    else if (this.isNot || sides.some(({ length }) => length === 0)) this.refuse();
    else this.addPredicate({ says: "split", sides, ...(isOneLink && from && { isLink: true }) });
  }

  private split(): void {
    const groups: ServerReference[] = [];
    for (let at = this.at; at < this.words.length; at++) {
      const who = parseServerReference(this.words, at);
      if (who && who.found.any === undefined) {
        groups.push(who.found);
        at = who.next - 1;
        this.at = who.next;
      }
    }
    const [first, second, ...more] = groups;
    // If there is only one list, split it at its last "and": `into 1, 2 and 3, 4, 5` gives two sides.
    const { sids = [], before } = first ?? {};
    const sides = second ? groups.map((group) => group.sids) : [sids.slice(0, before), sids.slice(before)];
    if (this.isNot || !first || more.length > 8 || (!second && before === undefined)) this.refuse();
    else this.addPredicate({ says: "split", sides });
  }
}

/** Parses one sentence into statements such as "S3 crashes". `words` are the tokens of `text`. */
export function parseSentence(text: string, words: readonly Token[]): ParsedSentence {
  return new SentenceParser(words, text.includes("?")).read(text);
}
