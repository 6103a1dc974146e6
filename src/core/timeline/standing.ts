import type {
  DecideEvent,
  ServerState,
  StateEvent,
  TallyEvent,
  TraceEvent,
  Vote,
  VoteEvent,
} from "../trace/format/events.ts";

export interface EventAtLine<Event> {
  readonly event: Event;
  /** In the trace file, where the header is line 1. */
  readonly line: number;
}

/**
 * Where one server stands: its state, and its part in its latest election. It keeps only the latest event of each kind,
 * and forgets an election when the server becomes LOOKING or DOWN.
 */
export class ServerStanding {
  readonly sid: number;
  state: ServerState;
  /** The last change of state. Undefined if the server is still in its initial state. */
  changed: EventAtLine<StateEvent> | undefined;
  /** Whether it has served clients since that change. Assumed if only another server's log shows the change. */
  hasServed = false;

  /** The vote with which the server entered the election. */
  initial: EventAtLine<VoteEvent> | undefined;
  vote: EventAtLine<VoteEvent> | undefined;
  /** The last count of the supporters of `vote`. */
  tally: EventAtLine<TallyEvent> | undefined;
  decision: EventAtLine<DecideEvent> | undefined;
  /** By recipient, the trace line of the first vote that the network lost. */
  lost: ReadonlyMap<number, number> = new Map();

  /** The first and the last vote of the election before this one. */
  before: Pick<ServerStanding, "initial" | "vote"> | undefined;

  constructor(sid: number, state: ServerState) {
    this.sid = sid;
    this.state = state;
  }

  /** The server's vote for itself, or null if it has cast none in this election. */
  get own(): Vote | null {
    return ownVote(this.initial);
  }

  add(event: Extract<TraceEvent, { sid: number }>, line: number): void {
    switch (event.type) {
      case "state":
        if (event.to === "LOOKING" || event.to === "DOWN") this.#forgetElection();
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

  copy(): ServerStanding {
    return Object.assign(new ServerStanding(this.sid, this.state), this);
  }

  #forgetElection(): void {
    this.before = { initial: this.initial, vote: this.vote };
    this.initial = undefined;
    this.vote = undefined;
    this.tally = undefined;
    this.decision = undefined;
    this.lost = new Map();
  }
}

/** An observer's initial vote names no leader, so it does not count. */
export function ownVote(initial: EventAtLine<VoteEvent> | undefined): Vote | null {
  return initial && initial.event.vote.leader !== null ? initial.event.vote : null;
}
