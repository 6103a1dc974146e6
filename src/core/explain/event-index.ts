import { countLeading } from "../binary-search.ts";
import { isBetterVote, sameVote } from "../trace/cluster/compare-votes.ts";
import type { ReceiveEvent, ServerState, TallyEvent, TraceEvent, Vote, VoteEvent } from "../trace/format/events.ts";

/** `ms` is the length of a timeout, or the time at which the server became LOOKING. */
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

export class EventIndex {
  readonly waits: WaitState[] = [];
  readonly looked = new Map<number, WaitState[]>();
  readonly votes = new Map<number, { readonly line: number }[]>();
  readonly #lines: Map<object, number> | WeakMap<object, number>;
  readonly #broken = new WeakMap<VoteEvent, AbandonedQuorum>();
  readonly #elected = new Map<number, Vote>();
  readonly #electedAt = new WeakMap<object, Vote>();
  readonly #castOn: Map<ReceiveEvent, VoteEvent> | WeakMap<ReceiveEvent, VoteEvent>;
  readonly #lastReceived = new Map<number, ReceiveEvent>();
  readonly #initial = new Map<number, VoteEvent>();
  readonly #ownAt = new WeakMap<object, VoteEvent>();
  readonly #reached = new Map<number, TallyEvent>();
  /** When each server last handled a notification or counted votes, in ms. */
  readonly #lastNews = new Map<number, number>();
  readonly #quietBefore = new WeakMap<object, number>();
  /** A leader maps to itself. */
  readonly #leaders = new Map<number, number>();
  readonly #lostLeader = new WeakMap<object, number>();
  readonly #states: Map<number, ServerState>;
  readonly #leaderStates = new WeakMap<object, ServerState>();
  /** Per sid, a vote whose cause the explanation omits, so that `discard` may delete its line. */
  readonly #uncited = new Map<number, VoteEvent>();
  readonly #condensed: boolean;

  /** `condensed` is true for a large ensemble, whose explanation shows only the notifications that changed a vote. */
  constructor(states: ReadonlyMap<number, ServerState>, leader: number | null, condensed: boolean) {
    this.#condensed = condensed;
    // Maps are faster than WeakMaps, but `discard` must delete their unneeded entries.
    this.#lines = condensed ? new Map() : new WeakMap();
    this.#castOn = condensed ? new Map() : new WeakMap();
    this.#states = new Map(states);
    for (const [sid, state] of states) if (leader !== null && state !== "DOWN") this.#leaders.set(sid, leader);
  }

  /** Returns 0 for an event that is not stored. */
  lineOf(event: object): number {
    return this.#lines.get(event) ?? 0;
  }

  /** The vote that a notification caused. */
  castOn(event: ReceiveEvent): VoteEvent | undefined {
    return this.#castOn.get(event);
  }

  /** How long the server heard no new votes before it decided, in ms. */
  quietBefore(decision: object): number | undefined {
    return this.#quietBefore.get(decision);
  }

  /** The server's initial vote in the election of this decision. */
  ownAt(decision: object): VoteEvent | undefined {
    return this.#ownAt.get(decision);
  }

  /** The quorum that a server gave up when it cast this better vote. */
  brokenBy(cast: VoteEvent): AbandonedQuorum | undefined {
    return this.#broken.get(cast);
  }

  /** The vote that had elected the leader that a server joins. */
  electedVote(decision: object): Vote | undefined {
    return this.#electedAt.get(decision);
  }

  leaderStateAt(decision: object): ServerState {
    return this.#leaderStates.get(decision) ?? "DOWN";
  }

  lostLeader(looking: object): number | undefined {
    return this.#lostLeader.get(looking);
  }

  /** Frees an event that the explanation will not mention. A notification that broke a quorum is kept. */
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
        // Each notification restarts finalizeWait. An observer's does not: WorkerReceiver answers it without passing it
        // on.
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
      case "decide":
        this.#noteDecision(event);
        break;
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

  #noteDecision(event: Extract<TraceEvent, { type: "decide" }>): void {
    const { sid, leader } = event;
    const since = this.#lastNews.get(sid);
    if (since !== undefined) this.#quietBefore.set(event, event.t - since);
    this.#leaders.set(sid, leader);
    this.#leaderStates.set(event, this.#states.get(leader) ?? "DOWN");
    const elected = this.#elected.get(leader);
    if (elected) this.#electedAt.set(event, elected);
    if (event.via === "quorum") this.#elected.set(leader, event.vote);
    const initial = this.#initial.get(sid);
    if (initial) this.#ownAt.set(event, initial);
  }

  #noteVote(event: VoteEvent, line: number): void {
    const { sid } = event;
    if (event.by === "initial") this.#initial.set(sid, event);
    append(this.votes, sid, { line });
    const last = this.#lastReceived.get(sid);
    const received = event.by !== "initial" && last && canHaveCaused(last, event) ? last : undefined;
    if (received) this.#castOn.set(received, event);
    const tally = this.#reached.get(sid);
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

function canHaveCaused({ outcome, rule, vote }: ReceiveEvent, cast: VoteEvent): boolean {
  return rule === undefined ? outcome === "adopted" && sameVote(vote, cast.vote) : cast.by === "electionEpoch";
}

function append<Item>(lists: Map<number, Item[]>, sid: number, item: Item): void {
  const list = lists.get(sid);
  if (list) list.push(item);
  else lists.set(sid, [item]);
}

interface HasLine {
  readonly line: number;
}

export function countBeforeLine(items: readonly HasLine[], line: number): number {
  return countLeading(items, (item) => item.line < line);
}

export function lastBeforeLine<Item extends HasLine>(
  items: readonly Item[] | undefined,
  line: number,
): Item | undefined {
  return items?.[countBeforeLine(items, line) - 1];
}
