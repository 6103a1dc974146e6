import type { ReceiveEvent, ServerState, TallyEvent, Vote, VoteEvent } from "../../trace/format/events.ts";
import type { Proposal, Row } from "./voting-round-types.ts";

/** Called for each vote or notification that is dropped to save memory in a large ensemble. */
export type OnDiscard = (event: VoteEvent | ReceiveEvent) => void;

/** Follows one server through a trace, and builds one table row for each round of voting. */
export class ServerProgress {
  readonly sid: number;
  state: ServerState;
  #electionEpoch = 0;
  /** The server's initial vote in the current election. */
  #initial: Vote | null = null;
  #vote: Vote | null = null;
  #tally: TallyEvent | undefined = undefined;
  /** The last notification from each other server. */
  readonly #last = new Map<number, ReceiveEvent>();
  #rows: Row[] = [];
  /** The voting rounds in which the server has voted during the current scenario step or election. */
  readonly #castRounds = new Set<number>();
  /** The number of the voting round that contains the server's latest vote. */
  #castIn = 1;

  readonly #onDiscard: OnDiscard | undefined;

  constructor(sid: number, state: ServerState, onDiscard?: OnDiscard) {
    this.#onDiscard = onDiscard;
    this.sid = sid;
    this.state = state;
  }

  get proposal(): Proposal {
    return { sid: this.sid, electionEpoch: this.#electionEpoch, vote: this.#vote, tally: this.#tally };
  }

  /** Returns this server's table rows, one per round, and starts afresh for the next scenario step or election. */
  takeRows(): Row[] {
    const rows = this.#rows;
    this.#rows = [];
    this.#castRounds.clear();
    this.#castIn = 1;
    return rows;
  }

  /**
   * Resets the tracked server's vote, vote count and received notifications, after a crash or at the start of an
   * election.
   */
  begin(electionEpoch: number): void {
    this.#electionEpoch = electionEpoch;
    this.#vote = null;
    this.#tally = undefined;
    this.#last.clear();
  }

  /**
   * Records a vote that the server cast.
   *
   * @param keepsAll if true, earlier votes of the same round are kept; otherwise this one replaces them
   */
  cast(event: VoteEvent, keepsAll: boolean): void {
    const row = this.#row(event.round);
    if (keepsAll && row.cast) row.castBefore.push(row.cast);
    else if (row.cast) this.#onDiscard?.(row.cast);
    row.cast = event;
    row.holds = event.vote;
    row.tally = undefined;
    this.#castRounds.add(event.round);
    this.#castIn = row.round;
    this.#electionEpoch = event.electionEpoch;
    this.#vote = event.vote;
    this.#tally = undefined;
    if (event.by === "initial") this.#initial = event.vote;
  }

  hasCast(round: number): boolean {
    return this.#castRounds.has(round);
  }

  count(event: TallyEvent): void {
    const reached = event.quorum && this.#tally?.quorum !== true;
    this.#tally = event;
    const row = this.#rows.at(-1);
    if (!row) return;
    row.tally = event;
    if (reached) row.reached.push(event);
  }

  /**
   * Checks whether a received notification is worth showing in the table of voting rounds. It is not if it repeats the
   * sender's previous notification and has no effect on the receiver.
   */
  isNews(event: ReceiveEvent): boolean {
    const before = this.#last.get(event.from);
    this.#last.set(event.from, event);
    return !before || !isSameNotification(before, event) || event.outcome !== "kept" || event.rule !== undefined;
  }

  /**
   * Adds a received notification to the table of voting rounds, in the receiver's row.
   *
   * @param ofThisSection true if the sender cast this vote during the current scenario step or election
   * @param keepsAll if false, saves memory: the notification is stored only if it made the receiver change its vote or
   *   join a leader
   */
  hear(event: ReceiveEvent, ofThisSection: boolean, keepsAll: boolean): void {
    const row = this.#row(this.#roundOf(event, ofThisSection));
    row.heardCount++;
    const against = event.by === "electionEpoch" && event.rule ? this.#initial : this.#vote;
    if (keepsAll) row.heard.push({ event, against });
    else if (event.outcome === "adopted" || event.outcome === "joined") {
      if (row.heard[0]) this.#onDiscard?.(row.heard[0].event);
      row.heard[0] = { event, against };
    }
  }

  /**
   * Returns the voting round in which a received vote is shown. Normally, a vote cast in round 1 is shown as received
   * in round 2, and so on.
   */
  #roundOf(event: ReceiveEvent, ofThisSection: boolean): number {
    const casts = event.outcome === "adopted" || (event.by === "electionEpoch" && event.rule !== undefined);
    if (casts) return event.round + 1;
    if (event.state !== "LOOKING") return this.#castIn + 1;
    return ofThisSection ? event.round + 1 : 2;
  }

  /**
   * Returns this server's table row for a voting round, and creates the row if needed. If the server is already in a
   * later round, returns the row of that later round.
   */
  #row(round: number): Row {
    const last = this.#rows.at(-1);
    if (last && last.round >= round) return last;
    const { sid } = this;
    const held = this.#vote;
    const row: Row = {
      ...{ sid, round, held, holds: held, cast: undefined, castBefore: [] },
      ...{ heard: [], heardCount: 0, tally: this.#tally, reached: [] },
    };
    this.#rows.push(row);
    return row;
  }
}

function isSameNotification(a: ReceiveEvent, b: ReceiveEvent): boolean {
  return (
    a.state === b.state &&
    a.electionEpoch === b.electionEpoch &&
    a.vote.leader === b.vote.leader &&
    a.vote.zxid === b.vote.zxid &&
    a.vote.peerEpoch === b.vote.peerEpoch
  );
}
