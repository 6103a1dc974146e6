import { isBetterVote, sameVote } from "../../../trace/cluster/compare-votes.ts";
import type {
  ReceiveEvent,
  ServerState,
  TallyEvent,
  TraceEvent,
  Vote,
  VoteEvent,
} from "../../../trace/format/events.ts";

/**
 * Records one event of a server and its line in the trace. The meaning of `ms` depends on the event:
 * - for a timeout, how long the server waited
 * - for a change to LOOKING, when it happened
 */
export interface WaitState {
  readonly sid: number;
  readonly ms: number;
  readonly line: number;
}

/** A server's vote had a quorum, but the server switched to a better vote before it decided. */
export interface AbandonedQuorum {
  readonly tally: TallyEvent;
  readonly by: ReceiveEvent | undefined;
}

/** Answers questions about trace events, such as "which notification caused this vote?". */
export class EventIndex {
  readonly waits: WaitState[] = [];
  /** Maps each sid to the times at which that server became LOOKING, in ms. */
  readonly looked = new Map<number, WaitState[]>();
  /** Maps each sid to the trace lines of that server's votes. */
  readonly votes = new Map<number, { readonly line: number }[]>();
  readonly #lines: Map<object, number> | WeakMap<object, number>;
  readonly #broken = new WeakMap<VoteEvent, AbandonedQuorum>();
  /** Maps the sid of each elected leader to the vote with which it was last elected. */
  readonly #elected = new Map<number, Vote>();
  readonly #electedAt = new WeakMap<object, Vote>();
  readonly #castOn: Map<ReceiveEvent, VoteEvent> | WeakMap<ReceiveEvent, VoteEvent>;
  readonly #lastReceived = new Map<number, ReceiveEvent>();
  /** Maps each sid to that server's initial vote in its current election. */
  readonly #initial = new Map<number, VoteEvent>();
  readonly #ownAt = new WeakMap<object, VoteEvent>();
  /** Maps each sid to the trace event in which that server's current vote first reached a quorum. */
  readonly #reached = new Map<number, TallyEvent>();
  /** Maps each sid to the time at which that server last handled a notification or counted votes, in ms. */
  readonly #lastNews = new Map<number, number>();
  readonly #quietBefore = new WeakMap<object, number>();
  /** Maps each sid to the sid of that server's leader. A leader maps to itself. */
  readonly #leaders = new Map<number, number>();
  readonly #lostLeader = new WeakMap<object, number>();
  readonly #states: Map<number, ServerState>;
  readonly #leaderStates = new WeakMap<object, ServerState>();
  /**
   * The votes whose trace line numbers the `discard` method may delete to save memory, at most one per sid. A vote is
   * added when the explanation omits the notification that caused it.
   */
  readonly #uncited = new Map<number, VoteEvent>();
  readonly #condensed: boolean;

  /**
   * @param states each server's state at the start of the trace
   * @param leader the leader at the start of the trace
   * @param condensed true for a large ensemble, whose explanation shows only the notifications that changed a vote
   */
  constructor(states: ReadonlyMap<number, ServerState>, leader: number | null, condensed: boolean) {
    this.#condensed = condensed;
    // A large ensemble has many events, so use Maps, which are faster than WeakMaps. Their entries are not
    // garbage-collected, so the `discard` method deletes the unneeded ones.
    this.#lines = condensed ? new Map() : new WeakMap();
    this.#castOn = condensed ? new Map() : new WeakMap();
    this.#states = new Map(states);
    for (const [sid, state] of states) if (leader !== null && state !== "DOWN") this.#leaders.set(sid, leader);
  }

  /** Returns the trace line of an event, or 0 if this index does not store that event. */
  lineOf(event: object): number {
    return this.#lines.get(event) ?? 0;
  }

  /**
   * A received notification can make a server change its vote. Returns that new vote, or undefined if `event` caused
   * none.
   */
  castOn(event: ReceiveEvent): VoteEvent | undefined {
    return this.#castOn.get(event);
  }

  /** Returns how long the server heard no new votes before it decided, in ms. Undefined if unknown. */
  quietBefore(decision: object): number | undefined {
    return this.#quietBefore.get(decision);
  }

  /** Given the event in which a server chose its leader, returns that server's initial vote in the same election. */
  ownAt(decision: object): VoteEvent | undefined {
    return this.#ownAt.get(decision);
  }

  /**
   * A server whose vote has a quorum can still switch to a better vote. If `cast` was such a switch, returns the quorum
   * that the server abandoned.
   */
  brokenBy(cast: VoteEvent): AbandonedQuorum | undefined {
    return this.#broken.get(cast);
  }

  /**
   * Given the event in which a server joined an existing leader, returns the vote that had elected this leader earlier.
   * Returns undefined if the trace does not show that election.
   */
  electedVote(decision: object): Vote | undefined {
    return this.#electedAt.get(decision);
  }

  /** Returns the state that a leader was in when a server chose it. */
  leaderStateAt(decision: object): ServerState {
    return this.#leaderStates.get(decision) ?? "DOWN";
  }

  /**
   * Given the event in which a server became LOOKING, returns the sid of the leader that it had been following, if any.
   */
  lostLeader(looking: object): number | undefined {
    return this.#lostLeader.get(looking);
  }

  /**
   * Deletes the stored data of a trace event that the explanation will not mention, to save memory. A notification is
   * kept if it made a server abandon a quorum, because the explanation reports that.
   */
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
    // To save memory in a large ensemble, do not index notifications that cannot change a vote.
    if (!this.#condensed || event.type !== "receive" || mayChangeVote(event)) this.#lines.set(event, line);
    if (!("sid" in event)) return;
    const { sid } = event;
    switch (event.type) {
      case "receive":
        this.#lastReceived.set(sid, event);
        // Record the time of the server's latest notification, because each one restarts its final wait for a better
        // vote (finalizeWait). An observer's notification does not: ZooKeeper's WorkerReceiver answers it without
        // passing it on to the election.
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
    // The notification whose vote the server adopted, if any.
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

/** Returns whether a received notification could have made the server cast this vote. */
function canHaveCaused({ outcome, rule, vote }: ReceiveEvent, cast: VoteEvent): boolean {
  return rule === undefined ? outcome === "adopted" && sameVote(vote, cast.vote) : cast.by === "electionEpoch";
}

function append<Item>(lists: Map<number, Item[]>, sid: number, item: Item): void {
  const list = lists.get(sid);
  if (list) list.push(item);
  else lists.set(sid, [item]);
}
