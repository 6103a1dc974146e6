import type { ReceiveEvent, ServerState, TallyEvent, Vote, VoteEvent } from "../trace/format/events.ts";
import type { Proposal, Round, ServerRound } from "./round-log.ts";

/** Called for each vote or notification that is dropped to save memory in a large ensemble. */
export type OnDiscard = (event: VoteEvent | ReceiveEvent) => void;

/** Follows one server through a trace, and builds one table row for each round of voting. */
export class ServerProgress {
  readonly sid: number;
  state: ServerState;
  #electionEpoch = 0;
  #initial: Vote | null = null;
  #vote: Vote | null = null;
  #tally: TallyEvent | undefined = undefined;
  readonly #last = new Map<number, ReceiveEvent>();
  #rows: ServerRound[] = [];
  /** The rounds in which the server has voted in the current section. */
  readonly #castRounds = new Set<number>();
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

  /** Returns one row per round, and starts afresh for the next section. */
  takeRows(): ServerRound[] {
    const rows = this.#rows;
    this.#rows = [];
    this.#castRounds.clear();
    this.#castIn = 1;
    return rows;
  }

  /** After a crash, or at the start of an election. */
  begin(electionEpoch: number): void {
    this.#electionEpoch = electionEpoch;
    this.#vote = null;
    this.#tally = undefined;
    this.#last.clear();
  }

  /** Unless `keepsAll`, the vote replaces earlier ones of the same round. */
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

  /** A notification is no news if it repeats the sender's previous one and has no effect. */
  isNews(event: ReceiveEvent): boolean {
    const before = this.#last.get(event.from);
    this.#last.set(event.from, event);
    return !before || !isSameNotification(before, event) || event.outcome !== "kept" || event.rule !== undefined;
  }

  /**
   * @param ofThisSection true if the sender cast this vote in the current section
   * @param keepsAll if false, only a notification that made the receiver change its vote or join a leader is stored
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

  /** Normally, a vote cast in round 1 is shown as received in round 2. */
  #roundOf(event: ReceiveEvent, ofThisSection: boolean): number {
    const casts = event.outcome === "adopted" || (event.by === "electionEpoch" && event.rule !== undefined);
    if (casts) return event.round + 1;
    if (event.state !== "LOOKING") return this.#castIn + 1;
    return ofThisSection ? event.round + 1 : 2;
  }

  /** If the server is already in a later round, returns that round's row. */
  #row(round: number): ServerRound {
    const last = this.#rows.at(-1);
    if (last && last.round >= round) return last;
    const { sid } = this;
    const held = this.#vote;
    const row: ServerRound = {
      sid,
      round,
      held,
      holds: held,
      cast: undefined,
      castBefore: [],
      heard: [],
      heardCount: 0,
      tally: this.#tally,
      reached: [],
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

/** All rounds after the last vote change are merged into one. */
export function groupIntoRounds(rows: ServerRound[]): Round[] {
  const lastCast = Math.max(0, ...rows.filter((row) => row.cast).map((row) => row.round));
  const rounds = new Map<number, ServerRound[]>();
  for (const row of rows.sort((a, b) => a.round - b.round || a.sid - b.sid)) {
    const round = Math.min(row.round, lastCast + 1);
    const list = rounds.get(round) ?? [];
    add(list, row);
    rounds.set(round, list);
  }
  return [...rounds]
    .sort(([a], [b]) => a - b)
    .map(([round, list]) => ({
      round,
      rows: list.sort((a, b) => a.sid - b.sid),
      casts: list.some((row) => row.cast !== undefined),
    }));
}

/** Merges the table rows of several rounds into one new row per server. The rows must be in time order. */
export function mergeRows(rows: readonly ServerRound[]): ServerRound[] {
  const merged: ServerRound[] = [];
  for (const { castBefore, heard, reached, ...row } of rows) {
    add(merged, { ...row, castBefore: [...castBefore], heard: [...heard], reached: [...reached] });
  }
  return merged.sort((a, b) => a.sid - b.sid);
}

function add(rows: ServerRound[], row: ServerRound): void {
  const known = rows.find((other) => other.sid === row.sid);
  if (known) merge(known, row);
  else rows.push(row);
}

function merge(row: ServerRound, later: ServerRound): void {
  row.holds = later.holds;
  row.castBefore.push(...later.castBefore);
  if (later.cast) {
    if (row.cast) row.castBefore.push(row.cast);
    row.cast = later.cast;
  }
  row.heard.push(...later.heard);
  row.heardCount += later.heardCount;
  row.tally = later.tally ?? row.tally;
  row.reached.push(...later.reached);
}
