import type { PeerState } from "../../trace/format/events.ts";
import type { Entry, LogRecord } from "../model/record.ts";

type Notification = Extract<Entry, { kind: "notification" }>;

/** Who has a quorum waits so long for a better vote before it decides (FastLeaderElection.finalizeWait), in ms. */
const finalizeMs = 200;

/** What servers tell each other, and how long they wait for that. */
const ofVotes: ReadonlySet<Entry["kind"]> = new Set([
  "notification",
  "timeout",
  "interval",
  "sending",
  "proposal",
  "counted",
] as const);

/** What one server does, as far as its log shows it: what is said is followed, and what is not is found out from its votes. */
export class StateInference {
  readonly #sid: number;
  #saysStart = false;
  #saysLook = false;
  #saysState = false;
  #saysMore = false;
  #saysVotes = false;
  /** The last "New election" that was read, and the round in which each of them votes first. */
  #latest: LogRecord | undefined;
  readonly #rounds = new WeakMap<LogRecord, number>();

  #state: PeerState | undefined;
  /** Whether the election that goes on has its "New election". */
  #isBegun = false;
  /** Whether it says that it gave up its leader, or its office, since the last election: its process goes on then. */
  #hasLeft = false;
  /** Its own last vote in this election. */
  #vote: Notification["vote"] | undefined;
  /** The last round of its process. */
  #round = 0;
  /** By sid: what it heard in this election, itself included. */
  readonly #heard = new Map<number, Notification>();
  /** The last line of this election. */
  #last: LogRecord | undefined;
  /** Heard after a pause in which it may have decided: its own next vote shows to which election they belong. */
  readonly #held: LogRecord[] = [];
  /** Who may vote. */
  readonly #voters = new Set<number>();
  /** With so many votes for one server it went on waiting: they are no majority, whoever the others are. */
  #tooFew = 1;

  constructor(sid: number) {
    this.#sid = sid;
    this.#voters.add(sid);
  }

  /** Notes what the log says, before any of it is taken. */
  expect(record: LogRecord): void {
    const { entry } = record;
    if (entry.kind === "notification") {
      if (entry.state === "OBSERVING") this.#voters.delete(entry.from);
      else this.#voters.add(entry.from);
      if (this.#latest && !this.#saysStart && this.#isOwn(entry))
        this.#rounds.set(this.#latest, entry.vote.electionEpoch);
      if (this.#isOwn(entry)) this.#latest = undefined;
    } else if (!ofVotes.has(entry.kind)) this.#saysMore = true;
    this.#saysVotes ||= ofVotes.has(entry.kind);
    if (entry.kind === "start") this.#saysStart = true;
    else if (entry.kind === "state" || entry.kind === "phase") this.#saysState = true;
    else if (entry.kind === "look") {
      this.#saysLook = true;
      this.#latest = record;
    }
  }

  /**
   * The next record, after what the log does not say of the time before it; later, where that is not clear yet.
   *
   * @param all to which they are added
   */
  take(record: LogRecord, all: LogRecord[]): void {
    if (this.#isUnclear(record)) {
      this.#held.push(record);
      return;
    }
    const unsaid = this.#before(record);
    if (unsaid.length > 0 || this.#held.length > 0) {
      // It decided before it heard them.
      const decided = unsaid.splice(0, unsaid[0]?.entry.kind === "state" ? 1 : 0);
      all.push(...decided, ...this.#held.splice(0), ...unsaid);
    }
    all.push(record);
  }

  /** Whether it may be of this election or of the next one, which has the same round where servers were started again. */
  #isUnclear({ entry, ms }: LogRecord): boolean {
    if (this.#saysState || this.#saysLook || !this.#isBegun || !this.#last) return false;
    if (entry.kind !== "notification" || entry.myState !== "LOOKING" || this.#isOwn(entry)) return false;
    const isLater = this.#held.length > 0 || ms >= this.#last.ms + finalizeMs;
    return isLater && entry.vote.electionEpoch <= this.#round && this.#majority() !== undefined;
  }

  #before(record: LogRecord): LogRecord[] {
    const { entry } = record;
    switch (entry.kind) {
      case "notification":
        return entry.myState === "LOOKING" ? this.#look(record, entry) : this.#hear(record, entry);
      case "start":
        this.#start();
        return [];
      case "interval":
        // A process says it once, when it starts.
        return entry.which === "max" || this.#saysStart ? [] : [...this.#decide(record), ...this.#startAt(record)];
      case "look": {
        const isAgain = this.#isAgain(this.#rounds.get(record));
        const unsaid = [...this.#decide(record, !isAgain), ...(isAgain ? this.#startAt(record) : [])];
        this.#begin();
        return unsaid;
      }
      case "timeout":
        this.#wait();
        return [];
      case "left":
        this.#hasLeft = true;
        return [];
      case "state":
      case "phase":
        if (entry.state !== "LOOKING") this.#end(entry.state);
        else if (this.#state !== "LOOKING") this.#isBegun = false;
        return this.#looksMutely(record, entry.state);
      default:
        return [];
    }
  }

  /** Only its states are in the log: what it votes is not known. */
  #looksMutely(record: LogRecord, state: PeerState): LogRecord[] {
    const looks = state === "LOOKING" && this.#state !== "LOOKING" && !this.#saysLook && !this.#saysVotes;
    this.#state = state;
    return looks ? [{ ...record, entry: { kind: "look", zxid: null } }] : [];
  }

  /** The log has come to its end. */
  finish(): LogRecord[] {
    // Of a leader that others have found already nothing shows that it followed, too.
    const isChosen = this.#vote !== undefined && this.#vote.leader === this.#majority();
    return [...(isChosen ? this.#decide(undefined) : []), ...this.#held];
  }

  /** It hears somebody while it has a leader. */
  #hear(record: LogRecord, { myState }: Notification): LogRecord[] {
    // Another thread may write so of before it began to look, until its own vote comes.
    const isLate = this.#state === "LOOKING" && this.#vote === undefined && myState !== "OBSERVING";
    const isNews = this.#state === undefined || this.#state === "LOOKING";
    return this.#saysState || isLate || !isNews ? [] : [this.#become(myState, record)];
  }

  /** It hears somebody, or itself, while it looks for a leader. */
  #look(record: LogRecord, heard: Notification): LogRecord[] {
    const { vote } = heard;
    const { leader, electionEpoch } = vote;
    const unsaid: LogRecord[] = [];
    const isLater = record.ms >= (this.#last?.ms ?? record.ms) + finalizeMs;
    if (electionEpoch > this.#round && isLater) unsaid.push(...this.#decide(record));
    if (this.#isOwn(heard)) {
      // Its writes and its epoch are others after it has had a leader.
      const isSame = this.#vote !== undefined && isEqual(vote, this.#vote);
      if (isSame && isLater) this.#wait();
      // A vote for itself is its first, unless it only follows others into a newer election.
      const follows = electionEpoch > this.#round && this.#hasHeard(electionEpoch);
      const isFirst = leader === this.#sid && !isSame && !follows;
      if (isFirst && this.#vote && !this.#saysLook) unsaid.push(...this.#decide(record, !this.#isAgain(electionEpoch)));
      if (isFirst && this.#vote && !this.#saysLook && !this.#saysState) this.#isBegun = false;
      if (!this.#isBegun && this.#begins(vote, record)) {
        if (this.#isAgain(electionEpoch)) unsaid.push(...this.#startAt(record));
        unsaid.push({ ...record, entry: { kind: "look", zxid: vote.zxid, isUnsaid: true } });
        this.#begin();
      }
      this.#vote = vote;
      this.#round = electionEpoch;
    }
    // Where the log says when elections begin and end, nothing is concluded from these.
    if (!this.#saysState || !this.#saysLook) this.#heard.set(heard.from, heard);
    this.#last = record;
    return unsaid;
  }

  #isOwn({ from, state, myState }: Notification): boolean {
    return from === this.#sid && state === "LOOKING" && myState === "LOOKING";
  }

  #hasHeard(electionEpoch: number): boolean {
    return [...this.#heard.values()].some(
      ({ from, vote }) => from !== this.#sid && vote.electionEpoch >= electionEpoch,
    );
  }

  /** Whether another process begins with that round, and the log does not say that it starts: rounds go up. */
  #isAgain(round: number | undefined): boolean {
    return !this.#saysStart && !this.#hasLeft && round !== undefined && round <= this.#round;
  }

  /** Whether its own vote is the first of an election that the log does not begin. */
  #begins({ leader }: Notification["vote"], { tickMs }: LogRecord): boolean {
    if (this.#state === "LOOKING") return true;
    // A log with other lines may be cut off in the middle of an election; lines pasted without their times are what somebody chose.
    const isCut = this.#saysMore && tickMs !== Number.POSITIVE_INFINITY;
    return this.#state === undefined ? !isCut && leader === this.#sid : !this.#saysLook && !this.#saysState;
  }

  #begin(): void {
    this.#state = "LOOKING";
    this.#isBegun = true;
    this.#hasLeft = false;
    this.#vote = undefined;
  }

  #end(state: PeerState | undefined): void {
    this.#state = state;
    this.#isBegun = false;
    this.#vote = undefined;
    if (this.#heard.size > 0) this.#heard.clear();
    this.#last = undefined;
  }

  #startAt(record: LogRecord): LogRecord[] {
    this.#start();
    return [{ ...record, entry: { kind: "start", isUnsaid: true } }];
  }

  #start(): void {
    this.#end(undefined);
    this.#round = 0;
  }

  /** It goes on waiting. */
  #wait(): void {
    this.#tooFew = Math.max(this.#tooFew, this.#most()[1]);
  }

  /**
   * It has decided, where it does not say so, if it has heard a majority.
   *
   * @param isSure whether it must have, for it looks for a leader anew
   */
  #decide(next: LogRecord | undefined, isSure = false): LogRecord[] {
    if (this.#saysState || this.#state !== "LOOKING" || !this.#last) return [];
    const [most, count] = this.#most();
    const leader = this.#majority() ?? (isSure && count > 1 ? most : undefined);
    if (leader === undefined) return [];
    return [this.#become(leader === this.#sid ? "LEADING" : this.#vote ? "FOLLOWING" : "OBSERVING", next)];
  }

  /** For whom it has heard a majority. */
  #majority(): number | undefined {
    const [leader, count] = this.#most();
    return count > this.#tooFew && 2 * count > this.#voters.size ? leader : undefined;
  }

  /** For whom it has heard the most votes, and how many. */
  #most(): [leader: number | undefined, count: number] {
    const counts = new Map<number, number>();
    for (const { vote, from } of this.#heard.values()) {
      if (vote.leader !== null && this.#voters.has(from)) counts.set(vote.leader, (counts.get(vote.leader) ?? 0) + 1);
    }
    return [...counts].sort(([, one], [, other]) => other - one)[0] ?? [undefined, 0];
  }

  /** It has found a leader: after the last line of the election, and before the next. */
  #become(state: PeerState, next: LogRecord | undefined): LogRecord {
    const last = this.#last ?? next;
    if (!last) throw new Error("a server found a leader in no line");
    this.#end(state);
    const ms = Math.min(last.ms + (last.tickMs === undefined ? finalizeMs : 0), next?.ms ?? Number.POSITIVE_INFINITY);
    return { ...last, ms, entry: { kind: "state", state, isUnsaid: true } };
  }
}

function isEqual(one: Notification["vote"], other: Notification["vote"]): boolean {
  const { leader, zxid, peerEpoch, electionEpoch } = other;
  return (
    one.leader === leader && one.zxid === zxid && one.peerEpoch === peerEpoch && one.electionEpoch === electionEpoch
  );
}
