/** The scenes of an election, row by row: first votes, a rejected vote, changed votes, the quorum and the leader. */

import type { ComparedField } from "../../../render/animation/animation.ts";
import { supportOf } from "../../../trace/cluster/quorum.ts";
import { sidsOf, sortUnique } from "../../../trace/cluster/sids.ts";
import { isBetterVote, sameVote } from "../../../trace/cluster/vote-order.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import { findWait } from "../../statements/election-results.ts";
import { timelineOf } from "../../timeline/timeline.ts";
import type { CellState } from "../board/cell-state.ts";
import type { Frame, VoteChange } from "../board/row-types.ts";
import { decidingRuleOf } from "../board/vote-change-reasons.ts";
import { formatBoardVote, formatBoardZxid } from "../common/notation.ts";
import { isRestartedWait } from "../common/outage-text.ts";
import { findCountedVotes } from "./counted-votes.ts";
import { buildLabelScene, buildScene, type PlannedScene, type SceneContext } from "./scene.ts";
import { sceneSourceCode } from "./scene-source-code.ts";

/** @param above the row above this one */
export function buildElectionScenes(
  frame: Frame,
  above: Frame | undefined,
  row: number,
  stage: SceneContext,
): PlannedScene[] {
  const { cause, counts, changes } = frame;
  if (cause.kind === "elected") return buildElectedScenes(cause.leader, frame, above, row, stage);
  if (above && changes.length > 0)
    return [...buildRefusedScene(frame, above, row, stage), ...buildTakenScenes(frame, above, row, stage)];
  return counts.length > 0 ? buildFirstVoteScenes(frame, above, row, stage) : [buildLabelScene(frame, row, stage)];
}

function buildFirstVoteScenes(
  frame: Frame,
  above: Frame | undefined,
  row: number,
  stage: SceneContext,
): PlannedScene[] {
  const { view } = stage;
  const { holdings, moment } = frame;
  const voters = [...holdings].flatMap(([sid, { kind }]) => (kind === "vote" ? [sid] : []));
  // Other servers may have been LOOKING since an earlier row.
  const firsts = voters.flatMap((sid) => {
    const cast = timelineOf(view).voteAt(sid, moment);
    const isFirst = cast?.event.was === null && cast.event.vote.leader === sid && cast.index >= (above?.moment ?? 0);
    return isFirst ? [{ sid, line: cast.line }] : [];
  });
  const plain = buildLabelScene(frame, row, stage);
  if (firsts.length === 0) return [plain];
  const before = new Map<number, CellState>(holdings);
  for (const { sid, line } of firsts) before.set(sid, { kind: "looking", line: line - 1 });
  const support = supportOf(view.clusterAt(moment), voters);
  const looking = { kind: "looking", sids: voters, support, events: [view.lineBefore(moment)] } as const;
  // Logs may not show every server that is LOOKING.
  const isCounted = support.unit === "votes" && view.trace.header.source === "simulation";
  const own = buildScene(holdings, row, stage);
  const votes = { sids: sidsOf(firsts), events: sortUnique(firsts.map(({ line }) => line)) };
  const columns = columnsOf(frame, votes.sids);
  return [
    { ...plain, ...buildScene(before, row - 1, stage), ...(isCounted && { statement: looking }) },
    { ...own, statement: { kind: "own-votes", ...votes }, source: sceneSourceCode.looking },
    {
      ...own,
      statement: { kind: "sent", ...votes },
      message: { kind: "sent", from: columns, to: columns, text: columns.length === 1 ? "" : "→" },
      source: sceneSourceCode.sent,
    },
  ];
}

/** Returns one scene for each group of servers that change to the same vote for the same reason. */
function buildTakenScenes(frame: Frame, above: Frame, row: number, stage: SceneContext): PlannedScene[] {
  const now = new Map(above.holdings);
  const keyOf = (change: VoteChange) =>
    [decidingRuleOf(change), change.vote.leader, change.vote.zxid, change.vote.peerEpoch].join(" ");
  return groupBy(frame.changes, keyOf).map((group) => {
    const [change] = group;
    const { vote } = change;
    const sids = sidsOf(group);
    for (const sid of sids) now.set(sid, frame.holdings.get(sid) ?? { kind: "vote", vote });
    const rule = decidingRuleOf(change);
    const text = formatBoardVote(vote, stage.context.notation);
    const compared = rule === "restart" ? undefined : comparedIn(closestOf(group), stage);
    const known = findCountedVotes(frame, now, stage);
    return {
      ...buildScene(now, row - 1, stage, new Set(sids)),
      statement: { kind: "taken", sids, vote, rule, events: sortUnique(group.map(({ line }) => line)) },
      message: { kind: "taken", from: columnsOf(frame, [vote.leader ?? change.sid]), to: columnsOf(frame, sids), text },
      source: rule === "restart" ? sceneSourceCode.anew : sceneSourceCode.taken,
      ...(compared && { compared }),
      ...(known && { known }),
    };
  });
}

/** Returns the change whose old vote was the best. */
function closestOf(changes: readonly [VoteChange, ...VoteChange[]]): VoteChange {
  return changes.reduce((best, change) => (isBetterVote(change.was, best.was) ? change : best));
}

/** Many readers expect the highest sid to win. This scene shows its vote being rejected for a lower zxid or epoch. */
function buildRefusedScene(frame: Frame, above: Frame, row: number, stage: SceneContext): PlannedScene[] {
  const { view, context } = stage;
  const firsts = new Map(
    [...above.holdings].flatMap(([sid, cell]) =>
      cell.kind === "vote" && cell.vote.leader === sid ? [[sid, cell.vote]] : [],
    ),
  );
  const from = Math.max(...firsts.keys());
  const loss = frame.changes.find(({ sid }) => sid === from);
  const rule = loss && decidingRuleOf(loss);
  if (!loss || !frame.election || (rule !== "zxid" && rule !== "peerEpoch")) return [];
  const received = view.ofType("receive", frame.election).filter(({ event }) => {
    const own = firsts.get(event.sid);
    const isRejected =
      event.from === from && event.outcome === "kept" && event.by === rule && sameVote(event.vote, loss.was);
    return isRejected && own !== undefined && own[rule] > loss.was[rule];
  });
  const sids = sidsOf(received.map(({ event }) => event));
  const own = firsts.get(sids[0] ?? -1);
  if (!own) return [];
  const text = formatBoardVote(loss.was, context.notation);
  return [
    {
      ...buildScene(above.holdings, row - 1, stage),
      statement: { kind: "refused", sids, from, rule, events: received.map(({ line }) => line) },
      message: { kind: "refused", from: columnsOf(frame, [from]), to: columnsOf(frame, sids), text },
      source: sceneSourceCode.refused,
      compared: comparedIn({ was: own, vote: loss.was }, stage),
    },
  ];
}

function buildElectedScenes(
  leader: number,
  frame: Frame,
  above: Frame | undefined,
  row: number,
  stage: SceneContext,
): PlannedScene[] {
  const { view, context } = stage;
  const { holdings, moment } = frame;
  const timeline = timelineOf(view);
  const rivals = [...holdings].flatMap(([sid, { kind }]) =>
    sid !== leader && (kind === "leads" || kind === "elected") ? [sid] : [],
  );
  const followers = timeline.followersAt(leader, moment);
  const leading: PlannedScene = {
    ...buildScene(holdings, row, stage),
    statement: { kind: "leading", leader, followers, rivals, events: [view.lineBefore(moment)] },
    source: sceneSourceCode.leads,
  };
  const count = above?.counts.find(({ isEnough, guessed, vote }) => (isEnough || guessed) && vote.leader === leader);
  if (!above || !count) return [leading];
  const { depth: _, ...allRounds } = above;
  const known = findCountedVotes(allRounds, above.holdings, stage);
  const held = { ...buildScene(above.holdings, row - 1, stage), ...(known && { known }) };
  const { sids, vote } = count;
  const majority: PlannedScene = {
    ...held,
    statement: { kind: "majority", sids, vote, support: count, events: [view.lineBefore(above.moment)] },
    message: {
      kind: "counted",
      from: columnsOf(frame, sids),
      to: columnsOf(frame, [leader]),
      text: context.words.votes(count),
    },
    source: sceneSourceCode.majority,
  };
  const decision = timeline.terms.findLast(
    ({ sid, began }) => sid === leader && began && began.index < moment,
  )?.decision;
  const wait = decision && findWait(decision, timeline);
  if (!wait || wait.ms === 0) return [majority, leading];
  const statement = { ...wait, isRestarted: isRestartedWait(wait.ms, view) };
  return [majority, { ...held, statement, source: sceneSourceCode.wait }, leading];
}

/** Compares two votes field by field, in the order of totalOrderPredicate. The received vote's value comes first. */
function comparedIn(
  { was, vote }: Pick<VoteChange, "was" | "vote">,
  { context, animation }: SceneContext,
): ComparedField[] {
  const fields = [
    [animation.fields.epoch, BigInt(vote.peerEpoch), BigInt(was.peerEpoch)],
    [animation.fields.zxid, vote.zxid, was.zxid],
    [animation.fields.sid, BigInt(vote.leader ?? -1), BigInt(was.leader ?? -1)],
  ] as const;
  let isDecided = false;
  return fields.map(([field, theirs, own]): ComparedField => {
    if (isDecided) return { field, text: animation.notCompared, kind: "idle" };
    const write = (value: bigint) =>
      field === animation.fields.zxid ? formatBoardZxid(value, context.notation) : String(value);
    const sign = theirs === own ? "=" : theirs > own ? ">" : "<";
    isDecided = theirs !== own;
    return { field, text: `${write(theirs)} ${sign} ${write(own)}`, kind: isDecided ? "decides" : "equal" };
  });
}

function columnsOf({ holdings }: Frame, sids: readonly number[]): number[] {
  const all = [...holdings.keys()];
  return sids.map((sid) => all.indexOf(sid)).filter((column) => column >= 0);
}
