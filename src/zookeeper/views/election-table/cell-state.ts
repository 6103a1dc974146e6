import { sameVote } from "../../../trace/cluster/vote-order.ts";
import type { ServerSituation } from "../../timeline/timeline.ts";

/** What one cell of the election table shows: a server's state or vote at one moment. */
export type CellState = ServerSituation & {
  /** The trace line after which the server was in the state that this table cell shows. */
  readonly line?: number;
};

/**
 * Returns true if a server cannot take part in an election, because it is not running, is paused, or cannot be heard.
 */
export function isUnresponsive({ kind }: CellState): boolean {
  return kind === "off" || kind === "stopped" || kind === "down" || kind === "paused" || kind === "silent";
}

/** Returns whether two table cells show the same server state, with the same vote or leader. */
export function isSameCellState(a: CellState | undefined, b: CellState): boolean {
  if (a?.kind !== b.kind) return false;
  if (a.kind === "vote" && b.kind === "vote") return sameVote(a.vote, b.vote);
  if ("leader" in a && "leader" in b) return a.leader === b.leader;
  return true;
}
