/** Turns one group of events into a row: servers begin to vote, change their votes, decide, or go down. */

import { commonValueOf, sidsOf, sortUnique } from "../../../lists.ts";
import { votersOf } from "../../../timeline/history.ts";
import { timelineOf } from "../../../timeline/timeline.ts";
import type { StateReason, Vote } from "../../../trace/format/events.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import { ownVoteAt } from "../../../writes/own-votes.ts";
import { hasTimes } from "../../timing.ts";
import { isSameCellState } from "./cells.ts";
import { withCounts } from "./count-votes.ts";
import { findElectedLeader, isJoinOnly } from "./elections.ts";
import { type EventGroup, isJoin, maxGapMs } from "./group-events.ts";
import {
  type DataField,
  type Row,
  type RowCause,
  type RowTime,
  type StepCause,
  selectJoined,
  type VoteChange,
} from "./row.ts";
import { findServingLeader, takeSnapshot } from "./snapshot.ts";

interface Surroundings {
  readonly view: ZooKeeperView;
  readonly time: RowTime;
  /** Set if the group shares its row with the step. */
  readonly stepCause: StepCause | undefined;
  /** The step's previous row. */
  readonly above: Row | undefined;
  readonly next: EventGroup | undefined;
  /** All groups of the same election in which votes change. */
  readonly changeGroups: readonly EventGroup[];
}

/** Undefined if the row would show nothing that its neighbours do not. */
export function buildEventRow(group: EventGroup, around: Surroundings): Row | undefined {
  switch (group.kind) {
    case "begin":
      return isLateForElection(group, around) ? buildLateRow(group, around) : buildBeginRow(group, around);
    case "change":
      return buildChangeRow(group, around);
    case "decide":
      return buildDecisionRow(group, around);
    case "down":
      return buildDownRow(group, around);
    case "members":
      return buildMembersRow(group, around);
  }
}

function takeSnapshotAfter({ to, election }: EventGroup, cause: RowCause, view: ZooKeeperView): Row {
  const row = takeSnapshot(cause, to, view);
  return election ? { ...row, election } : row;
}

// Servers become LOOKING and vote for themselves.

const giveUpReasons: readonly StateReason[] = ["leader-unreachable", "quorum-never", "sync-timeout"];

function buildBeginRow(group: EventGroup, around: Surroundings): Row {
  const { view, time, stepCause } = around;
  const cause = stepCause ?? findLookingCause(group, time);
  const row = withCounts(takeSnapshotAfter(group, cause, view), view);
  if (row.counts.length === 0) return row;
  // A row that is not a round has no `counts`, but still shows the votes column.
  return isRoundOfElection(group, around) ? { ...row, isFirstRound: true } : { ...row, counts: [] };
}

function findLookingCause({ states }: EventGroup, time: RowTime): RowCause {
  const ahead = sidsOf(states.filter(({ reason }) => reason === "leader-behind"));
  const givingUp = sidsOf(states.filter(({ reason }) => giveUpReasons.includes(reason)));
  return { kind: "looking", ...time, events: states, ahead, givingUp, joins: [] };
}

/** First votes are a round if a vote changes later, if they elect a leader, or if there is no leader to join. */
function isRoundOfElection({ election, to }: EventGroup, { view, changeGroups }: Surroundings): boolean {
  if (!election) throw new Error("first votes belong to no election");
  if (changeGroups.length > 0 || findElectedLeader(election) !== undefined) return true;
  return !isJoinOnly(election) && !findServingLeader(to, view);
}

/** Whether these servers begin to vote just after the row above, which is already a round of the same election. */
function isLateForElection({ election, states }: EventGroup, { time, above }: Surroundings): boolean {
  if (!above || above.election !== election || above.cause.kind === "step" || above.counts.length === 0) return false;
  return time.afterMs <= maxGapMs && !states.some(({ reason }) => giveUpReasons.includes(reason));
}

function buildLateRow(group: EventGroup, around: Surroundings): Row | undefined {
  const { view, next } = around;
  const voters = votersOf(view.clusterAt(group.to));
  const sids = sortUnique(group.sids).filter((sid) => voters.has(sid));
  if (sids.length > 0) return withCounts(takeSnapshotAfter(group, { kind: "first-votes", sids }, view), view);
  // An observer casts no vote, so it needs no row if a later one shows its state.
  return next ? undefined : buildBeginRow(group, around);
}

// Servers change their votes.

function buildChangeRow(group: EventGroup, { view, above, changeGroups }: Surroundings): Row | undefined {
  const row = takeSnapshotAfter(group, findChangeCause(group, changeGroups), view);
  const before = above ?? takeSnapshot({ kind: "first" }, group.from, view);
  const changes = findVoteChanges(before, row, view);
  // A server may change its vote and change it back.
  if (changes.length === 0) return undefined;
  const { first } = group;
  return { ...withCounts(row, view), changes, ...(first.type === "vote" && { traceRound: first.round }) };
}

/** A row is "round N" only if its changes are of that round of the trace, and it shows the votes after that round. */
function findChangeCause(group: EventGroup, changeGroups: readonly EventGroup[]): RowCause {
  const { newElectionEpoch } = group;
  const [round] = group.rounds;
  if (round === undefined) throw new Error("a group of changed votes has no round");
  const roundsBefore = changeGroups.filter(({ from }) => from < group.from).flatMap(({ rounds }) => [...rounds]);
  const roundsAfter = changeGroups.filter(({ from }) => from > group.from).flatMap(({ rounds }) => [...rounds]);
  const isInOrder = roundsBefore.every((other) => other <= round) && roundsAfter.every((other) => other > round);
  if (group.rounds.size === 1 && isInOrder) return { kind: "round", round, newElectionEpoch };
  if (!hasTimes([group.first])) return { kind: "next-round", newElectionEpoch };
  const startMs = group.election?.start ?? group.first.t;
  return { kind: "votes", ms: group.lastMs - startMs, newElectionEpoch };
}

function findVoteChanges(before: Row, { cellStates, moment }: Row, view: ZooKeeperView): VoteChange[] {
  return [...cellStates].flatMap(([sid, cell]) => {
    const was = before.cellStates.get(sid);
    if (cell.kind !== "vote" || was?.kind !== "vote" || isSameCellState(was, cell)) return [];
    const cast = timelineOf(view).voteAt(sid, moment);
    if (!cast) throw new Error(`S${sid} has a vote that it never cast`);
    const outdated = findOutdatedField(cell.vote, moment, view);
    return [{ sid, was: was.vote, vote: cell.vote, line: cast.line, ...(outdated && { outdated }) }];
  });
}

/** The field in which the vote no longer matches its candidate, whose epoch or zxid has changed since it was cast. */
function findOutdatedField(vote: Vote, moment: number, view: ZooKeeperView): DataField | undefined {
  if (vote.leader === null || view.trace.header.source === "log") return undefined;
  const current = ownVoteAt(view, vote.leader, moment);
  return (["peerEpoch", "zxid"] as const).find((field) => vote[field] !== current[field]);
}

// Servers become LEADING, FOLLOWING or OBSERVING.

function buildDecisionRow(group: EventGroup, { view, time, stepCause }: Surroundings): Row {
  const row = takeSnapshotAfter(group, stepCause ?? findDecisionCause(group, time), view);
  if (!stepCause) return row;
  return { ...row, cause: { ...stepCause, joins: selectJoined(sidsOf(group.decisions), row.cellStates) } };
}

function findDecisionCause(group: EventGroup, time: RowTime): RowCause {
  const elected = findNewLeader(group);
  if (elected !== undefined) return { kind: "elected", leader: elected };
  const { decisions } = group;
  if (decisions.length === 0) return { kind: "states", down: [], ...time };
  const leader = commonValueOf(decisions.map((decision) => decision.leader));
  return { kind: "joined", sids: sidsOf(decisions), leader, isJoin: isJoin(group) };
}

/** Real logs can show a server becoming LEADING without its election. That does not count. */
function findNewLeader({ states, election }: EventGroup): number | undefined {
  const leading = states.find(({ to }) => to === "LEADING");
  if (!leading) return undefined;
  if (leading.reason === "elected" || leading.reason === "joined") return leading.sid;
  return election && findElectedLeader(election) === leading.sid ? leading.sid : undefined;
}

// Servers go down, or the members change.

function buildDownRow({ sids, to, lastMs }: EventGroup, { view, time, next }: Surroundings): Row | undefined {
  // If an election starts right afterwards, its row shows the servers as down.
  if (next?.kind === "begin" && next.first.t - lastMs <= maxGapMs) return undefined;
  return takeSnapshot({ kind: "states", down: sortUnique(sids), ...time }, to, view);
}

function buildMembersRow({ first, to }: EventGroup, { view }: Surroundings): Row {
  if (first.type !== "members") throw new Error(`a change of members begins with a ${first.type} event`);
  return takeSnapshot({ kind: "members", change: first, at: first.at }, to, view);
}
