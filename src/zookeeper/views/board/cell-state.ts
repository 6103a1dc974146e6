import { sameVote } from "../../../trace/cluster/vote-order.ts";
import type { Header, TraceCluster, TraceEvent, Vote } from "../../../trace/format/events.ts";
import type { ServerTimeline } from "../../../trace/trackers/server-timeline.ts";
import type { ZooKeeperView } from "../../../trace/view/zookeeper-view.ts";

/** What a server is or votes at a moment. */
export type CellState = Kind & {
  /** Up to which line of the trace it is told. */
  readonly line?: number;
};

type Kind =
  | { readonly kind: "vote"; readonly vote: Vote }
  /** It looks for a leader and has no vote, or the trace does not show it. */
  | { readonly kind: "looking" }
  /** `leader`: whom, where the trace shows it. */
  | { readonly kind: "follows" | "observes"; readonly leader: number | null }
  /** It serves; `elected`: it does not yet, or gives up before it does. */
  | { readonly kind: "leads" | "elected" }
  /** Not started yet; shut down; crashed; stopped in the middle, its connections open; in a log, frozen or cut off. */
  | { readonly kind: "off" | "stopped" | "down" | "paused" | "silent" };

/** What only ZooKeeper's events tell of a server. */
interface Course {
  readonly vote: Vote | null;
  readonly leader: number | null;
  readonly serves: boolean;
}

/** What each server of a trace holds, at any moment: `at(sid, index)` just before the event at `index`. */
export class CellStateTimeline {
  readonly #view: ZooKeeperView;
  readonly #courses: ServerTimeline<Course>;

  constructor(view: ZooKeeperView) {
    this.#view = view;
    const { cluster } = view.trace.header;
    this.#courses = view.follow(coursesBefore(cluster), courseAfter);
  }

  at(sid: number, index: number): CellState {
    return { ...this.#kindAt(sid, index), line: this.#view.lineBefore(index) };
  }

  #kindAt(sid: number, index: number): Kind {
    const { presence = "off", state = "DOWN", isUnheard } = this.#view.servers.of(sid, index) ?? {};
    if (presence === "off" || presence === "stopped" || presence === "paused") return { kind: presence };
    if (presence === "failed" || state === "DOWN") return { kind: "down" };
    if (isUnheard) return { kind: "silent" };
    const { vote = null, leader = null, serves = false } = this.#courses.of(sid, index) ?? {};
    switch (state) {
      case "LEADING":
        return { kind: serves ? "leads" : "elected" };
      case "FOLLOWING":
        return { kind: "follows", leader };
      case "OBSERVING":
        return { kind: "observes", leader };
      default:
        return vote && vote.leader !== null && this.#votes(sid, index) ? { kind: "vote", vote } : { kind: "looking" };
    }
  }

  #votes(sid: number, index: number): boolean {
    return votersOf(this.#view.clusterAt(index)).has(sid);
  }
}

const voters = new WeakMap<TraceCluster, ReadonlySet<number>>();

/** Whose votes are shown: an observer takes over those of others to learn who leads, and has none itself. */
export function votersOf(cluster: TraceCluster): ReadonlySet<number> {
  const known = voters.get(cluster);
  if (known) return known;
  const found = new Set(cluster.servers.flatMap(({ sid, role }) => (role === "observer" ? [] : [sid])));
  voters.set(cluster, found);
  return found;
}

function coursesBefore({ servers, leader = null }: Header["cluster"]): Map<number, Course> {
  return new Map(servers.map(({ sid }) => [sid, { vote: null, leader, serves: sid === leader }]));
}

function courseAfter(event: TraceEvent): Partial<Course> | undefined {
  switch (event.type) {
    case "state":
      if (event.to === "LOOKING") return { vote: null, leader: null, serves: false };
      // A log may begin with a leader that has long served.
      return event.reason === "heard" ? { serves: event.to === "LEADING" } : undefined;
    case "vote":
      return { vote: event.vote };
    case "decide":
      return { leader: event.leader };
    case "phase": {
      const { phase, detail } = event;
      // Without an election only this shows whom it follows.
      return { leader: detail.leader, ...(phase === "broadcast" && { serves: true }) };
    }
    default:
      return undefined;
  }
}

/** Whether others hear nothing from it, for whatever reason: it has no part in an election. */
export function isUnresponsive({ kind }: CellState): boolean {
  return kind === "off" || kind === "stopped" || kind === "down" || kind === "paused" || kind === "silent";
}

/** Whether nothing has changed for somebody who reads one below the other. */
export function isSameCellState(a: CellState | undefined, b: CellState): boolean {
  if (a?.kind !== b.kind) return false;
  if (a.kind === "vote" && b.kind === "vote") return sameVote(a.vote, b.vote);
  if ("leader" in a && "leader" in b) return a.leader === b.leader;
  return true;
}
