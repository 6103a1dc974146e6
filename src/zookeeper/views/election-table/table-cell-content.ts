import { sameVote } from "../../../trace/cluster/compare-votes.ts";
import type { ServerSituation } from "../../timeline/timeline.ts";

/** What one cell of the election table shows: a server's state or vote at one moment. */
export type CellState = ServerSituation & {
  /** The trace line for this cell of the election table. The cell shows the server's state just after that line. */
  readonly line?: number;
};

/** Checks whether a server is down, paused or silent, and so cannot take part in an election. */
export function isUnresponsive({ kind }: CellState): boolean {
  return kind === "off" || kind === "stopped" || kind === "down" || kind === "paused" || kind === "silent";
}

export function isSameCellState(a: CellState | undefined, b: CellState): boolean {
  if (a?.kind !== b.kind) return false;
  if (a.kind === "vote" && b.kind === "vote") return sameVote(a.vote, b.vote);
  if ("leader" in a && "leader" in b) return a.leader === b.leader;
  return true;
}
