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

/** Tracks one server's state through its log, and infers missing start, election and state records from its votes. */
export class StateInference {
  readonly #sid: number;
  #logsStart = false;
  #logsLook = false;
  #logsState = false;
  #logsOtherEntries = false;
  #logsVotes = false;
  /**
   * The latest "New election" record that is still waiting for the server's first vote. That vote's electionEpoch is
   * then stored in `#rounds`.
   */
  #electionAwaitingVote: LogRecord | undefined;
  readonly #rounds = new WeakMap<LogRecord, number>();

  #state: PeerState | undefined;
  /** True once the current election has a "New election" record, logged or inferred. */
  #isBegun = false;
  /**
   * True if the server logged that it stopped following or leading. That explains its next election without a restart.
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
   * Notifications that arrived after a pause, so they may belong to the next election. They are held until the server's
   * next vote settles this.
   */
  readonly #held: LogRecord[] = [];
  readonly #voters = new Set<number>();
  /** The highest vote count known to be short of a majority, because the server kept waiting at that count. */
  #maxMinorityCount = 1;

  constructor(sid: number) {
    this.#sid = sid;
    this.#voters.add(sid);
  }

  /** Previews a record, to learn which kinds of message the log contains. Call it for each record before `take`. */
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
      this.#logsLook = true;
      this.#electionAwaitingVote = record;
    }
  }

  /**
   * Appends `record` to `all`, preceded by any records inferred from it. A notification is held back while it is
   * unclear which election it belongs to.
   */
  take(record: LogRecord, all: LogRecord[]): void {
    if (this.#isUnclear(record)) {
      this.#held.push(record);
      return;
    }
    const inferred = this.#inferBefore(record);
    if (inferred.length > 0 || this.#held.length > 0) {
      // The server chose its leader before the held notifications arrived, so the inferred state goes first.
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
    if (this.#logsState || this.#logsLook || !this.#isBegun || !this.#last) return false;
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
        // The minNotificationInterval message is logged only at startup, so it can replace a missing start line.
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

  /** Call at the end of the log. Returns the server's inferred final state, if any, and the remaining notifications. */
  finish(): LogRecord[] {
    // Assume that the last election ended only if this server itself voted for the majority's candidate.
    const isChosen = this.#vote !== undefined && this.#vote.leader === this.#majority();
    return [...(isChosen ? this.#decide(undefined) : []), ...this.#held];
  }

  /** Handles a notification received while the server is not LOOKING. */
  #receiveWhileNotLooking(record: LogRecord, { myState }: Notification): LogRecord[] {
    // Until the server has voted in a new election, "my state" may still show its old state, so ignore that field.
    const isLate = this.#state === "LOOKING" && this.#vote === undefined && myState !== "OBSERVING";
    const isNews = this.#state === undefined || this.#state === "LOOKING";
    return this.#logsState || isLate || !isNews ? [] : [this.#inferState(myState, record)];
  }

  /** Handles a notification that the server received while LOOKING. The notification may be the server's own vote. */
  #receiveWhileLooking(record: LogRecord, heard: Notification): LogRecord[] {
    const { vote } = heard;
    const { leader, electionEpoch } = vote;
    const inferred: LogRecord[] = [];
    const isLater = record.ms >= (this.#last?.ms ?? record.ms) + finalizeMs;
    if (electionEpoch > this.#round && isLater) inferred.push(...this.#decide(record));
    if (this.#isOwn(heard)) {
      // An identical vote is only a resend. In a new election, the zxid or an epoch would differ.
      const isSame = this.#vote !== undefined && isEqual(vote, this.#vote);
      if (isSame && isLater) this.#noteStillWaiting();
      // A server that receives a higher electionEpoch adopts it and may vote for itself again. That is not a new
      // election.
      const adoptsEpoch = electionEpoch > this.#round && this.#hasHeard(electionEpoch);
      const isFirst = leader === this.#sid && !isSame && !adoptsEpoch;
      if (isFirst && this.#vote && !this.#logsLook)
        inferred.push(...this.#decide(record, !this.#impliesRestart(electionEpoch)));
      if (isFirst && this.#vote && !this.#logsLook && !this.#logsState) this.#isBegun = false;
      if (!this.#isBegun && this.#startsElection(vote, record)) {
        if (this.#impliesRestart(electionEpoch)) inferred.push(...this.#startAt(record));
        inferred.push({ ...record, entry: { kind: "look", zxid: vote.zxid, isInferred: true } });
        this.#begin();
      }
      this.#vote = vote;
      this.#round = electionEpoch;
    }
    // The received votes are needed only to infer missing state lines or "New election" lines.
    if (!this.#logsState || !this.#logsLook) this.#heard.set(heard.from, heard);
    this.#last = record;
    return inferred;
  }

  #isOwn({ from, state, myState }: Notification): boolean {
    return from === this.#sid && state === "LOOKING" && myState === "LOOKING";
  }

  #hasHeard(electionEpoch: number): boolean {
    return [...this.#heard.values()].some(
      ({ from, vote }) => from !== this.#sid && vote.electionEpoch >= electionEpoch,
    );
  }

  /**
   * Checks whether a new election's electionEpoch (`round`) reveals a restart that was not logged. Without a restart,
   * each election has a higher electionEpoch than the one before.
   */
  #impliesRestart(round: number | undefined): boolean {
    return !this.#logsStart && !this.#hasLeft && round !== undefined && round <= this.#round;
  }

  /** Checks whether the server's own vote starts an election whose "New election" line is missing. */
  #startsElection({ leader }: Notification["vote"], { tickMs }: LogRecord): boolean {
    if (this.#state === "LOOKING") return true;
    // A normal log may begin in the middle of an election, so its first vote need not start one. An excerpt with only
    // votes or without timestamps is assumed to begin at an election's start.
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

  /** Notes that the server kept waiting, so the highest vote count so far is not a majority. */
  #noteStillWaiting(): void {
    this.#maxMinorityCount = Math.max(this.#maxMinorityCount, this.#topCandidate()[1]);
  }

  /**
   * Infers from the votes that the server has chosen a leader. Returns a list with the missing state record, or [].
   *
   * @param isSure true if the election must have ended; the top candidate then needs only two votes
   */
  #decide(next: LogRecord | undefined, isSure = false): LogRecord[] {
    if (this.#logsState || this.#state !== "LOOKING" || !this.#last) return [];
    const [topCandidate, count] = this.#topCandidate();
    const leader = this.#majority() ?? (isSure && count > 1 ? topCandidate : undefined);
    if (leader === undefined) return [];
    return [this.#inferState(leader === this.#sid ? "LEADING" : this.#vote ? "FOLLOWING" : "OBSERVING", next)];
  }

  /** Returns the candidate that has a majority of the received votes, if any. */
  #majority(): number | undefined {
    const [leader, count] = this.#topCandidate();
    return count > this.#maxMinorityCount && 2 * count > this.#voters.size ? leader : undefined;
  }

  /** Returns the candidate with the most received votes, and their number. */
  #topCandidate(): [leader: number | undefined, count: number] {
    const counts = new Map<number, number>();
    for (const { vote, from } of this.#heard.values()) {
      if (vote.leader !== null && this.#voters.has(from)) counts.set(vote.leader, (counts.get(vote.leader) ?? 0) + 1);
    }
    return [...counts].sort(([, one], [, other]) => other - one)[0] ?? [undefined, 0];
  }

  /** Creates a record for an inferred state change, timed between the election's last notification and `next`. */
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
