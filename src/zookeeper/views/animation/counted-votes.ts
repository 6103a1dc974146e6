import type { KnownVote } from "../../../render/film/film.ts";
import type { Vote } from "../../../trace/format/events.ts";
import { type CellState, isSameCellState } from "../board/cell-state.ts";
import type { Frame } from "../board/frames.ts";
import { formatBoardVote } from "../common/notation.ts";
import type { SceneContext } from "./scene.ts";

/** Of more servers nobody reads who knows what. */
const mostServers = 9;

/**
 * What each server has counted by the end of a frame: its own vote, and the last that it received from each of the others in
 * this election (recvset). A frame of votes that changed comes of the notifications of rounds before it.
 *
 * @param now what all hold in the scene; who has not yet come to what it holds in the frame knows its own vote alone
 */
export function findCountedVotes(
  frame: Frame,
  now: ReadonlyMap<number, CellState>,
  { view, context: { notation } }: SceneContext,
): readonly (readonly KnownVote[])[] | undefined {
  const { election, holdings, depth = Number.POSITIVE_INFINITY } = frame;
  if (!election || holdings.size > mostServers) return undefined;
  const counted = new Map<number, Map<number, Vote>>();
  const decided = new Set<number>();
  for (let index = election.from; index < election.to; index++) {
    const event = view.trace.events[index];
    if (event?.type === "decide") decided.add(event.sid);
    if (event?.type !== "receive") continue;
    const { sid, from, state, vote, round, outcome } = event;
    const isCounted = state === "LOOKING" && (outcome === "adopted" || outcome === "kept");
    if (!isCounted || decided.has(sid) || from === sid || round >= depth) continue;
    const votes = counted.get(sid) ?? new Map<number, Vote>();
    counted.set(sid, votes.set(from, vote));
  }
  return [...now].map(([sid, holding]) => {
    if (holding.kind !== "vote") return [];
    const heard = isSameCellState(holdings.get(sid), holding) ? counted.get(sid) : undefined;
    const votes = new Map(heard).set(sid, holding.vote);
    return [...votes]
      .sort(([a], [b]) => a - b)
      .map(([from, vote]) => ({
        from: `S${from}`,
        text: formatBoardVote(vote, notation),
        ...(isSameCellState(holding, { kind: "vote", vote }) && { agrees: true }),
      }));
  });
}
