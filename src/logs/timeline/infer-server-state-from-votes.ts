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
  /** The last "New election" log record, kept until the server's next vote reveals its electionEpoch. */
  #electionAwaitingVote: LogRecord | undefined;
  readonly #rounds = new WeakMap<LogRecord, number>();

  #state: PeerState | undefined;
  /** True once the current election has a "New election" record, logged or inferred. */
  #hasElectionStartRecord = false;
  /**
   * True if the server logged that it stopped following or leading. That explains its next election, so no restart is
   * inferred.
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
  /** Logged votes that are held back until it is clear whether they belong to the current election or the next. */
  readonly #held: LogRecord[] = [];
  readonly #voters = new Set<number>();
  /** The highest number of votes that the log has shown to be too few for a quorum. */
  #maxMinorityCount = 1;

  constructor(sid: number) {
    this.#sid = sid;
    this.#voters.add(sid);
  }

  /**
   * Notes which kinds of message the server logs, so that only missing kinds are inferred. Call it for each record
   * before `take`.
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
   * Appends a log record to `all`, preceded by any inferred records. Holds back a vote whose election is still unclear.
   */
  take(record: LogRecord, all: LogRecord[]): void {
    if (this.#isUnclear(record)) {
      this.#held.push(record);
      return;
    }
    const inferred = this.#inferBefore(record);
    if (inferred.length > 0 || this.#held.length > 0) {
      // Output an inferred state change first, because it happened before the buffered votes arrived.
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
   * Returns an inferred "New election" record if the server has just become LOOKING. Applies only to logs with no votes
   * and no "New election" lines.
   */
  #inferLookFromState(record: LogRecord, state: PeerState): LogRecord[] {
    const startsLooking =
      state === "LOOKING" && this.#state !== "LOOKING" && !this.#logsNewElection && !this.#logsVotes;
    this.#state = state;
    return startsLooking ? [{ ...record, entry: { kind: "look", zxid: null } }] : [];
  }

  /**
   * Returns the records that remain at the end of a server's log: its inferred final state, and any received votes not
   * yet output.
   */
  finish(): LogRecord[] {
    // Infer the server's final state only if it voted with the majority, because otherwise its log may end in
    // mid-election.
    const isChosen = this.#vote !== undefined && this.#vote.leader === this.#majority();
    return [...(isChosen ? this.#decide(undefined) : []), ...this.#held];
  }

  /** Handles a notification received while the server is not LOOKING. */
  #receiveWhileNotLooking(record: LogRecord, { myState }: Notification): LogRecord[] {
    // The "my state" field of a logged notification can be stale at the start of an election. Ignore it until the
    // server has voted.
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
    // Remember received votes only if the log omits state changes or election starts, which are then inferred from the
    // votes.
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
   * Checks whether the server restarted without logging it, which shows as a new election without a higher
   * electionEpoch.
   */
  #impliesRestart(round: number | undefined): boolean {
    return !this.#logsStart && !this.#hasLeft && round !== undefined && round <= this.#round;
  }

  /** Checks whether the server's own vote starts an election whose "New election" line is missing. */
  #startsElection({ leader }: Notification["vote"], { tickMs }: LogRecord): boolean {
    if (this.#state === "LOOKING") return true;
    // A log file may begin in mid-election, because of log rotation. Pasted votes are assumed to begin with the
    // election.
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
   * Records that the top candidate's current vote count is not a quorum, because the server is still waiting for votes.
   */
  #noteStillWaiting(): void {
    this.#maxMinorityCount = Math.max(this.#maxMinorityCount, this.#topCandidate()[1]);
  }

  /**
   * Infers from the logged votes how the server's election ended, and returns a record of its new state, such as
   * FOLLOWING.
   *
   * @param isSure true if the election is known to have ended, so the top candidate needs only two votes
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
