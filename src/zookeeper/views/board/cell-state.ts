import { sameVote } from "../../../trace/cluster/vote-order.ts";
import type { ServerSituation } from "../../timeline/timeline.ts";

/** What a cell of the board shows: a server's state or vote at one moment. */
export type CellState = ServerSituation & {
  /** The cell describes the server after this line of the trace. */
  readonly line?: number;
};

/** Returns whether the other servers hear nothing from a server, so that it has no part in an election. */
export function isUnresponsive({ kind }: CellState): boolean {
  return kind === "off" || kind === "stopped" || kind === "down" || kind === "paused" || kind === "silent";
}

/** Returns whether two cells show the same state, with the same vote or leader. */
export function isSameCellState(a: CellState | undefined, b: CellState): boolean {
  if (a?.kind !== b.kind) return false;
  if (a.kind === "vote" && b.kind === "vote") return sameVote(a.vote, b.vote);
  if ("leader" in a && "leader" in b) return a.leader === b.leader;
  return true;
}
