import { isBetterVote, sameVote } from "../../../trace/cluster/vote-order.ts";
import type {
  ReceiveEvent,
  ServerState,
  TallyEvent,
  TraceEvent,
  Vote,
  VoteEvent,
} from "../../../trace/format/events.ts";

/**
 * A timeout of one server, with the length of its wait in `ms`. Also used for the time at which a server became
 * LOOKING.
 */
export interface WaitState {
  readonly sid: number;
  readonly ms: number;
  readonly line: number;
}

/** A quorum that a server had counted, but abandoned for a better vote before it decided. */
export interface AbandonedQuorum {
  readonly tally: TallyEvent;
  readonly by: ReceiveEvent | undefined;
}

/**
 * Records details that facts need and the round log does not keep: the line of each event, the notification that caused
 * each vote, and the quiet time before each decision.
 */
export class EventIndex {
  readonly waits: WaitState[] = [];
  /** By sid: each time at which the server became LOOKING, in ms. */
  readonly looked = new Map<number, WaitState[]>();
  /** By sid: the lines of the server's votes. */
  readonly votes = new Map<number, { readonly line: number }[]>();
  readonly #lines: Map<object, number> | WeakMap<object, number>;
  readonly #broken = new WeakMap<VoteEvent, AbandonedQuorum>();
  /** By leader: the vote with which it was last elected. */
  readonly #elected = new Map<number, Vote>();
  readonly #electedAt = new WeakMap<object, Vote>();
  readonly #castOn: Map<ReceiveEvent, VoteEvent> | WeakMap<ReceiveEvent, VoteEvent>;
  readonly #lastReceived = new Map<number, ReceiveEvent>();
  /** By sid: the server's initial vote in its current election. */
  readonly #initial = new Map<number, VoteEvent>();
  readonly #ownAt = new WeakMap<object, VoteEvent>();
  /** By sid: the first tally in which the server's current vote had a quorum. */
  readonly #reached = new Map<number, TallyEvent>();
  /** By sid: when the server last handled a notification or counted votes, in ms. */
  readonly #lastNews = new Map<number, number>();
  readonly #quietBefore = new WeakMap<object, number>();
  /** By sid: the leader that the server follows, or its own sid if it leads. */
  readonly #leaders = new Map<number, number>();
  readonly #lostLeader = new WeakMap<object, number>();
  readonly #states: Map<number, ServerState>;
  readonly #leaderStates = new WeakMap<object, ServerState>();
  /** By server: its latest vote whose notification was discarded. Only the row that holds this vote can still cite it. */
  readonly #uncited = new Map<number, VoteEvent>();
  readonly #condensed: boolean;

  /**
   * @param states each server's state at the start of the trace
   * @param leader the leader at the start of the trace
   * @param condensed whether the explanation cites only the notifications that changed a vote
   */
  constructor(states: ReadonlyMap<number, ServerState>, leader: number | null, condensed: boolean) {
    this.#condensed = condensed;
    // `discard` keeps these maps small for a large ensemble, and a Map is faster than a WeakMap.
    this.#lines = condensed ? new Map() : new WeakMap();
    this.#castOn = condensed ? new Map() : new WeakMap();
    this.#states = new Map(states);
    for (const [sid, state] of states) if (leader !== null && state !== "DOWN") this.#leaders.set(sid, leader);
  }

  /** Returns the trace line of an event, or 0 if the event was not added. */
  lineOf(event: object): number {
    return this.#lines.get(event) ?? 0;
  }

  /** Returns the vote that a notification caused, if any. */
  castOn(event: ReceiveEvent): VoteEvent | undefined {
    return this.#castOn.get(event);
  }

  /**
   * Returns the time between a server's last notification or tally and its decision, in ms. Undefined if there was
   * none.
   */
  quietBefore(decision: object): number | undefined {
    return this.#quietBefore.get(decision);
  }

  /** Returns the server's initial vote in the election that this decision ended. */
  ownAt(decision: object): VoteEvent | undefined {
    return this.#ownAt.get(decision);
  }

  /** Returns the quorum that a server abandoned by casting this vote, if any. */
  brokenBy(cast: VoteEvent): AbandonedQuorum | undefined {
    return this.#broken.get(cast);
  }

  /** Returns the vote with which the leader of this decision had last been elected. */
  electedVote(decision: object): Vote | undefined {
    return this.#electedAt.get(decision);
  }

  /** Returns the state of the chosen leader at the time of a decision. */
  leaderStateAt(decision: object): ServerState {
    return this.#leaderStates.get(decision) ?? "DOWN";
  }

  /** Returns the leader that a server was following before this change to LOOKING, if any. */
  lostLeader(looking: object): number | undefined {
    return this.#lostLeader.get(looking);
  }

  /** Drops the entries for an event that no row holds any more, unless another fact can cite it. */
  discard(event: VoteEvent | ReceiveEvent): void {
    if (event.type === "vote") {
      if (this.#uncited.get(event.sid) === event) this.#lines.delete(event);
      return;
    }
    const cast = this.#castOn.get(event);
    if (!cast || this.#broken.has(cast)) return;
    this.#castOn.delete(event);
    this.#lines.delete(event);
    this.#uncited.set(event.sid, cast);
  }

  add(event: TraceEvent, line: number): void {
    if (event.type === "send") return;
    // A large election has millions of notifications, and a WeakMap of that size is very slow.
    if (!this.#condensed || event.type !== "receive" || mayChangeVote(event)) this.#lines.set(event, line);
    if (!("sid" in event)) return;
    const { sid } = event;
    switch (event.type) {
      case "receive":
        this.#lastReceived.set(sid, event);
        // WorkerReceiver replies to an observer by itself, so lookForLeader never sees the notification.
        if (event.by !== "observer") this.#lastNews.set(sid, event.t);
        break;
      case "vote":
        this.#noteVote(event, line);
        break;
      case "tally":
        if (!event.quorum) this.#reached.delete(sid);
        else if (!this.#reached.has(sid)) this.#reached.set(sid, event);
        this.#lastNews.set(sid, event.t);
        break;
      case "timeout":
        this.waits.push({ sid, ms: event.wait, line });
        break;
      case "decide": {
        const since = this.#lastNews.get(sid);
        if (since !== undefined) this.#quietBefore.set(event, event.t - since);
        this.#leaders.set(sid, event.leader);
        this.#leaderStates.set(event, this.#states.get(event.leader) ?? "DOWN");
        const elected = this.#elected.get(event.leader);
        if (elected) this.#electedAt.set(event, elected);
        if (event.via === "quorum") this.#elected.set(event.leader, event.vote);
        const initial = this.#initial.get(sid);
        if (initial) this.#ownAt.set(event, initial);
        break;
      }
      case "state": {
        this.#states.set(sid, event.to);
        const leader = this.#leaders.get(sid);
        if (leader !== undefined && leader !== sid) this.#lostLeader.set(event, leader);
        if (event.to === "LOOKING" || event.to === "DOWN") this.#forget(sid);
        if (event.to === "LOOKING") append(this.looked, sid, { sid, ms: event.t, line });
        break;
      }
    }
  }

  #noteVote(event: VoteEvent, line: number): void {
    const { sid } = event;
    if (event.by === "initial") this.#initial.set(sid, event);
    append(this.votes, sid, { line });
    const last = this.#lastReceived.get(sid);
    const received = event.by !== "initial" && last && canHaveCaused(last, event) ? last : undefined;
    if (received) this.#castOn.set(received, event);
    const tally = this.#reached.get(sid);
    // A newer election may have reset the server to its own initial vote, which no other server sent.
    const by = received && sameVote(received.vote, event.vote) ? received : undefined;
    if (tally && isBetterVote(event.vote, tally.vote)) this.#broken.set(event, { tally, by });
    this.#reached.delete(sid);
  }

  #forget(sid: number): void {
    this.#leaders.delete(sid);
    this.#initial.delete(sid);
    this.#reached.delete(sid);
    this.#lastReceived.delete(sid);
    this.#lastNews.delete(sid);
  }
}

function mayChangeVote({ outcome, rule }: ReceiveEvent): boolean {
  return outcome === "adopted" || outcome === "joined" || rule !== undefined;
}

/**
 * Checks whether a notification can have caused a vote. If events are missing, the latest notification may not be the
 * cause.
 */
function canHaveCaused({ outcome, rule, vote }: ReceiveEvent, cast: VoteEvent): boolean {
  return rule === undefined ? outcome === "adopted" && sameVote(vote, cast.vote) : cast.by === "electionEpoch";
}

function append<Item>(lists: Map<number, Item[]>, sid: number, item: Item): void {
  const list = lists.get(sid);
  if (list) list.push(item);
  else lists.set(sid, [item]);
}
