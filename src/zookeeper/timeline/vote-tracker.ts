import type {
  DecideEvent,
  ServerState,
  StateEvent,
  TallyEvent,
  TraceEvent,
  Vote,
  VoteEvent,
} from "../../trace/format/events.ts";

export interface EventAtLine<Event> {
  readonly event: Event;
  readonly line: number;
}

/** Returns a server's initial vote, or null if it has none or is an observer. */
export function ownVote(initial: EventAtLine<VoteEvent> | undefined): Vote | null {
  return initial && initial.event.vote.leader !== null ? initial.event.vote : null;
}

/** Tracks one server's state and votes. It keeps only the latest event of each kind, so its memory stays constant. */
export class VoteTracker {
  readonly sid: number;
  state: ServerState;
  /** The server's last state change; undefined if it is still in its initial state. */
  changed: EventAtLine<StateEvent> | undefined;
  /** The server's first vote in its current election. */
  initial: EventAtLine<VoteEvent> | undefined;
  vote: EventAtLine<VoteEvent> | undefined;
  tally: EventAtLine<TallyEvent> | undefined;
  decision: EventAtLine<DecideEvent> | undefined;
  /** True if the server has served clients since its last state change. Assumed true if that change was not logged. */
  hasServed = false;
  /**
   * The first vote (`initial`) and the last vote (`vote`) that this server cast in its previous election. Both are
   * forgotten when the server restarts.
   */
  before:
    | { readonly initial: EventAtLine<VoteEvent> | undefined; readonly vote: EventAtLine<VoteEvent> | undefined }
    | undefined;
  /**
   * The votes that this server has sent since it last became LOOKING, but that the network lost. Maps the recipient's
   * sid to the trace line of the first loss.
   */
  lost: ReadonlyMap<number, number> = new Map();

  constructor(sid: number, state: ServerState) {
    this.sid = sid;
    this.state = state;
  }

  get own(): Vote | null {
    return ownVote(this.initial);
  }

  add(event: Extract<TraceEvent, { sid: number }>, line: number): void {
    switch (event.type) {
      case "state":
        if (event.to === "LOOKING" || event.to === "DOWN") this.#forget();
        this.state = event.to;
        this.changed = { event, line };
        this.hasServed = event.reason === "heard";
        break;
      case "phase":
        this.hasServed ||= event.phase === "broadcast";
        break;
      case "vote":
        if (event.by === "initial") this.initial = { event, line };
        this.vote = { event, line };
        this.tally = undefined;
        break;
      case "tally":
        this.tally = { event, line };
        break;
      case "decide":
        this.decision = { event, line };
        break;
      case "send":
        if (event.lost && !this.lost.has(event.to)) this.lost = new Map([...this.lost, [event.to, line]]);
        break;
    }
  }

  /** Returns a copy that later events do not change. */
  copy(): VoteTracker {
    return Object.assign(new VoteTracker(this.sid, this.state), this);
  }

  #forget(): void {
    this.before = { initial: this.initial, vote: this.vote };
    this.initial = undefined;
    this.vote = undefined;
    this.tally = undefined;
    this.decision = undefined;
    this.lost = new Map();
  }
}
