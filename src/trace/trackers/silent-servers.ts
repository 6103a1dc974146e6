/** Which servers of real logs the others heard nothing from, though no log says that they were down. */

import { applyMembershipToCluster } from "../cluster/members.ts";
import { isQuorum, supportOf } from "../cluster/quorum.ts";
import type { DecideEvent, Header, PhaseEvent, ServerState, TraceCluster } from "../format/events.ts";
import type { AnyEvent, RoleEvent } from "../format/protocol-events.ts";

/** Up to the next event that changes its state. */
export interface Silence {
  readonly sid: number;
  /** `unheard`: it was frozen, or cut off, and went on later; `gone`: the next that is known of it is that it had crashed. */
  readonly kind: "unheard" | "gone";
}

/**
 * Whoever is well notices within this time that its leader is gone, or leads nobody, and before another is elected:
 * connections break at once.
 */
const noticedMs = 1000;

/**
 * A simulation says who is paused or cut off. In logs it shows in what a server does not do: a leader goes on when a
 * quorum has left it, and a follower when its leader is none any more.
 *
 * @param states what the servers are before the first event, by sid
 * @param end when the trace ends, in ms
 * @returns the index of an event, and what begins there
 */
export function findSilentServers(
  { source, cluster }: Header,
  events: readonly AnyEvent[],
  states: ReadonlyMap<number, ServerState>,
  end = events.at(-1)?.t ?? 0,
): ReadonlyMap<number, readonly Silence[]> {
  if (source !== "log") return new Map();
  const sides = new Sides(cluster, states);
  const ahead = new Map<number, RoleEvent[]>();
  for (const event of [...events].reverse()) {
    if (event.type !== "state") continue;
    const change = event as RoleEvent;
    const later = ahead.get(change.sid);
    if (later) later.push(change);
    else ahead.set(change.sid, [change]);
  }
  const elected = [...ahead.values()].flat().filter(({ to }) => to === "LEADING");
  const silent = new Set<number>();
  const found = new Map<number, readonly Silence[]>();
  for (const [index, event] of events.entries()) {
    if (event.type === "state") {
      const { sid } = event as RoleEvent;
      ahead.get(sid)?.pop();
      silent.delete(sid);
    }
    if (!sides.add(event)) continue;
    const begun = sides.left().flatMap((sid): Silence[] => {
      if (silent.has(sid)) return [];
      const next = ahead.get(sid)?.at(-1);
      const until = next?.t ?? end;
      const isReplaced = elected.some((one) => one.sid !== sid && one.t > event.t && one.t < until);
      if (!isReplaced && until - event.t <= noticedMs) return [];
      silent.add(sid);
      return [{ sid, kind: next?.to === "DOWN" && next.reason === "crash" ? "gone" : "unheard" }];
    });
    if (begun.length > 0) found.set(index, begun);
  }
  return found;
}

/** Who follows whom. */
class Sides {
  #cluster: TraceCluster;
  readonly #states: Map<number, ServerState>;
  readonly #leaders = new Map<number, number>();
  /** Leaders that a quorum has followed, and of these, those that somebody has given up. */
  readonly #followed = new Set<number>();
  readonly #deserted = new Set<number>();
  /** Who followed a leader when that ceased to lead, and has not noticed. */
  readonly #behind = new Set<number>();

  constructor(cluster: TraceCluster, states: ReadonlyMap<number, ServerState>) {
    this.#cluster = cluster;
    this.#states = new Map(states);
    const { leader } = cluster;
    if (leader != null) for (const sid of states.keys()) this.#leaders.set(sid, leader);
    this.#noteFollowed();
  }

  /** Returns whether it may have changed who follows whom. */
  add(any: AnyEvent): boolean {
    const event = any as RoleEvent | DecideEvent | PhaseEvent;
    if (event.type === "decide") this.#follow(event);
    else if (event.type === "phase") this.#leaders.set(event.sid, event.detail.leader);
    else if (any.type === "members") this.#cluster = applyMembershipToCluster(this.#cluster, any as never);
    else if (event.type === "state") this.#become(event);
    else return false;
    this.#noteFollowed();
    return true;
  }

  /** Who stays with a leader that is none any more. */
  left(): number[] {
    const deserted = [...this.#followed].flatMap((leader) => {
      const side = this.#sideOf(leader);
      return this.#deserted.has(leader) && !this.#isQuorum(side) ? side : [];
    });
    return [...this.#behind, ...deserted];
  }

  #follow({ sid, leader }: DecideEvent): void {
    this.#leaders.set(sid, leader);
    this.#behind.delete(sid);
  }

  #become({ sid, to, reason }: RoleEvent): void {
    const leader = this.#leaders.get(sid);
    if (to === "LOOKING" && leader !== undefined && leader !== sid) this.#deserted.add(leader);
    if (this.#states.get(sid) === "LEADING" && this.#followed.delete(sid)) {
      for (const other of this.#sideOf(sid)) if (other !== sid) this.#behind.add(other);
    }
    this.#behind.delete(sid);
    this.#states.set(sid, to as ServerState);
    if (to === "LOOKING" || to === "DOWN") this.#leaders.delete(sid);
    if (to !== "LEADING") return;
    this.#leaders.set(sid, sid);
    this.#followed.delete(sid);
    this.#deserted.delete(sid);
    // Then the others follow it without having decided on it.
    if (reason === "reconfigured") for (const other of this.#leaders.keys()) this.#leaders.set(other, sid);
  }

  #noteFollowed(): void {
    for (const leader of new Set(this.#leaders.values())) {
      if (this.#states.get(leader) === "LEADING" && this.#isQuorum(this.#sideOf(leader))) this.#followed.add(leader);
    }
  }

  #sideOf(leader: number): number[] {
    return [...this.#leaders].flatMap(([sid, whom]) => {
      const state = this.#states.get(sid);
      return whom === leader && state !== "LOOKING" && state !== "DOWN" ? [sid] : [];
    });
  }

  #isQuorum(sids: readonly number[]): boolean {
    return isQuorum(supportOf(this.#cluster, sids));
  }
}
