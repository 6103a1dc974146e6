/**
 * A simple reference model that records, after every trace line, each server's state and the state of the network. It
 * uses none of the program's explanation code.
 */
import type {
  DecideEvent,
  Header,
  ReceiveEvent,
  ResultEvent,
  ServerState,
  StateEvent,
  TallyEvent,
  TraceCluster,
  TraceEvent,
  TraceLine,
  Vote,
} from "../../../../src/core/trace/format/events.ts";
import { compareReceivedVote, isQuorum, participants, sameVote } from "./quorums.ts";

/** The state of one server after a given trace line. */
export interface ServerSnapshot {
  readonly sid: number;
  readonly state: ServerState;
  readonly clock: number;
  /** The trace line and the time at which the server last became LOOKING. */
  readonly began: { readonly line: number; readonly t: number } | undefined;
  /** The vote that the server cast for itself when it last became LOOKING. */
  readonly initial: Vote | null;
  readonly vote: Vote | null;
  /**
   * The votes of the current election that the server has counted (recvset), by sender. `reports` holds the
   * notifications from decided servers (outofelection).
   */
  readonly counted: ReadonlyMap<number, ReceiveEvent>;
  readonly reports: ReadonlyMap<number, ReceiveEvent>;
  /** All notifications that the server has received from others since it became LOOKING, as text. */
  readonly heard: ReadonlySet<string>;
  /** True if the server has a quorum and is waiting for finalizeWait to pass. */
  readonly finalizing: boolean;
  /** The time at which the server began to wait for its next notification. */
  readonly waitsSince: number | undefined;
  readonly tally: TallyEvent | undefined;
  /** The time at which the server's current vote reached a quorum. */
  readonly reachedAt: number | undefined;
  readonly decision: DecideEvent | undefined;
  readonly leader: number | null;
}

/** The network partition and the paused servers that result from the scenario steps so far. */
export interface NetworkState {
  readonly groups: readonly (readonly number[])[] | null;
  readonly paused: ReadonlySet<number>;
}

export class ReferenceModel {
  readonly lines: readonly TraceLine[];
  readonly header: Header;
  readonly cluster: TraceCluster;
  readonly result: ResultEvent | undefined;
  readonly events: readonly { readonly line: number; readonly event: TraceEvent }[];
  readonly finalizeWait: number;
  readonly #after: ReadonlyMap<number, ServerSnapshot>[] = [];
  readonly #worlds: NetworkState[] = [];

  /**
   * Replays a trace.
   *
   * @param lines a whole trace, or the beginning of one
   */
  constructor(lines: readonly TraceLine[]) {
    const [header] = lines;
    if (header?.type !== "trace") throw new Error("no header");
    this.lines = lines;
    this.header = header;
    this.cluster = header.cluster;
    const last = lines.at(-1);
    this.result = last?.type === "result" ? last : undefined;
    this.events = lines.flatMap((event, at) =>
      event.type === "trace" || event.type === "result" ? [] : [{ line: at + 1, event }],
    );
    const { timing } = header.cluster as { timing?: { finalizeWait?: number } };
    this.finalizeWait = timing?.finalizeWait ?? 200;
    this.#after.push(createInitialStates(header));
    this.#worlds.push({ groups: null, paused: new Set() });
    for (const { event } of this.events) {
      const before = this.#after.at(-1) ?? new Map();
      this.#after.push(event === this.#uncast ? before : this.#next(before, event));
      this.#worlds.push(nextNetworkState(this.#worlds.at(-1), event));
    }
  }

  /**
   * The last event of a truncated trace, if it is a notification that makes its receiver change its vote. The vote
   * itself is then missing.
   */
  get #uncast(): TraceEvent | undefined {
    const last = this.events.at(-1)?.event;
    if (this.result || last?.type !== "receive") return undefined;
    return last.outcome === "adopted" || last.rule ? last : undefined;
  }

  /** Returns the states of all servers after the given trace line. Line 1 is the header. */
  after(line: number): ReadonlyMap<number, ServerSnapshot> {
    return this.#after[Math.min(line, this.#after.length) - 1] ?? new Map();
  }

  world(line: number): NetworkState {
    return this.#worlds[Math.min(line, this.#worlds.length) - 1] ?? { groups: null, paused: new Set() };
  }

  /** Returns the state of one server after the given trace line. */
  server(sid: number, line: number): ServerSnapshot {
    return this.after(line).get(sid) ?? createDownServer(sid);
  }

  get lastLine(): number {
    return this.#after.length;
  }

  /** Returns the sids of the servers that are in one of the given states at the end of the trace. */
  inState(...states: ServerState[]): number[] {
    return [...this.after(this.lastLine).values()].filter(({ state }) => states.includes(state)).map(({ sid }) => sid);
  }

  eventAt(line: number): TraceEvent | undefined {
    const event = this.lines[line - 1];
    return event?.type === "trace" || event?.type === "result" ? undefined : event;
  }

  /**
   * The leader at the end of the trace: the one in the result line, or else the only LEADING server. It is null if
   * there is none, and undefined if there are several.
   */
  get leader(): number | null | undefined {
    if (this.result && this.result.leader !== null) return this.result.leader;
    const leading = this.inState("LEADING");
    return leading.length > 1 ? undefined : (leading[0] ?? null);
  }

  #next(before: ReadonlyMap<number, ServerSnapshot>, event: TraceEvent): ReadonlyMap<number, ServerSnapshot> {
    if (!("sid" in event)) return before;
    const known = before.get(event.sid) ?? createDownServer(event.sid);
    return new Map(before).set(event.sid, this.#change(known, event, this.#after.length + 1));
  }

  #change(known: ServerSnapshot, event: TraceEvent, line: number): ServerSnapshot {
    switch (event.type) {
      case "state":
        return applyStateEvent(known, event, line);
      case "vote": {
        const initial = event.by === "initial" ? event.vote : known.initial;
        return {
          ...known,
          clock: event.electionEpoch,
          initial,
          vote: event.vote,
          tally: undefined,
          reachedAt: undefined,
        };
      }
      case "tally":
        return { ...known, tally: event, reachedAt: event.quorum ? (known.reachedAt ?? event.t) : undefined };
      case "decide":
        return { ...known, decision: event, leader: event.leader, finalizing: false, clock: event.electionEpoch };
      case "receive":
        return known.state === "LOOKING" ? this.#hear(known, event) : known;
      default:
        return known;
    }
  }

  /** Returns a server's state after one iteration of lookForLeader has handled a notification. */
  #hear(known: ServerSnapshot, event: ReceiveEvent): ServerSnapshot {
    const heard = event.from === known.sid ? known.heard : new Set(known.heard).add(formatNotification(event));
    // A notification from an observer is answered by the receiving thread and never reaches lookForLeader.
    if (!participants(this.cluster).some(({ sid }) => sid === event.from)) return { ...known, heard };
    const wins = known.vote === null || compareReceivedVote(this.cluster, event.vote, known.vote).wins;
    if (known.finalizing && !wins) return { ...known, heard, waitsSince: event.t };
    const woken: ServerSnapshot = { ...known, heard, waitsSince: event.t, finalizing: false };
    if (event.outcome === "ignored" || event.outcome === "replied") return woken;
    if (event.state !== "LOOKING") {
      const reports = new Map(known.reports).set(event.from, event);
      if (event.electionEpoch !== known.clock) return { ...woken, reports };
      return { ...woken, reports, counted: new Map(known.counted).set(event.from, event) };
    }
    if (event.by === "electionEpoch") {
      const { initial } = known;
      const vote =
        initial === null || compareReceivedVote(this.cluster, event.vote, initial).wins ? event.vote : initial;
      return this.#count(
        { ...woken, clock: event.electionEpoch, vote, counted: new Map(), tally: undefined, reachedAt: undefined },
        event,
      );
    }
    if (event.outcome === "adopted")
      return this.#count({ ...woken, vote: event.vote, tally: undefined, reachedAt: undefined }, event);
    return this.#count(woken, event);
  }

  #count(known: ServerSnapshot, event: ReceiveEvent): ServerSnapshot {
    const counted = new Map(known.counted).set(event.from, event);
    return { ...known, counted, finalizing: isQuorum(this.cluster, supportersOf({ ...known, counted })) };
  }
}

/** Returns, in ascending order, the sids of the servers whose last counted vote equals this server's vote. */
export function supportersOf({ counted, vote, clock }: ServerSnapshot): number[] {
  return [...counted.values()]
    .filter((ballot) => ballot.electionEpoch === clock && sameVote(ballot.vote, vote))
    .map(({ from }) => from)
    .sort((a, b) => a - b);
}

/** Returns a notification's content as text, independent of its receiver. */
export function formatNotification({ from, state, electionEpoch, vote }: ReceiveEvent): string {
  return [from, state, electionEpoch, vote.leader, vote.zxid, vote.peerEpoch].join();
}

function createDownServer(sid: number): ServerSnapshot {
  return {
    sid,
    state: "DOWN",
    clock: 0,
    began: undefined,
    initial: null,
    vote: null,
    counted: new Map(),
    reports: new Map(),
    heard: new Set(),
    finalizing: false,
    waitsSince: undefined,
    tally: undefined,
    reachedAt: undefined,
    decision: undefined,
    leader: null,
  };
}

function createInitialStates({ cluster }: Header): Map<number, ServerSnapshot> {
  const steps = (cluster["steps"] ?? []) as { start?: number[] }[];
  const late = steps.flatMap(({ start }) => start ?? []);
  const leader = cluster.leader ?? null;
  return new Map(
    cluster.servers.map(({ sid, role }) => {
      if (leader === null || late.includes(sid)) return [sid, createDownServer(sid)];
      const state = sid === leader ? "LEADING" : role === "observer" ? "OBSERVING" : "FOLLOWING";
      return [sid, { ...createDownServer(sid), state, leader }];
    }),
  );
}

function applyStateEvent(known: ServerSnapshot, event: StateEvent, line: number): ServerSnapshot {
  if (event.to === "DOWN") return createDownServer(known.sid);
  if (event.to !== "LOOKING") return { ...known, state: event.to };
  return { ...createDownServer(known.sid), state: "LOOKING", clock: event.electionEpoch, began: { line, t: event.t } };
}

function nextNetworkState(world: NetworkState | undefined, event: TraceEvent): NetworkState {
  const { groups = null, paused = new Set<number>() } = world ?? {};
  if (event.type !== "step") return { groups, paused };
  const action = event.action as Record<string, number[] | undefined> & { partition?: number[][] };
  const halted = new Set([...paused, ...(action["pause"] ?? [])]);
  for (const sid of [...(action["resume"] ?? []), ...(action["fail"] ?? [])]) halted.delete(sid);
  if (action.partition) return { groups: action.partition, paused: halted };
  return { groups: action["heal"] ? null : groups, paused: halted };
}

/** Whether the network lets two servers reach each other. */
export function reachable({ groups }: NetworkState, a: number, b: number): boolean {
  return groups === null || groups.some((group) => group.includes(a) && group.includes(b));
}
