/** The panels for a server that the user selects: how it compares two votes, and which votes it has counted. */
import type { ComparedField, KnownVote } from "../../render/animation.ts";
import { firstDifference, sameVote } from "../../trace/cluster/compare-votes.ts";
import type { Vote } from "../../trace/format/events.ts";
import type { Range, ZooKeeperView } from "../../trace/trace-view.ts";
import { isSameCellState } from "../election-table/rows/cells.ts";
import type { Row } from "../election-table/rows/row.ts";
import { formatComparison, formatElectionTableVote, formatElectionTableZxid } from "../notation.ts";
import type { SceneContext } from "./scene.ts";

/** Follows ZooKeeper's totalOrderPredicate, for two different votes. Such as: epoch 1 = 1, zxid 8 > 7, sid not compared. */
export function compareFields(received: Vote, own: Vote, context: SceneContext): ComparedField[] {
  const { messages, notation } = context;
  const { fields: names, notCompared } = context.animationMessages;
  const zxidName = notation.withColon ? names.zxid : names.lastWrite;
  const fields = [
    { rule: "peerEpoch", field: names.epoch, value: own.peerEpoch },
    { rule: "zxid", field: zxidName, value: formatElectionTableZxid(own.zxid, notation) },
    { rule: "sid", field: names.sid, value: own.leader },
  ] as const;
  const deciding = fields.findIndex(({ rule }) => rule === firstDifference(received, own));
  return fields.map(({ rule, field, value }, position) => {
    if (position < deciding) return { field, text: `${value} = ${value}`, kind: "equal" };
    if (position > deciding) return { field, text: notCompared, kind: "idle" };
    const text = formatComparison(rule, [received, own], messages.mixedZxids.inCell, notation);
    return { field, text, kind: "decides" };
  });
}

const maxServersWithCountedVotes = 9;

/**
 * For each server in the picture `shown`, its own vote and those that it has counted before `beforeRound`, in the row's
 * election. Such as "S1: (1, 8), S2: (2, 7)". The picture may still lack some of the row's changes.
 */
export function listCountedVotes(
  { election, cellStates }: Row,
  shown: Row["cellStates"],
  { view, messages, notation }: SceneContext,
  beforeRound = Number.POSITIVE_INFINITY,
): KnownVote[][] | undefined {
  if (!election || cellStates.size > maxServersWithCountedVotes) return undefined;
  const recvsets = findRecvsets(election, beforeRound, view);
  return [...shown].map(([sid, cell]) => {
    if (cell.kind !== "vote") return [];
    const isUpToDate = isSameCellState(cellStates.get(sid), cell);
    const recvset = isUpToDate ? recvsets.get(sid) : undefined;
    const votes = [...new Map(recvset).set(sid, cell.vote)].sort(([a], [b]) => a - b);
    return votes.map(([sender, vote]) => ({
      from: messages.server(sender),
      text: formatElectionTableVote(vote, notation),
      ...(sameVote(cell.vote, vote) && { agrees: true }),
    }));
  });
}

/** By receiver, the last vote that it counted from each sender. A server stops counting when it decides. */
function findRecvsets(election: Range, beforeRound: number, view: ZooKeeperView): Map<number, Map<number, Vote>> {
  const recvsets = new Map<number, Map<number, Vote>>();
  const decided = new Set<number>();
  for (const event of view.trace.events.slice(election.from, election.to)) {
    if (event.type === "decide") decided.add(event.sid);
    if (event.type !== "receive") continue;
    const { sid, from, state, vote, round, outcome } = event;
    const isCounted = state === "LOOKING" && (outcome === "adopted" || outcome === "kept");
    if (!isCounted || decided.has(sid) || round >= beforeRound) continue;
    const recvset = recvsets.get(sid) ?? new Map<number, Vote>();
    recvsets.set(sid, recvset.set(from, vote));
  }
  return recvsets;
}
