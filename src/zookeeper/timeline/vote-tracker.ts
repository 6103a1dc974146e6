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

export function ownVote(initial: EventAtLine<VoteEvent> | undefined): Vote | null {
  return initial && initial.event.vote.leader !== null ? initial.event.vote : null;
}

/** Keeps only the latest event of each kind, so its memory stays constant. */
export class VoteTracker {
  readonly sid: number;
  state: ServerState;
  /** Undefined if the server is still in its initial state. */
  changed: EventAtLine<StateEvent> | undefined;
  initial: EventAtLine<VoteEvent> | undefined;
  vote: EventAtLine<VoteEvent> | undefined;
  tally: EventAtLine<TallyEvent> | undefined;
  decision: EventAtLine<DecideEvent> | undefined;
  /** Since the last state change. Assumed true if that change was not logged. */
  hasServed = false;
  /** The first and the last vote of the previous election. Both are forgotten when the server restarts. */
  before:
    | { readonly initial: EventAtLine<VoteEvent> | undefined; readonly vote: EventAtLine<VoteEvent> | undefined }
    | undefined;
  /** Per recipient, the trace line of the first vote that was lost since the server became LOOKING. */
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
