import type { PeerState } from "../../trace/format/events.ts";
import type { Entry, LogRecord } from "../model/log-record-types.ts";

type Notification = Extract<Entry, { kind: "notification" }>;

/** How long a server with a quorum waits for a better vote before deciding, in ms (FastLeaderElection.finalizeWait). */
const finalizeMs = 200;

const voteKinds: ReadonlySet<Entry["kind"]> = new Set([
  "notification",
  "timeout",
  "interval",
  "sending",
  "proposal",
  "counted",
] as const);

/**
 * Fills the gaps in one server's log. It uses the logged votes to infer when the server started, began an election, or
 * found a leader.
 */
export class StateInference {
  readonly #sid: number;
  #logsStart = false;
  #logsNewElection = false;
  #logsState = false;
  #logsOtherEntries = false;
  #logsVotes = false;
  /**
   * The last "New election" line in this server's log. That line does not show the election's number (electionEpoch),
   * so it is kept here until this server's next vote supplies the number.
   */
  #electionAwaitingVote: LogRecord | undefined;
  readonly #rounds = new WeakMap<LogRecord, number>();

  #state: PeerState | undefined;
  /** True once the current election has a "New election" record, logged or inferred. */
  #hasElectionStartRecord = false;
  /**
   * True if the server has logged that it stopped following or leading. A new election is then expected, and is not
   * treated as a sign of an unlogged restart.
   */
  #hasLeft = false;
  /** The server's own last vote in this election. */
  #vote: Notification["vote"] | undefined;
  /** The electionEpoch of the server's last vote, or 0 after a restart. */
  #round = 0;
  /** The last notification from each server in this election, including its own. */
  readonly #lastVoteBySender = new Map<number, Notification>();
  /** The last notification that the server logged in the current election. */
  #last: LogRecord | undefined;
  /**
   * Received votes that may belong to either the current election or the next one. They wait here, and are added to the
   * output once a later log record shows which.
   */
  readonly #held: LogRecord[] = [];
  readonly #voters = new Set<number>();
  /**
   * The highest vote count that is known to be too small for a quorum. For example, if a candidate has 2 votes and the
   * log shows the server still waiting for more, then 2 is too small.
   */
  #maxMinorityCount = 1;

  constructor(sid: number) {
    this.#sid = sid;
    this.#voters.add(sid);
  }

  /**
   * Looks at a log record in advance, to learn what this server's log contains. For example, if the log has its own
   * "New election" lines, they need not be guessed from the votes.
   *
   * Call it for each record before passing that record to `take`.
   */
  preview(record: LogRecord): void {
    const { entry } = record;
    if (entry.kind === "notification") {
      if (entry.state === "OBSERVING") this.#voters.delete(entry.from);
      else this.#voters.add(entry.from);
      if (this.#electionAwaitingVote && !this.#logsStart && this.#isOwn(entry))
        this.#rounds.set(this.#electionAwaitingVote, entry.vote.electionEpoch);
      if (this.#isOwn(entry)) this.#electionAwaitingVote = undefined;
    } else if (!voteKinds.has(entry.kind)) this.#logsOtherEntries = true;
    this.#logsVotes ||= voteKinds.has(entry.kind);
    if (entry.kind === "start") this.#logsStart = true;
    else if (entry.kind === "state" || entry.kind === "phase") this.#logsState = true;
    else if (entry.kind === "look") {
      this.#logsNewElection = true;
      this.#electionAwaitingVote = record;
    }
  }

  /**
   * Appends a log record to `all`. If the record reveals an event that the log omits, such as a restart, a record for
   * that event is appended first.
   *
   * A received vote may belong to the current election or the next one. Such a vote is appended by a later call, once
   * that is clear.
   */
  take(record: LogRecord, all: LogRecord[]): void {
    if (this.#isUnclear(record)) {
      this.#held.push(record);
      return;
    }
    const inferred = this.#inferBefore(record);
    if (inferred.length > 0 || this.#held.length > 0) {
      // Output the records in time order:
      // 1. The result of the previous election, such as FOLLOWING, if the log omits it and it had to be guessed.
      // 2. The received votes that were waiting in `#held`.
      // 3. Any other events that the log omits, such as a restart.
      const decided = inferred.splice(0, inferred[0]?.entry.kind === "state" ? 1 : 0);
      all.push(...decided, ...this.#held.splice(0), ...inferred);
    }
    all.push(record);
  }

  /**
   * Returns true if it is unclear whether a notification belongs to the current election or to the next one. After a
   * restart, two elections can have the same electionEpoch.
   */
  #isUnclear({ entry, ms }: LogRecord): boolean {
    if (this.#logsState || this.#logsNewElection || !this.#hasElectionStartRecord || !this.#last) return false;
    if (entry.kind !== "notification" || entry.myState !== "LOOKING" || this.#isOwn(entry)) return false;
    const isLater = this.#held.length > 0 || ms >= this.#last.ms + finalizeMs;
    return isLater && entry.vote.electionEpoch <= this.#round && this.#majority() !== undefined;
  }

  #inferBefore(record: LogRecord): LogRecord[] {
    const { entry } = record;
    switch (entry.kind) {
      case "notification":
        return entry.myState === "LOOKING"
          ? this.#receiveWhileLooking(record, entry)
          : this.#receiveWhileNotLooking(record, entry);
      case "start":
        this.#start();
        return [];
      case "interval":
        // Infer a server start from the minNotificationInterval message, which is logged only at startup.
        return entry.which === "max" || this.#logsStart ? [] : [...this.#decide(record), ...this.#startAt(record)];
      case "look": {
        const isRestart = this.#impliesRestart(this.#rounds.get(record));
        const inferred = [...this.#decide(record, !isRestart), ...(isRestart ? this.#startAt(record) : [])];
        this.#begin();
        return inferred;
      }
      case "timeout":
        this.#noteStillWaiting();
        return [];
      case "left":
        this.#hasLeft = true;
        return [];
      case "state":
      case "phase":
        if (entry.state !== "LOOKING") this.#end(entry.state);
        else if (this.#state !== "LOOKING") this.#hasElectionStartRecord = false;
        return this.#inferLookFromState(record, entry.state);
      default:
        return [];
    }
  }

  /**
   * Creates a "New election" record when a log line shows that the server has become LOOKING. This is only needed for
   * logs that have neither votes nor real "New election" lines.
   */
  #inferLookFromState(record: LogRecord, state: PeerState): LogRecord[] {
    const startsLooking =
      state === "LOOKING" && this.#state !== "LOOKING" && !this.#logsNewElection && !this.#logsVotes;
    this.#state = state;
    return startsLooking ? [{ ...record, entry: { kind: "look", zxid: null } }] : [];
  }

  /**
   * Returns the last records to add when a server's log has ended. These are the server's final state, if it must be
   * guessed from the votes, and any received votes that have not been output yet.
   */
  finish(): LogRecord[] {
    // The log may end in the middle of an election. Assume that the election finished only if this server's last vote
    // agrees with the majority.
    const isChosen = this.#vote !== undefined && this.#vote.leader === this.#majority();
    return [...(isChosen ? this.#decide(undefined) : []), ...this.#held];
  }

  /** Handles a notification received while the server is not LOOKING. */
  #receiveWhileNotLooking(record: LogRecord, { myState }: Notification): LogRecord[] {
    // ZooKeeper logs the receiver's own state with each received vote. Just after an election starts, that can still be
    // the old state. So ignore it until the server has cast its own vote.
    const isStaleState = this.#state === "LOOKING" && this.#vote === undefined && myState !== "OBSERVING";
    const isStateChange = this.#state === undefined || this.#state === "LOOKING";
    return this.#logsState || isStaleState || !isStateChange ? [] : [this.#inferState(myState, record)];
  }

  /** Handles a notification that the server received while LOOKING. The notification may be the server's own vote. */
  #receiveWhileLooking(record: LogRecord, heard: Notification): LogRecord[] {
    const { vote } = heard;
    const { leader, electionEpoch } = vote;
    const inferred: LogRecord[] = [];
    const isLater = record.ms >= (this.#last?.ms ?? record.ms) + finalizeMs;
    if (electionEpoch > this.#round && isLater) inferred.push(...this.#decide(record));
    if (this.#isOwn(heard)) {
      // A waiting server sends the same vote again and again. Do not mistake that for a new election.
      const isSame = this.#vote !== undefined && isEqual(vote, this.#vote);
      if (isSame && isLater) this.#noteStillWaiting();
      // Whether the server is catching up with a peer's higher electionEpoch, rather than starting an election itself.
      const adoptsEpoch = electionEpoch > this.#round && this.#hasHeard(electionEpoch);
      const isFirst = leader === this.#sid && !isSame && !adoptsEpoch;
      if (isFirst && this.#vote && !this.#logsNewElection)
        inferred.push(...this.#decide(record, !this.#impliesRestart(electionEpoch)));
      if (isFirst && this.#vote && !this.#logsNewElection && !this.#logsState) this.#hasElectionStartRecord = false;
      if (!this.#hasElectionStartRecord && this.#startsElection(vote, record)) {
        if (this.#impliesRestart(electionEpoch)) inferred.push(...this.#startAt(record));
        inferred.push({ ...record, entry: { kind: "look", zxid: vote.zxid, isInferred: true } });
        this.#begin();
      }
      this.#vote = vote;
      this.#round = electionEpoch;
    }
    // The received votes are used only to guess missing log lines. So store them only if the log lacks "New election"
    // lines or lacks state lines such as "FOLLOWING".
    if (!this.#logsState || !this.#logsNewElection) this.#lastVoteBySender.set(heard.from, heard);
    this.#last = record;
    return inferred;
  }

  #isOwn({ from, state, myState }: Notification): boolean {
    return from === this.#sid && state === "LOOKING" && myState === "LOOKING";
  }

  #hasHeard(electionEpoch: number): boolean {
    return [...this.#lastVoteBySender.values()].some(
      ({ from, vote }) => from !== this.#sid && vote.electionEpoch >= electionEpoch,
    );
  }

  /**
   * Detects a server restart that the log does not show. A running server increases its electionEpoch for every new
   * election. So if `round`, the new electionEpoch, has not increased, the server must have restarted.
   */
  #impliesRestart(round: number | undefined): boolean {
    return !this.#logsStart && !this.#hasLeft && round !== undefined && round <= this.#round;
  }

  /**
   * Checks whether a vote that this server cast is its first in a new election. This finds the start of an election if
   * the log has no "New election" line for it.
   */
  #startsElection({ leader }: Notification["vote"], { tickMs }: LogRecord): boolean {
    if (this.#state === "LOOKING") return true;
    // A real log file can begin in the middle of an election, because of log rotation. Input with only votes, or
    // without timestamps, was probably pasted by the user. Assume that such input begins at the start of an election.
    const mayBeginMidElection = this.#logsOtherEntries && tickMs !== Number.POSITIVE_INFINITY;
    return this.#state === undefined
      ? !mayBeginMidElection && leader === this.#sid
      : !this.#logsNewElection && !this.#logsState;
  }

  #begin(): void {
    this.#state = "LOOKING";
    this.#hasElectionStartRecord = true;
    this.#hasLeft = false;
    this.#vote = undefined;
  }

  #end(state: PeerState | undefined): void {
    this.#state = state;
    this.#hasElectionStartRecord = false;
    this.#vote = undefined;
    if (this.#lastVoteBySender.size > 0) this.#lastVoteBySender.clear();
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

  /**
   * Remembers that the best candidate's current number of votes is not enough for a quorum. Call it when the log shows
   * that the server is still waiting for votes.
   */
  #noteStillWaiting(): void {
    this.#maxMinorityCount = Math.max(this.#maxMinorityCount, this.#topCandidate()[1]);
  }

  /**
   * Works out from the logged votes who won an election. Returns a record with this server's new state, such as
   * FOLLOWING, or an empty list if the winner is unclear.
   *
   * @param isSure true if the election has certainly ended. Someone must then have won, so the best candidate is
   *   accepted even without a visible majority. It still needs at least two votes.
   */
  #decide(next: LogRecord | undefined, isSure = false): LogRecord[] {
    if (this.#logsState || this.#state !== "LOOKING" || !this.#last) return [];
    const [topCandidate, count] = this.#topCandidate();
    const leader = this.#majority() ?? (isSure && count > 1 ? topCandidate : undefined);
    if (leader === undefined) return [];
    return [this.#inferState(leader === this.#sid ? "LEADING" : this.#vote ? "FOLLOWING" : "OBSERVING", next)];
  }

  /** Returns the sid that a majority of the voters vote for in the current election, if there is one. */
  #majority(): number | undefined {
    const [leader, count] = this.#topCandidate();
    return count > this.#maxMinorityCount && 2 * count > this.#voters.size ? leader : undefined;
  }

  #topCandidate(): [leader: number | undefined, count: number] {
    const counts = new Map<number, number>();
    for (const { vote, from } of this.#lastVoteBySender.values()) {
      if (vote.leader !== null && this.#voters.has(from)) counts.set(vote.leader, (counts.get(vote.leader) ?? 0) + 1);
    }
    return [...counts].sort(([, one], [, other]) => other - one)[0] ?? [undefined, 0];
  }

  /**
   * Creates the record for a state change that the log does not show. Its time lies between the election's last vote
   * and the record `next`.
   */
  #inferState(state: PeerState, next: LogRecord | undefined): LogRecord {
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
