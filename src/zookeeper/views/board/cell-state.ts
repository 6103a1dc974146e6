import { sameVote } from "../../../trace/cluster/vote-order.ts";
import type { ZooKeeperView } from "../../../trace/view/zookeeper-view.ts";
import type { ServerActivity } from "../../timeline/server-histories.ts";
import { type Timeline, timelineOf } from "../../timeline/timeline.ts";

/** What a server is or votes at a moment. */
export type CellState = ServerActivity & {
  /** Up to which line of the trace it is told. */
  readonly line?: number;
};

/** What each server of a trace holds, at any moment: `at(sid, index)` just before the event at `index`. */
export class CellStateTimeline {
  readonly #timeline: Timeline;

  constructor(view: ZooKeeperView) {
    this.#timeline = timelineOf(view);
  }

  at(sid: number, index: number): CellState {
    const now = this.#timeline.serverAt(sid, index);
    return { ...(now.kind === "unknown" ? { kind: "off" } : now), line: this.#timeline.view.lineBefore(index) };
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
