/** The state and the vote of every server, at any moment of a ZooKeeper trace. */

import { countLeading } from "../../binary-search.ts";
import type { TraceCluster, TraceEvent, Vote, VoteEvent } from "../../trace/format/events.ts";
import type { Occurrence } from "../../trace/query/numbered-event.ts";
import type { ZooKeeperView } from "../../trace/query/zookeeper-trace-type.ts";
import { ServerTimeline } from "../../trace/trackers/value-history.ts";

/** What a server is doing at one moment, as far as the trace shows. */
export type ServerActivity =
  | { readonly kind: "vote"; readonly vote: Vote }
  /** The server is LOOKING, and has no known vote. For example, it is an observer or has not voted yet. */
  | { readonly kind: "looking" }
  /** The server is FOLLOWING or OBSERVING. `leader` is null if the trace does not show its leader. */
  | { readonly kind: "follows" | "observes"; readonly leader: number | null }
  /** The server is LEADING. The kind is "elected" until it starts serving clients, and "leads" afterwards. */
  | { readonly kind: "leads" | "elected" }
  /**
   * The server is inactive:
   * - "off": it has not run since the trace began.
   * - "stopped": it was shut down.
   * - "down": it crashed.
   * - "paused": a scenario step froze it.
   * - "silent": real logs show that other servers hear nothing from it.
   */
  | { readonly kind: "off" | "stopped" | "down" | "paused" | "silent" };

interface Role {
  /** The sid of the leader that this server follows, or its own sid if it leads. Null if none is known. */
  readonly leader: number | null;
  readonly serves: boolean;
  /** The index of the trace event in which the server last became LOOKING, or -1. */
  readonly lookingSince: number;
}

/** Looks up any server's role and vote at any point in a trace. Votes are stored as event indexes to save memory. */
export class ServerHistories {
  readonly #view: ZooKeeperView;
  readonly #roles: ServerTimeline<Role>;
  /** Maps each sid to the indexes of that server's `vote` events, in ascending order. */
  readonly #votes = new Map<number, number[]>();

  constructor(view: ZooKeeperView) {
    this.#view = view;
    const { header, events } = view.trace;
    const { servers, leader = null } = header.cluster;
    const now = new Map<number, Role>(
      servers.map(({ sid }) => [sid, { leader, serves: sid === leader, lookingSince: -1 }]),
    );
    this.#roles = new ServerTimeline(now);
    for (const { sid } of servers) this.#votes.set(sid, []);
    events.forEach((event, index) => {
      if (event.type === "vote") this.#votes.get(event.sid)?.push(index);
      if (event.type !== "state" && event.type !== "decide" && event.type !== "phase") return;
      // A server can have a log without being in the ensemble's configuration. It then has no entry in `now` yet, and
      // starts without a leader.
      const before = now.get(event.sid) ?? { leader: null, serves: false, lookingSince: -1 };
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

  /** Returns a server's last vote before the event at `index`. Votes from its earlier elections do not count. */
  voteAt(sid: number, index: number): Occurrence<VoteEvent> | undefined {
    const votes = this.#votes.get(sid) ?? [];
    const last = votes[countLeading(votes, (vote) => vote < index) - 1];
    if (last === undefined || last < (this.#roles.of(sid, index)?.lookingSince ?? -1)) return undefined;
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
      if (event.to === "LOOKING") return { leader: null, serves: false, lookingSince: index };
      if (event.reason !== "heard") return role;
      // The logs do not show how the server got into this state. Assume that a LEADING server already serves clients.
      // The server may also have changed leaders unseen, so forget its leader unless it has just left LOOKING.
      return { ...role, serves: event.to === "LEADING", leader: event.from === "LOOKING" ? role.leader : null };
    case "decide":
      return { ...role, leader: event.leader };
    case "phase":
      // A trace may contain no election, and so no `decide` event. Only this `phase` event then says who the server's
      // leader is.
      return { ...role, leader: event.detail.leader, serves: role.serves || event.phase === "broadcast" };
  }
}

const voters = new WeakMap<TraceCluster, ReadonlySet<number>>();

/** Returns the sids of all servers except observers. */
export function votersOf(cluster: TraceCluster): ReadonlySet<number> {
  const known = voters.get(cluster);
  if (known) return known;
  const found = new Set(cluster.servers.flatMap(({ sid, role }) => (role === "observer" ? [] : [sid])));
  voters.set(cluster, found);
  return found;
}
