import { countLeading } from "../../binary-search.ts";
import { isQuorum, supportOf } from "../cluster/quorum.ts";
import { initialServerStates } from "../cluster/servers.ts";
import type { Header, ServerState, StepEvent, TraceCluster } from "../format/events.ts";
import type { AnyEvent, AnyResult, RoleEvent } from "../format/protocol-events.ts";
import { parseStep } from "../parse-step.ts";
import { NetworkSplit } from "./network-split.ts";
import { Pauses } from "./pauses.ts";
import { findSilentServers, type Silence } from "./silent-servers.ts";

/**
 * The status of a server's process. `off`: not started yet. `stopped`: shut down, or exited by itself. `failed`:
 * crashed. `paused`: frozen until it is resumed, with its connections still open.
 */
export type Presence = "off" | "stopped" | "failed" | "paused" | "up";

export interface ServerStatus {
  readonly presence: Presence;
  /** A paused server keeps the state that it had. */
  readonly state: ServerState;
  /** Absent for the initial state. */
  readonly reason?: string;
  /** The term or controller epoch, if the `state` events have one. */
  readonly term?: number;
  /** The sorted sids on this server's side, including its own. Absent if there is no partition. */
  readonly reaches?: readonly number[];
  /** True if the network keeps this server from a quorum. Crashed servers still count as reachable. */
  readonly isCutOff: boolean;
  /** Set if real logs show that the server should have left `state` by now. */
  readonly silence?: Exclude<Silence["kind"], "gone">;
}

/** `result` is undefined if the trace is truncated. */
export function trackServerStatuses(
  header: Header,
  events: readonly AnyEvent[],
  result?: AnyResult,
): ServerTimeline<ServerStatus> {
  const { cluster } = header;
  let split = NetworkSplit.atFirst(cluster);
  let paused = Pauses.none;
  const initialReachOf = createReachLookup(split, cluster);
  const states = findInitialStates(cluster, events);
  const silences = findSilentServers(header, events, states, result);
  const now = new Map(
    [...states].map(([sid, state]): [number, ServerStatus] => {
      // Real logs can begin with an old leader that has not noticed its replacement.
      const isReplacedLeader =
        header.source === "log" && state === "LEADING" && cluster.leader != null && sid !== cluster.leader;
      const presence = state === "DOWN" ? "off" : "up";
      return [sid, { presence, state, ...initialReachOf(sid), ...(isReplacedLeader && { silence: "unknown" }) }];
    }),
  );
  const timeline = new ServerTimeline(now);
  const updateStatus = (sid: number, index: number, change: (before: ServerStatus) => ServerStatus) => {
    const after = change(now.get(sid) ?? { presence: "off", state: "DOWN", isCutOff: false });
    now.set(sid, after);
    timeline.change(sid, index, after);
  };
  events.forEach((event, index) => {
    const pausedBefore = paused;
    paused = paused.after(event);
    if (event.type === "state") {
      const change = event as RoleEvent;
      updateStatus(change.sid, index, (before) => afterState(before, change, paused));
    } else if (event.type === "step") {
      const { action } = event as StepEvent;
      const { failed = [] } = parseStep(action);
      for (const sid of failed) updateStatus(sid, index, (before) => ({ ...before, presence: "failed" }));
      for (const sid of now.keys()) {
        if (paused.has(sid) === pausedBefore.has(sid)) continue;
        updateStatus(sid, index, (before) => ({ ...before, presence: paused.has(sid) ? "paused" : "up" }));
      }
      const before = split;
      split = split.after(action);
      if (split === before) return;
      const reachOfEach = createReachLookup(split, cluster);
      for (const sid of [...now.keys()]) {
        updateStatus(sid, index, ({ reaches: _, ...before }) => ({ ...before, ...reachOfEach(sid) }));
      }
    }
    for (const { sid, kind } of silences.get(index) ?? []) {
      updateStatus(sid, index, (before) => ({
        ...before,
        ...(kind === "gone" ? { presence: "failed" } : { silence: kind }),
      }));
    }
  });
  return timeline;
}

/** As in the header, or DOWN if a server's first state change is from DOWN. */
function findInitialStates(cluster: TraceCluster, events: readonly AnyEvent[]): Map<number, ServerState> {
  const states = initialServerStates(cluster);
  const seenSids = new Set<number>();
  for (const event of events) {
    if (seenSids.size === states.size) break;
    if (event.type !== "state") continue;
    const { sid, from } = event as RoleEvent;
    if (!seenSids.has(sid) && from === "DOWN") states.set(sid, from);
    seenSids.add(sid);
  }
  return states;
}

function afterState(
  { silence: _, ...before }: ServerStatus,
  { sid, to, reason, term = before.term }: RoleEvent,
  paused: Pauses,
): ServerStatus {
  return {
    ...before,
    presence: presenceAfter(to, reason, paused.has(sid)),
    state: to,
    reason,
    ...(term !== undefined && { term }),
  };
}

function presenceAfter(to: ServerState, reason: string, isPaused: boolean): Presence {
  if (to === "DOWN") return reason === "crash" ? "failed" : "stopped";
  return isPaused ? "paused" : "up";
}

function createReachLookup(
  split: NetworkSplit,
  cluster: TraceCluster,
): (sid: number) => Pick<ServerStatus, "reaches" | "isCutOff"> {
  // All servers on one side share one array of sids, unless links are cut.
  const isCutOffBySide = new Map<readonly number[], boolean>();
  return (sid) => {
    const reaches = split.sideOf(sid);
    const reached = split.reachedBy(sid);
    if (!reached) return { isCutOff: false };
    const isCutOff = isCutOffBySide.get(reached) ?? !isQuorum(supportOf(cluster, reached));
    isCutOffBySide.set(reached, isCutOff);
    return { ...(reaches && { reaches }), isCutOff };
  };
}

/** One value per server, such as its state, and how it changes from event to event. */
export class ServerTimeline<T> {
  readonly #changes: Map<number, { readonly from: number; readonly value: T }[]>;

  constructor(before: Iterable<readonly [number, T]>) {
    this.#changes = new Map([...before].map(([sid, value]) => [sid, [{ from: 0, value }]]));
  }

  /** Call this in event order. */
  change(sid: number, index: number, value: T): void {
    const changes = this.#changes.get(sid);
    if (changes) changes.push({ from: index + 1, value });
    else this.#changes.set(sid, [{ from: index + 1, value }]);
  }

  /** The value just before the event at `index`, if one was recorded by then. */
  of(sid: number, index: number): T | undefined {
    const changes = this.#changes.get(sid) ?? [];
    return changes[countLeading(changes, ({ from }) => from <= index) - 1]?.value;
  }

  /** The servers are in order of first appearance. */
  at(index: number): Map<number, T> {
    const now = new Map<number, T>();
    for (const [sid, [first]] of this.#changes) {
      if (first && first.from <= index) now.set(sid, this.of(sid, index) as T);
    }
    return now;
  }
}
