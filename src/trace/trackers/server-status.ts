/** What every server is while the events of a trace go by: running or not, and what it can reach. */

import { initialServerStates } from "../cluster/initial-states.ts";
import { supportOf } from "../cluster/quorum.ts";
import type { Header, ServerState, StepEvent, TraceCluster } from "../format/events.ts";
import type { AnyEvent, RoleEvent } from "../format/protocol-events.ts";
import { parseSidList } from "./leadership-tracker.ts";
import { NetworkSplit } from "./network-split.ts";
import { ServerTimeline } from "./server-timeline.ts";
import { findSilentServers } from "./silent-servers.ts";

/**
 * Whether a server's process runs. `off`: it has not started yet; `stopped`: it was shut down, or ended by itself;
 * `failed`: it crashed; `paused`: it does nothing until it is resumed, and its connections stay open.
 */
export type Presence = "off" | "stopped" | "failed" | "paused" | "up";

export interface ServerStatus {
  readonly presence: Presence;
  /** By its last `state` event. Of a paused server: what it was, and takes itself for when it goes on. */
  readonly state: ServerState;
  /** Why it came to that state, in the protocol's own word; absent of what it was before the first event. */
  readonly reason?: string;
  /** The number of the leadership that it takes part in, where its `state` events name one: a term, a controller epoch. */
  readonly term?: number;
  /** The servers on its side while the network is split, itself among them, in sid order; absent: it is not. */
  readonly reaches?: readonly number[];
  /** Whether those that it reaches are too few for a quorum, whoever of them is up. */
  readonly isCutOff: boolean;
  /** In a log: it goes on as it was, and the others hear nothing from it: it is frozen, or cut off. */
  readonly isUnheard?: true;
}

/**
 * What each server of a trace is, at any moment.
 *
 * @param end when the trace ends, in ms; undefined where it is cut short
 */
export function trackServerStatuses(
  header: Header,
  events: readonly AnyEvent[],
  end?: number,
): ServerTimeline<ServerStatus> {
  const { cluster } = header;
  let split = NetworkSplit.atFirst(cluster);
  const reachAtFirst = reachIn(split, cluster);
  const states = statesAtFirst(cluster, events);
  const silences = findSilentServers(header, events, states, end);
  const now = new Map(
    [...states].map(([sid, state]): [number, ServerStatus] => {
      // A part of a log may begin when the others have a new leader, and the old one has not noticed.
      const isOld = header.source === "log" && state === "LEADING" && cluster.leader != null && sid !== cluster.leader;
      const presence = state === "DOWN" ? "off" : "up";
      return [sid, { presence, state, ...reachAtFirst(sid), ...(isOld && { isUnheard: true }) }];
    }),
  );
  const timeline = new ServerTimeline(now);
  const become = (sid: number, index: number, change: (before: ServerStatus) => ServerStatus) => {
    const after = change(now.get(sid) ?? { presence: "off", state: "DOWN", isCutOff: false });
    now.set(sid, after);
    timeline.change(sid, index, after);
  };
  events.forEach((event, index) => {
    if (event.type === "state") {
      const change = event as RoleEvent;
      become(change.sid, index, (before) => afterState(before, change));
    } else if (event.type === "step") {
      const { action } = event as StepEvent;
      for (const sid of parseSidList(action["pause"]))
        become(sid, index, (before) => ({ ...before, presence: "paused" }));
      for (const sid of parseSidList(action["resume"])) become(sid, index, (before) => ({ ...before, presence: "up" }));
      const before = split;
      split = split.after(action);
      if (split === before) return;
      const reachOfEach = reachIn(split, cluster);
      for (const sid of [...now.keys()]) {
        become(sid, index, ({ reaches: _, ...before }) => ({ ...before, ...reachOfEach(sid) }));
      }
    }
    for (const { sid, kind } of silences.get(index) ?? []) {
      become(sid, index, (before) => ({
        ...before,
        ...(kind === "gone" ? { presence: "failed" } : { isUnheard: true }),
      }));
    }
  });
  return timeline;
}

/** As the header has it; who starts later is down, also where the header does not list the steps. */
function statesAtFirst(cluster: TraceCluster, events: readonly AnyEvent[]): Map<number, ServerState> {
  const states = initialServerStates(cluster);
  const told = new Set<number>();
  for (const event of events) {
    if (told.size === states.size) break;
    if (event.type !== "state") continue;
    const { sid, from } = event as RoleEvent;
    if (!told.has(sid) && from === "DOWN") states.set(sid, from);
    told.add(sid);
  }
  return states;
}

function afterState(
  { isUnheard: _, ...before }: ServerStatus,
  { to, reason, term = before.term }: RoleEvent,
): ServerStatus {
  return {
    ...before,
    presence: presenceAfter(before, to, reason),
    state: to,
    reason,
    ...(term !== undefined && { term }),
  };
}

function presenceAfter({ presence }: ServerStatus, to: ServerState, reason: string): Presence {
  if (to === "DOWN") return reason === "crash" ? "failed" : "stopped";
  return presence === "paused" ? "paused" : "up";
}

/** What each server reaches. */
function reachIn(
  split: NetworkSplit,
  cluster: TraceCluster,
): (sid: number) => Pick<ServerStatus, "reaches" | "isCutOff"> {
  if (split.isWhole) return () => ({ isCutOff: false });
  // Servers of the same sides reach the same.
  const known = new Map<readonly number[], boolean>();
  return (sid) => {
    const [reaches, reached] = [split.sideOf(sid), split.reachedBy(sid)];
    const isCutOff = (reached && known.get(reached)) ?? isTooFew(reached, cluster);
    if (reached) known.set(reached, isCutOff);
    return { ...(reaches && { reaches }), isCutOff };
  };
}

function isTooFew(sids: readonly number[] | undefined, cluster: TraceCluster): boolean {
  if (!sids) return false;
  const { have, need } = supportOf(cluster, sids);
  return have < need;
}
