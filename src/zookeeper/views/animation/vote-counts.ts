import type { KnownVote } from "../../../render/animation.ts";
import type { Vote } from "../../../trace/format/events.ts";
import { formatElectionTableVote } from "../common/notation.ts";
import type { Frame } from "../election-table/build-rows.ts";
import { type CellState, isSameCellState } from "../election-table/table-cell-content.ts";
import type { SceneContext } from "./build-one-scene.ts";

const maxServers = 9;

/**
 * The votes that each server counted in the rounds before `frame`. Undefined outside an election, or for many servers.
 */
export function findCountedVotes(
  frame: Frame,
  shownStates: ReadonlyMap<number, CellState>,
  { view, rows: { notation } }: SceneContext,
): readonly (readonly KnownVote[])[] | undefined {
  const { election, cellStates, traceRound = Number.POSITIVE_INFINITY } = frame;
  if (!election || cellStates.size > maxServers) return undefined;
  const counted = new Map<number, Map<number, Vote>>();
  const decided = new Set<number>();
  for (let index = election.from; index < election.to; index++) {
    const event = view.trace.events[index];
    if (event?.type === "decide") decided.add(event.sid);
    if (event?.type !== "receive") continue;
    const { sid, from, state, vote, round, outcome } = event;
    const isCounted = state === "LOOKING" && (outcome === "adopted" || outcome === "kept");
    if (!isCounted || decided.has(sid) || from === sid || round >= traceRound) continue;
    const votes = counted.get(sid) ?? new Map<number, Vote>();
    counted.set(sid, votes.set(from, vote));
  }
  return [...shownStates].map(([sid, cellState]) => {
    if (cellState.kind !== "vote") return [];
    const heard = isSameCellState(cellStates.get(sid), cellState) ? counted.get(sid) : undefined;
    const votes = new Map(heard).set(sid, cellState.vote);
    return [...votes]
      .sort(([a], [b]) => a - b)
      .map(([from, vote]) => ({
        from: `S${from}`,
        text: formatElectionTableVote(vote, notation),
        ...(isSameCellState(cellState, { kind: "vote", vote }) && { agrees: true }),
      }));
  });
}
