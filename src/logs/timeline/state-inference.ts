import type { PeerState } from "../../trace/format/events.ts";
import type { Entry, LogRecord } from "../model/record.ts";

type Notification = Extract<Entry, { kind: "notification" }>;

/** How long a server with a quorum waits for a better vote before deciding, in ms (FastLeaderElection.finalizeWait). */
const finalizeMs = 200;

/** The kinds of log message that are about votes and their timeouts. */
const voteKinds: ReadonlySet<Entry["kind"]> = new Set([
  "notification",
  "timeout",
  "interval",
  "sending",
  "proposal",
  "counted",
] as const);

/** Tracks one server's state through its log, and infers missing start, election and state records from its votes. */
export class StateInference {
  readonly #sid: number;
  #logsStart = false;
  #logsLook = false;
  #logsState = false;
  #logsOtherEntries = false;
  #logsVotes = false;
  /**
   * The server's last "New election" log record, until its first own vote is seen. `#rounds` maps each such record to
   * that vote's electionEpoch.
   */
  #latest: LogRecord | undefined;
  readonly #rounds = new WeakMap<LogRecord, number>();

  #state: PeerState | undefined;
  /** True if the current election already has its "New election" record. */
  #isBegun = false;
  /**
   * True if the server logged that it stopped following or leading since the last election, so it has not restarted.
   */
  #hasLeft = false;
  /** The server's own last vote in this election. */
  #vote: Notification["vote"] | undefined;
  /** The electionEpoch of the server's latest own vote since its process started. */
  #round = 0;
  /** The last notification from each server in this election, including its own. */
  readonly #heard = new Map<number, Notification>();
  /** The last notification that the server logged in the current election. */
  #last: LogRecord | undefined;
  /**
   * Notifications held back because they may belong to this election or the next: they came after a pause in which the
   * server may have decided. The server's next own vote shows which.
   */
  readonly #held: LogRecord[] = [];
  /** The sids of the servers that are known to be voters. */
  readonly #voters = new Set<number>();
  /**
   * The highest number of votes for one candidate after which the server kept waiting. That number cannot be a
   * majority.
   */
  #tooFew = 1;

  constructor(sid: number) {
    this.#sid = sid;
    this.#voters.add(sid);
  }

  /** Previews a record to learn which kinds of lines this log has. Call it before `take`. */
  expect(record: LogRecord): void {
    const { entry } = record;
    if (entry.kind === "notification") {
      if (entry.state === "OBSERVING") this.#voters.delete(entry.from);
      else this.#voters.add(entry.from);
      if (this.#latest && !this.#logsStart && this.#isOwn(entry))
        this.#rounds.set(this.#latest, entry.vote.electionEpoch);
      if (this.#isOwn(entry)) this.#latest = undefined;
    } else if (!voteKinds.has(entry.kind)) this.#logsOtherEntries = true;
    this.#logsVotes ||= voteKinds.has(entry.kind);
    if (entry.kind === "start") this.#logsStart = true;
    else if (entry.kind === "state" || entry.kind === "phase") this.#logsState = true;
    else if (entry.kind === "look") {
      this.#logsLook = true;
      this.#latest = record;
    }
  }

  /**
   * Appends a record to `all`, preceded by any inferred records. An ambiguous record is held back until a later call.
   */
  take(record: LogRecord, all: LogRecord[]): void {
    if (this.#isUnclear(record)) {
      this.#held.push(record);
      return;
    }
    const unsaid = this.#before(record);
    if (unsaid.length > 0 || this.#held.length > 0) {
      // Emit an inferred FOLLOWING or LEADING record first, because the server decided before it received the held-back
      // notifications.
      const decided = unsaid.splice(0, unsaid[0]?.entry.kind === "state" ? 1 : 0);
      all.push(...decided, ...this.#held.splice(0), ...unsaid);
    }
    all.push(record);
  }

  /**
   * Checks whether a notification could belong to this election or the next, which can share an epoch after restarts.
   */
  #isUnclear({ entry, ms }: LogRecord): boolean {
    if (this.#logsState || this.#logsLook || !this.#isBegun || !this.#last) return false;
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
        // Infer a process start from the minNotificationInterval message, which is logged once at startup, if the log
        // has no start lines.
        return entry.which === "max" || this.#logsStart ? [] : [...this.#decide(record), ...this.#startAt(record)];
      case "look": {
        const isAgain = this.#impliesRestart(this.#rounds.get(record));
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
        return this.#inferLookFromState(record, entry.state);
      default:
        return [];
    }
  }

  /** Infers the start of an election from a LOOKING state, for logs that have only state lines and no votes. */
  #inferLookFromState(record: LogRecord, state: PeerState): LogRecord[] {
    const looks = state === "LOOKING" && this.#state !== "LOOKING" && !this.#logsLook && !this.#logsVotes;
    this.#state = state;
    return looks ? [{ ...record, entry: { kind: "look", zxid: null } }] : [];
  }

  /**
   * Returns the log records that remain at the end of the log: an inferred final state, and any notifications held
   * back.
   */
  finish(): LogRecord[] {
    // Infer a final decision only if the server itself voted for the majority's candidate. Otherwise nothing shows that
    // it joined that leader.
    const isChosen = this.#vote !== undefined && this.#vote.leader === this.#majority();
    return [...(isChosen ? this.#decide(undefined) : []), ...this.#held];
  }

  /** Handles a notification received while the server is not LOOKING. */
  #hear(record: LogRecord, { myState }: Notification): LogRecord[] {
    // Ignore the state in a notification that arrives before the server's own first vote: the receiver thread may still
    // log the state from before the election.
    const isLate = this.#state === "LOOKING" && this.#vote === undefined && myState !== "OBSERVING";
    const isNews = this.#state === undefined || this.#state === "LOOKING";
    return this.#logsState || isLate || !isNews ? [] : [this.#become(myState, record)];
  }

  /** Handles a notification, possibly the server's own, received while it is LOOKING. */
  #look(record: LogRecord, heard: Notification): LogRecord[] {
    const { vote } = heard;
    const { leader, electionEpoch } = vote;
    const unsaid: LogRecord[] = [];
    const isLater = record.ms >= (this.#last?.ms ?? record.ms) + finalizeMs;
    if (electionEpoch > this.#round && isLater) unsaid.push(...this.#decide(record));
    if (this.#isOwn(heard)) {
      // A server that sends its previous vote again is resending it, not starting a new election: its zxid or an epoch
      // would have changed if it had found a leader in between.
      const isSame = this.#vote !== undefined && isEqual(vote, this.#vote);
      if (isSame && isLater) this.#wait();
      // A server's vote for itself starts a new election, unless it only raised its electionEpoch to match a vote that
      // it received.
      const follows = electionEpoch > this.#round && this.#hasHeard(electionEpoch);
      const isFirst = leader === this.#sid && !isSame && !follows;
      if (isFirst && this.#vote && !this.#logsLook)
        unsaid.push(...this.#decide(record, !this.#impliesRestart(electionEpoch)));
      if (isFirst && this.#vote && !this.#logsLook && !this.#logsState) this.#isBegun = false;
      if (!this.#isBegun && this.#begins(vote, record)) {
        if (this.#impliesRestart(electionEpoch)) unsaid.push(...this.#startAt(record));
        unsaid.push({ ...record, entry: { kind: "look", zxid: vote.zxid, isInferred: true } });
        this.#begin();
      }
      this.#vote = vote;
      this.#round = electionEpoch;
    }
    // Remember the received votes only if the log does not show when elections begin and end, because they are then
    // needed to infer that.
    if (!this.#logsState || !this.#logsLook) this.#heard.set(heard.from, heard);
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

  /** Checks whether an electionEpoch reveals an unlogged restart. Within one process, it only increases. */
  #impliesRestart(round: number | undefined): boolean {
    return !this.#logsStart && !this.#hasLeft && round !== undefined && round <= this.#round;
  }

  /** Checks whether the server's own vote is the first of an election whose start is not logged. */
  #begins({ leader }: Notification["vote"], { tickMs }: LogRecord): boolean {
    if (this.#state === "LOOKING") return true;
    // If the log also has other messages and timestamps, it may begin in the middle of an election, so its first vote
    // is not treated as a start. Votes without timestamps are assumed to be a deliberate excerpt.
    const isCut = this.#logsOtherEntries && tickMs !== Number.POSITIVE_INFINITY;
    return this.#state === undefined ? !isCut && leader === this.#sid : !this.#logsLook && !this.#logsState;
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
    return [{ ...record, entry: { kind: "start", isInferred: true } }];
  }

  #start(): void {
    this.#end(undefined);
    this.#round = 0;
  }

  /** Records that the server kept waiting, so its current vote count is not a majority. */
  #wait(): void {
    this.#tooFew = Math.max(this.#tooFew, this.#topCandidate()[1]);
  }

  /**
   * Infers an unlogged decision if the server has received a majority.
   *
   * @param isSure true if the server must have decided, because it is starting another election
   */
  #decide(next: LogRecord | undefined, isSure = false): LogRecord[] {
    if (this.#logsState || this.#state !== "LOOKING" || !this.#last) return [];
    const [most, count] = this.#topCandidate();
    const leader = this.#majority() ?? (isSure && count > 1 ? most : undefined);
    if (leader === undefined) return [];
    return [this.#become(leader === this.#sid ? "LEADING" : this.#vote ? "FOLLOWING" : "OBSERVING", next)];
  }

  /** Returns the candidate that has a majority of the received votes, if any. */
  #majority(): number | undefined {
    const [leader, count] = this.#topCandidate();
    return count > this.#tooFew && 2 * count > this.#voters.size ? leader : undefined;
  }

  /** Returns the candidate with the most received votes, and their number. */
  #topCandidate(): [leader: number | undefined, count: number] {
    const counts = new Map<number, number>();
    for (const { vote, from } of this.#heard.values()) {
      if (vote.leader !== null && this.#voters.has(from)) counts.set(vote.leader, (counts.get(vote.leader) ?? 0) + 1);
    }
    return [...counts].sort(([, one], [, other]) => other - one)[0] ?? [undefined, 0];
  }

  /** Creates an inferred state record, timed between the election's last record and `next`. */
  #become(state: PeerState, next: LogRecord | undefined): LogRecord {
    const last = this.#last ?? next;
    if (!last) throw new Error("a server found a leader in no line");
    this.#end(state);
    const ms = Math.min(last.ms + (last.tickMs === undefined ? finalizeMs : 0), next?.ms ?? Number.POSITIVE_INFINITY);
    return { ...last, ms, entry: { kind: "state", state, isInferred: true } };
  }
}

function isEqual(one: Notification["vote"], other: Notification["vote"]): boolean {
  const { leader, zxid, peerEpoch, electionEpoch } = other;
  return (
    one.leader === leader && one.zxid === zxid && one.peerEpoch === peerEpoch && one.electionEpoch === electionEpoch
  );
}
