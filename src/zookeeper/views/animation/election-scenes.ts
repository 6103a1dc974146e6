import type { ComparedField, Scene } from "../../../render/film/film.ts";
import { sidsOf } from "../../../trace/cluster/sids.ts";
import { isBetterVote } from "../../../trace/cluster/vote-order.ts";
import type { Vote } from "../../../trace/format/events.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import type { CellState } from "../board/cell-state.ts";
import type { Frame, VoteChange } from "../board/frames.ts";
import { decidingRuleOf } from "../board/reasons.ts";
import { formatBoardVote, formatBoardZxid } from "../common/notation.ts";
import { findCountedVotes } from "./counted-votes.ts";
import { buildLabelScene, buildScene, type SceneContext } from "./scene.ts";
import { sceneSourceCode } from "./scene-source-code.ts";

/** An election row by row: first votes, votes that are taken over, one that is refused, the majority, the leader. */
export function buildElectionScenes(
  frame: Frame,
  before: Frame | undefined,
  row: number,
  stage: SceneContext,
): Scene[] {
  switch (frame.cause.kind) {
    case "round":
      return before ? [...refusedScene(frame, before, row, stage), ...takenScenes(frame, before, row, stage)] : [];
    case "elected":
      return before ? electedScenes(frame.cause.leader, frame, before, row, stage) : [];
    default:
      return firstVotes(frame, before, row, stage);
  }
}

function firstVotes(frame: Frame, above: Frame | undefined, row: number, stage: SceneContext): Scene[] {
  const { film } = stage;
  // In a log some begin long after the others, who have voted by then.
  const voted = new Set(above && above.election === frame.election ? votersIn(above.holdings) : []);
  const voting = votersIn(frame.holdings).filter((sid) => !voted.has(sid));
  const before = new Map(
    [...frame.holdings].map(([sid, holding]) => [sid, voted.has(sid) ? holding : beforeItVotes(sid, holding, frame)]),
  );
  const [support] = frame.counts;
  const left = support && { ...support, have: support.unit === "votes" ? voting.length : support.have };
  const plain = buildLabelScene(frame, row, stage);
  const step = {
    ...plain,
    ...buildScene(before, row - 1, stage),
    caption: left && left.unit === "votes" ? `${plain.caption} ${film.enough(left)}` : plain.caption,
  };
  const own = buildScene(frame.holdings, row, stage);
  const columns = columnsOf(frame, voting);
  const text = voting.length === 1 ? "" : "→";
  return [
    step,
    { caption: film.looking(voting), ...own, source: sceneSourceCode.looking },
    {
      caption: film.sent,
      ...own,
      message: { kind: "sent", from: columns, to: columns, text },
      source: sceneSourceCode.sent,
    },
  ];
}

/** Who has been looking since before this election has a vote already. */
function beforeItVotes(sid: number, holding: CellState, { election }: Frame): CellState {
  if (holding.kind !== "vote" || election?.stillLooking.has(sid)) return holding;
  const line = election?.looking.get(sid)?.line ?? (holding.line ?? 2) - 1;
  return { kind: "looking", line };
}

/** One scene for servers that take over the same vote for the same reason. */
function takenScenes(frame: Frame, before: Frame, row: number, stage: SceneContext): Scene[] {
  const { film, context } = stage;
  const now = new Map(before.holdings);
  return groupBy(frame.changes, (change) => `${decidingRuleOf(change)} ${change.vote.leader} ${change.vote.zxid}`).map(
    (group) => {
      const [change] = group;
      const sids = sidsOf(group);
      for (const { sid, vote } of group) now.set(sid, frame.holdings.get(sid) ?? { kind: "vote", vote });
      const to = change.vote.leader ?? change.sid;
      const vote = formatBoardVote(change.vote, context.notation);
      const rule = decidingRuleOf(change);
      const scene = buildScene(now, row - 1, stage, new Set(sids));
      const from = columnsOf(frame, [to]);
      const compared = rule === "restart" ? undefined : comparedIn(closestOf(group), stage);
      const known = findCountedVotes(frame, now, stage);
      return {
        ...scene,
        caption: film.taken(sids, to, vote, rule),
        message: { kind: "taken", from, to: columnsOf(frame, sids), text: vote },
        source: rule === "restart" ? sceneSourceCode.anew : sceneSourceCode.taken,
        ...(compared && { compared }),
        ...(known && { known }),
      };
    },
  );
}

/** Of those who lost by the same field, the one that came closest. */
function closestOf(changes: readonly [VoteChange, ...VoteChange[]]): VoteChange {
  return changes.reduce((best, change) => (isBetterVote(change.was, best.was) ? change : best));
}

/** Who many expect to win: the largest sid, whose vote the others refuse for its older write or epoch. */
function refusedScene(frame: Frame, before: Frame, row: number, stage: SceneContext): Scene[] {
  const firsts = [...before.holdings].flatMap(([sid, holding]) =>
    holding.kind === "vote" && holding.vote.leader === sid ? [{ sid, vote: holding.vote }] : [],
  );
  const largest = firsts.reduce<(typeof firsts)[number] | undefined>(
    (best, one) => (best === undefined || one.sid > best.sid ? one : best),
    undefined,
  );
  const loss = frame.changes.find(({ sid }) => sid === largest?.sid);
  const rule = loss && decidingRuleOf(loss);
  if (!largest || !loss || (rule !== "zxid" && rule !== "peerEpoch")) return [];
  const keeps = firsts.filter(({ sid, vote }) => sid !== largest.sid && isNewer(vote, loss.was, rule));
  const [one] = keeps;
  if (!one) return [];
  const { film, context } = stage;
  const compared = comparedIn({ sid: one.sid, was: one.vote, vote: loss.was }, stage);
  return [
    {
      ...buildScene(before.holdings, row - 1, stage),
      caption: film.refused(sidsOf(keeps), largest.sid, rule),
      message: {
        ...{ kind: "refused", from: columnsOf(frame, [largest.sid]), to: columnsOf(frame, sidsOf(keeps)) },
        text: formatBoardVote(loss.was, context.notation),
      },
      source: sceneSourceCode.refused,
      compared,
    },
  ];
}

function isNewer(vote: Vote, other: Vote, rule: "zxid" | "peerEpoch"): boolean {
  return vote[rule] > other[rule];
}

function electedScenes(leader: number, frame: Frame, before: Frame, row: number, stage: SceneContext): Scene[] {
  const { film, context, board } = stage;
  const elected = board.rows[row]?.elected;
  const own = before.holdings.get(leader);
  const followers = [...frame.holdings].flatMap(([sid, { kind }]) => (kind === "follows" ? [sid] : []));
  const leads = {
    ...{ caption: film.leads(leader, followers), source: sceneSourceCode.leads },
    ...buildScene(frame.holdings, row, stage),
  };
  if (!elected || own?.kind !== "vote") return [leads];
  const sids = [...frame.holdings.keys()];
  const voters = elected.voters.map((column) => sids[column] ?? leader);
  const { depth: _, ...all } = before;
  const known = findCountedVotes(all, before.holdings, stage);
  const held = { ...buildScene(before.holdings, row - 1, stage), ...(known && { known }) };
  const count = elected.count;
  const majority: Scene = {
    ...held,
    caption: film.majority(voters, formatBoardVote(own.vote, context.notation), count),
    message: { kind: "counted", from: elected.voters, to: [elected.leader], text: count },
    source: sceneSourceCode.majority,
  };
  const wait =
    elected.waitMs > 0 ? [{ ...held, caption: film.wait(elected.waitMs), source: sceneSourceCode.wait }] : [];
  return [majority, ...wait, leads];
}

/** The fields of two votes in the order of totalOrderPredicate, from the receiver's side: the other's number first. */
function comparedIn(
  { was, vote }: Pick<VoteChange, "sid" | "was" | "vote">,
  { context, film }: SceneContext,
): ComparedField[] {
  const fields = [
    [film.fields.epoch, BigInt(vote.peerEpoch), BigInt(was.peerEpoch)],
    [film.fields.zxid, vote.zxid, was.zxid],
    [film.fields.sid, BigInt(vote.leader ?? -1), BigInt(was.leader ?? -1)],
  ] as const;
  let isDecided = false;
  return fields.map(([field, theirs, own]): ComparedField => {
    if (isDecided) return { field, text: film.notCompared, kind: "idle" };
    const write = (value: bigint) =>
      field === film.fields.zxid ? formatBoardZxid(value, context.notation) : String(value);
    const sign = theirs === own ? "=" : theirs > own ? ">" : "<";
    isDecided = theirs !== own;
    return { field, text: `${write(theirs)} ${sign} ${write(own)}`, kind: isDecided ? "decides" : "equal" };
  });
}

function votersIn(holdings: ReadonlyMap<number, CellState>): number[] {
  return [...holdings].flatMap(([sid, { kind }]) => (kind === "vote" ? [sid] : []));
}

function columnsOf({ holdings }: Frame, sids: readonly number[]): number[] {
  const all = [...holdings.keys()];
  return sids.map((sid) => all.indexOf(sid)).filter((column) => column >= 0);
}
