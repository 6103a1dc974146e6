/** The state and the vote of every server, at any moment of a ZooKeeper trace. */

import type { TraceCluster, TraceEvent, Vote, VoteEvent } from "../../trace/format/events.ts";
import { ServerTimeline } from "../../trace/trackers/server-timeline.ts";
import type { Occurrence } from "../../trace/view/event-position.ts";
import type { ZooKeeperView } from "../../trace/view/zookeeper-view.ts";

/** What a server is doing at one moment, as far as the trace shows. */
export type ServerActivity =
  /** LOOKING, with this vote. */
  | { readonly kind: "vote"; readonly vote: Vote }
  /** LOOKING without a vote: it is an observer, it has not voted yet, or the trace does not show the vote. */
  | { readonly kind: "looking" }
  /** FOLLOWING or OBSERVING. `leader` is null if the trace does not show the leader. */
  | { readonly kind: "follows" | "observes"; readonly leader: number | null }
  /** LEADING. `leads`: it has started to serve. `elected`: it has not, and it may give up before it does. */
  | { readonly kind: "leads" | "elected" }
  /**
   * `off`: not running since the trace began. `stopped`: shut down. `down`: crashed. `paused`: frozen by a step.
   * `silent`: in a log, the others hear nothing from it, because it is frozen or cut off.
   */
  | { readonly kind: "off" | "stopped" | "down" | "paused" | "silent" };

interface Role {
  /** The server that it follows, or its own sid if it leads. */
  readonly leader: number | null;
  readonly serves: boolean;
  /** The index of the event with which it last became LOOKING, or -1. Earlier votes no longer count. */
  readonly lookedAt: number;
}

/** Indexes a trace in one pass. A vote costs one number, because a large election has half a million of them. */
export class ServerHistories {
  readonly #view: ZooKeeperView;
  readonly #roles: ServerTimeline<Role>;
  /** By sid: the indexes of its vote events, ascending. */
  readonly #votes = new Map<number, number[]>();

  constructor(view: ZooKeeperView) {
    this.#view = view;
    const { header, events } = view.trace;
    const { servers, leader = null } = header.cluster;
    const now = new Map<number, Role>(
      servers.map(({ sid }) => [sid, { leader, serves: sid === leader, lookedAt: -1 }]),
    );
    this.#roles = new ServerTimeline(now);
    for (const { sid } of servers) this.#votes.set(sid, []);
    events.forEach((event, index) => {
      if (event.type === "vote") this.#votes.get(event.sid)?.push(index);
      if (event.type !== "state" && event.type !== "decide" && event.type !== "phase") return;
      // A log may be of a server that the configuration does not list.
      const before = now.get(event.sid) ?? { leader: null, serves: false, lookedAt: -1 };
      const after = roleAfter(before, event, index);
      if (after === before) return;
      now.set(event.sid, after);
      this.#roles.change(event.sid, index, after);
    });
  }

  /** Returns what a server is doing just before the event at `index`. */
  activityAt(sid: number, index: number): ServerActivity {
    const { presence = "off", state = "DOWN", isUnheard } = this.#view.servers.of(sid, index) ?? {};
    if (presence === "off" || presence === "stopped" || presence === "paused") return { kind: presence };
    if (presence === "failed" || state === "DOWN") return { kind: "down" };
    if (isUnheard) return { kind: "silent" };
    const { leader = null, serves = false } = this.#roles.of(sid, index) ?? {};
    switch (state) {
      case "LEADING":
        return { kind: serves ? "leads" : "elected" };
      case "FOLLOWING":
        return { kind: "follows", leader };
      case "OBSERVING":
        return { kind: "observes", leader };
      default: {
        const vote = this.voteAt(sid, index)?.event.vote;
        const counts = vote && vote.leader !== null && votersOf(this.#view.clusterAt(index)).has(sid);
        return counts ? { kind: "vote", vote } : { kind: "looking" };
      }
    }
  }

  leaderAt(sid: number, index: number): number | null {
    return this.#roles.of(sid, index)?.leader ?? null;
  }

  /** Returns the last vote that a server cast before the event at `index`, since it last became LOOKING. */
  voteAt(sid: number, index: number): Occurrence<VoteEvent> | undefined {
    const votes = this.#votes.get(sid) ?? [];
    let low = 0;
    let high = votes.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((votes[middle] ?? index) < index) low = middle + 1;
      else high = middle;
    }
    const last = votes[low - 1];
    if (last === undefined || last < (this.#roles.of(sid, index)?.lookedAt ?? -1)) return undefined;
    return this.#view.occurrence(last) as Occurrence<VoteEvent>;
  }
}

function roleAfter(
  role: Role,
  event: Extract<TraceEvent, { type: "state" | "decide" | "phase" }>,
  index: number,
): Role {
  switch (event.type) {
    case "state":
      if (event.to === "LOOKING") return { leader: null, serves: false, lookedAt: index };
      if (event.reason !== "heard") return role;
      // A log may begin with a leader that has served for a long time, or with a follower of an unknown leader.
      return { ...role, serves: event.to === "LEADING", leader: event.from === "LOOKING" ? role.leader : null };
    case "decide":
      return { ...role, leader: event.leader };
    case "phase":
      // Without an election, only a phase shows which leader a server follows.
      return { ...role, leader: event.detail.leader, serves: role.serves || event.phase === "broadcast" };
  }
}

const voters = new WeakMap<TraceCluster, ReadonlySet<number>>();

/** Returns the servers that have a vote. An observer adopts the votes of others, but only to find the leader. */
export function votersOf(cluster: TraceCluster): ReadonlySet<number> {
  const known = voters.get(cluster);
  if (known) return known;
  const found = new Set(cluster.servers.flatMap(({ sid, role }) => (role === "observer" ? [] : [sid])));
  voters.set(cluster, found);
  return found;
}
