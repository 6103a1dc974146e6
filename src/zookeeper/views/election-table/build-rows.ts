/** A row of the election table (`Row`) shows all servers at one moment. The rows of one step form a `StepRows`. */

import type { NoLeaderReason } from "../../../messages/election-table.en.ts";
import type { CandidateCount } from "../../../messages/vote-counts.ts";
import type { StateReason, StepAction, Vote } from "../../../trace/format/events.ts";
import { sidsOf, sortUnique } from "../../../trace/lists.ts";
import { parseStep } from "../../../trace/parse-step.ts";
import type { ZooKeeperSegment, ZooKeeperView } from "../../../trace/trace-view.ts";
import { findLastShownLine, leadsQuorum } from "../../timeline/detours.ts";
import { votersOf } from "../../timeline/history.ts";
import { type Timeline, timelineOf } from "../../timeline/timeline.ts";
import { type CellState, countSupport, countVotes, isSameCellState, type VoteCount } from "./cells.ts";
import {
  dropRepeatedElections,
  type Election,
  findElectedLeader,
  findElections,
  findRepetition,
  isJoinOnly,
  type Repetition,
} from "./elections.ts";
import { type EventGroup, groupEvents, maxGapMs } from "./group-events.ts";

interface RowTime {
  /** The time since the previous row. */
  readonly afterMs: number;
  /** The log timestamp of the row's first event. */
  readonly at?: string;
}

/** What a row mentions when it stands for several: who joined an existing leader, and who was elected. */
interface CollapsedResults {
  readonly joins: readonly number[];
  readonly wins?: number;
}

/** Determines the row's label. */
export type RowCause =
  | { readonly kind: "first" }
  /** `leader` leads when the step begins. The only step of a run has no `number`. */
  | ({
      readonly kind: "step";
      readonly number: number | undefined;
      readonly action: StepAction;
      readonly leader: number | undefined;
      /** Set for a write that no leader proposed. `isLeaderless`: the step begins and ends without a leader. */
      readonly refusal?: { readonly isLeaderless: boolean };
    } & CollapsedResults)
  /** Stands for the steps `from` to `to` (1-based), which a long table leaves out. */
  | { readonly kind: "left-out"; readonly from: number; readonly to: number }
  /** `ahead` have a newer epoch or newer data than their leader. `givingUp` timed out before they could serve. */
  | ({ readonly kind: "looking"; readonly ahead: readonly number[]; readonly givingUp: readonly number[] } & RowTime &
      CollapsedResults)
  /** Servers start voting when the election is already under way. */
  | { readonly kind: "first-votes"; readonly sids: readonly number[] }
  /** `newElectionEpoch` is set if servers adopted a higher one in this round. */
  | { readonly kind: "round"; readonly round: number; readonly newElectionEpoch: number | undefined }
  /** A round whose number in the trace does not follow that of the round above. */
  | { readonly kind: "next-round"; readonly newElectionEpoch: number | undefined }
  /** Changes of votes that are not one round of the trace. The row shows the votes `ms` after the election began. */
  | { readonly kind: "votes"; readonly ms: number; readonly newElectionEpoch: number | undefined }
  | { readonly kind: "elected"; readonly leader: number }
  /** Servers choose a leader, which is undefined if they disagree. `isJoin` is true if it was elected earlier. */
  | {
      readonly kind: "joined";
      readonly sids: readonly number[];
      readonly leader: number | undefined;
      readonly isJoin: boolean;
    }
  /** State changes without an election. */
  | ({ readonly kind: "states"; readonly down: readonly number[] } & RowTime)
  /** The last election in real logs has no winner. `isOpen`: the logs do not show the result. */
  | { readonly kind: "nobody"; readonly isOpen: boolean }
  /** A scenario step ends without a serving leader. */
  | { readonly kind: "no-leader"; readonly why: NoLeaderReason | undefined }
  /** A reconfiguration. `sids` are the members after it, and `index` is its event index. */
  | {
      readonly kind: "members";
      readonly sids: readonly number[];
      readonly at: string | undefined;
      readonly index: number;
    }
  /** The rows above repeat forever, every `ms`. */
  | { readonly kind: "repeats"; readonly ms: number };

export interface Row {
  readonly cause: RowCause;
  /** The row shows the states just before the event at this index. */
  readonly moment: number;
  readonly cellStates: ReadonlyMap<number, CellState>;
  /** Empty if the row shows no voting round. */
  readonly counts: readonly VoteCount[];
  /** For the votes column. Unlike `counts`, it includes leaders and their followers. */
  readonly support?: readonly CandidateCount[];
  readonly changes: readonly VoteChange[];
  /** True if the row shows both what started an election and its first votes. */
  readonly isFirstRound?: true;
  readonly election?: Election;
  /** The trace's round of the row's first change. */
  readonly traceRound?: number;
  /** Each server's last zxid, for an extra row below this one. */
  readonly lastWrites?: ReadonlyMap<number, bigint>;
}

export interface VoteChange {
  readonly sid: number;
  readonly was: Vote;
  readonly vote: Vote;
  readonly line: number;
}

/** The rows of one scenario step or, in real logs, of one election. */
export interface StepRows {
  readonly segment: ZooKeeperSegment;
  readonly rows: readonly Row[];
  readonly elections: readonly Election[];
  readonly repetition?: Repetition;
}

type StepCause = Extract<RowCause, { kind: "step" }>;

/** What surrounds a group of events. */
interface RowPlace {
  readonly time: RowTime;
  /** Set if the group shares its row with the step. */
  readonly stepCause: StepCause | undefined;
  readonly above: Row | undefined;
  readonly next: EventGroup | undefined;
  /** All groups of the same election in which votes change. */
  readonly changeGroups: readonly EventGroup[];
}

/** A reaction to a step within this time is shown in the step's own row. */
const maxReactionMs = 100;

const giveUpReasons: readonly StateReason[] = ["leader-unreachable", "quorum-never", "sync-timeout"];

export function buildStepRows(view: ZooKeeperView): StepRows[] {
  return new RowBuilder(timelineOf(view)).steps();
}

export function votesIn({ cellStates }: Row): Vote[] {
  return [...cellStates.values()].flatMap((cellState) => (cellState.kind === "vote" ? [cellState.vote] : []));
}

/** The row of a refused write has no cells. Nor has that of a partition, unless it also shows what followed. */
export function isLabelOnly({ cause, counts }: Row): boolean {
  if (cause.kind !== "step") return cause.kind === "left-out" || cause.kind === "no-leader";
  if (cause.refusal) return true;
  const showsEffects = counts.length > 0 || cause.joins.length > 0 || cause.wins !== undefined;
  return parseStep(cause.action).partition !== undefined && !showsEffects;
}

/** Splits a row with `isFirstRound` in two: the servers' states, and their votes. */
export function splitFirstRound(row: Row): Row[] {
  const { isFirstRound, ...rest } = row;
  if (!isFirstRound) return [row];
  return [withoutVotes(rest), { ...rest, cause: { kind: "round", round: 1, newElectionEpoch: undefined } }];
}

function withoutVotes({ support: _, ...row }: Row): Row {
  const cellStates = new Map(row.cellStates);
  for (const [sid, { kind, line }] of cellStates) {
    if (kind === "vote") cellStates.set(sid, { kind: "looking", ...(line !== undefined && { line }) });
  }
  return { ...row, cellStates, counts: [] };
}

class RowBuilder {
  readonly #timeline: Timeline;
  readonly #view: ZooKeeperView;
  readonly #sids: readonly number[];

  constructor(timeline: Timeline) {
    this.#timeline = timeline;
    this.#view = timeline.view;
    // Configured servers come first, then those that appear only in the logs.
    const logged = sidsOf(this.#view.ofType("state").map(({ event }) => event));
    this.#sids = [...new Set([...sidsOf(this.#view.trace.header.cluster.servers), ...logged])];
  }

  steps(): StepRows[] {
    const { segments, trace } = this.#view;
    if (segments.length === 0) return this.#idleSteps();
    return segments.flatMap((segment, at) => {
      const repetition = findRepetition(segment, this.#view);
      const all = findElections(segment, this.#view);
      const elections = repetition ? dropRepeatedElections(all) : all;
      const eventGroups = groupEvents(segment, all, this.#timeline).filter(
        ({ election }) => !repetition || !election || elections.includes(election),
      );
      const rows = [...(segment.from === 0 ? this.#initialRows() : []), ...this.#rowsOf(segment, eventGroups)];
      if (repetition) rows.push(this.#snapshot({ kind: "repeats", ms: repetition.ms }, segment.to));
      else if (at === segments.length - 1 && trace.header.source === "log")
        rows.push(...this.#noWinnerRows(elections.at(-1)));
      const stepRows = { segment, elections, rows, ...(repetition && { repetition }) };
      return trace.header.source === "log" && elections.length > 1 ? splitByElection(stepRows) : [stepRows];
    });
  }

  #idleSteps(): StepRows[] {
    const [now] = this.#initialRows();
    if (!now) return [];
    const lastWrites = new Map(this.#view.trace.header.cluster.servers.map(({ sid, zxid }) => [sid, zxid]));
    const hasWrites = [...lastWrites.values()].some((zxid) => zxid > 0n);
    const segment = { from: 0, to: 0, events: [], lineOf: () => 1, number: 0, start: 0, end: 0 };
    const rows = [{ ...now, ...(hasWrites && { lastWrites }) }];
    return [{ segment: { ...segment, step: undefined, settled: undefined }, rows, elections: [] }];
  }

  #initialRows(): Row[] {
    const row = this.#snapshot({ kind: "first" }, 0);
    return [...row.cellStates.values()].some(({ kind }) => kind !== "off" && kind !== "unknown") ? [row] : [];
  }

  #noWinnerRows(election: Election | undefined): Row[] {
    const { outcome, end } = this.#timeline;
    if (!election || election.decisions.length + election.leftLooking.size + election.inferredLeaders.size > 0)
      return [];
    if (outcome.kind === "leader") return [];
    const isOpen = outcome.kind === "open" || outcome.kind === "unknown";
    return [{ ...withoutVotes(this.#snapshot({ kind: "nobody", isOpen }, end)), election }];
  }

  #rowsOf(segment: ZooKeeperSegment, eventGroups: readonly EventGroup[]): Row[] {
    const rows: Row[] = [];
    // The step's row already shows the crashes that it causes.
    const rest = eventGroups.slice(segment.step && eventGroups[0]?.kind === "down" ? 1 : 0);
    const [next] = rest;
    let stepCause = this.#stepCause(segment);
    if (stepCause?.refusal) {
      rows.push(this.#snapshot(stepCause, next?.from ?? segment.to));
      stepCause = undefined;
    } else if (stepCause && !sharesStepRow(next, segment)) {
      const row = this.#snapshot(stepCause, next?.from ?? segment.to);
      // A step such as `heal` can make LOOKING servers change their votes. Its row then shows the old votes.
      rows.push(next?.kind === "change" ? this.#withCounts({ ...row, ...electionOf(next) }) : row);
      stepCause = undefined;
    }
    let sinceMs = segment.start;
    for (const [at, group] of rest.entries()) {
      const { first, election } = group;
      const time: RowTime = { afterMs: first.t - sinceMs, ...(first.at !== undefined && { at: first.at }) };
      const changeGroups = rest.filter((other) => other.kind === "change" && other.election === election);
      const row = this.#rowOf(group, { time, stepCause, above: rows.at(-1), next: rest[at + 1], changeGroups });
      if (!row) continue;
      rows.push(row);
      stepCause = undefined;
      sinceMs = group.lastMs;
    }
    return hideRoundJumps(rows);
  }

  #stepCause(segment: ZooKeeperSegment): StepCause | undefined {
    const { step, number, from } = segment;
    if (!step) return undefined;
    const leader = this.#view.leadersAt(from)[0]?.sid;
    const isOnlyStep = this.#view.steps.length === 1;
    const { action } = step;
    const cause: StepCause = { kind: "step", number: isOnlyStep ? undefined : number, action, leader, joins: [] };
    if (!isRefusedWrite(segment, this.#view)) return cause;
    const isLeaderless = !this.#hasLeaderAt(from) && segment.settled?.event.leader == null;
    return { ...cause, refusal: { isLeaderless } };
  }

  #hasLeaderAt(moment: number): boolean {
    return this.#view.leadersAt(moment).some(({ sid }) => leadsQuorum(sid, moment, this.#timeline));
  }

  #rowOf(group: EventGroup, place: RowPlace): Row | undefined {
    const { kind, first, from, to, lastMs } = group;
    const { time, stepCause, next } = place;
    if (kind === "begin") return this.#beginRow(group, place);
    if (kind === "change") return this.#changeRow(group, place);
    if (kind === "decide") {
      const cause = stepCause ? { ...stepCause, joins: sidsOf(group.decisions) } : decisionCause(group, time);
      return this.#snapshotAfter(group, cause);
    }
    if (first.type === "members") {
      const sids = sortUnique([...first.voters, ...(first.observers ?? [])]);
      return this.#snapshot({ kind: "members", sids, at: first.at, index: from }, to);
    }
    // If an election starts right afterwards, its row shows the servers as down.
    if (next?.kind === "begin" && next.first.t - lastMs <= maxGapMs) return undefined;
    return this.#snapshot({ kind: "states", down: sortUnique(group.sids), ...time }, to);
  }

  #beginRow(group: EventGroup, { time, stepCause, above, next, changeGroups }: RowPlace): Row | undefined {
    const { election, states, sids } = group;
    const continues = above?.election === election && above?.cause.kind !== "step" && time.afterMs <= maxGapMs;
    if (continues && above?.counts.length && !states.some(({ reason }) => giveUpReasons.includes(reason))) {
      const voters = sortUnique(sids).filter((sid) => votersOf(this.#view.clusterAt(group.to)).has(sid));
      // An observer casts no vote, and the next row shows its state.
      if (voters.length === 0 && next) return undefined;
      if (voters.length > 0) return this.#withCounts(this.#snapshotAfter(group, { kind: "first-votes", sids: voters }));
    }
    const row = this.#snapshotAfter(group, stepCause ?? lookingCause(group, time));
    const counted = this.#withCounts(row);
    if (counted.counts.length === 0) return row;
    const hasLeader = this.#hasLeaderAt(group.to);
    const isUnderLeader =
      election && (isJoinOnly(election) || (hasLeader && findElectedLeader(election) === undefined));
    // Votes that nobody adopts while there is a leader are no round of an election.
    return isUnderLeader && changeGroups.length === 0 ? { ...counted, counts: [] } : { ...counted, isFirstRound: true };
  }

  #changeRow(group: EventGroup, { above, changeGroups }: RowPlace): Row | undefined {
    const { first, from } = group;
    const row = this.#snapshotAfter(group, changeCause(group, changeGroups));
    const changes = this.#changesBetween(above ?? this.#snapshot({ kind: "first" }, from), row);
    // A server may change its vote and change it back.
    if (changes.length === 0) return undefined;
    return { ...this.#withCounts(row), changes, ...(first.type === "vote" && { traceRound: first.round }) };
  }

  #snapshotAfter(group: EventGroup, cause: RowCause): Row {
    return { ...this.#snapshot(cause, group.to), ...electionOf(group) };
  }

  #snapshot(cause: RowCause, moment: number): Row {
    const line = findLastShownLine(this.#view, moment);
    const cellStates = new Map(this.#sids.map((sid) => [sid, { ...this.#timeline.serverAt(sid, moment), line }]));
    return { cause, moment, cellStates, counts: [], changes: [] };
  }

  #withCounts(row: Row): Row {
    const { cellStates, moment } = row;
    const counts = countVotes(cellStates, moment, this.#view);
    if (counts.length === 0) return row;
    return { ...row, counts, support: countSupport(cellStates, counts, moment, this.#view) };
  }

  #changesBetween(above: Row, { cellStates, moment }: Row): VoteChange[] {
    return [...cellStates].flatMap(([sid, cellState]) => {
      const was = above.cellStates.get(sid);
      if (cellState.kind !== "vote" || was?.kind !== "vote" || isSameCellState(was, cellState)) return [];
      return [{ sid, was: was.vote, vote: cellState.vote, line: this.#timeline.voteAt(sid, moment)?.line ?? 1 }];
    });
  }
}

function isRefusedWrite(segment: ZooKeeperSegment, view: ZooKeeperView): boolean {
  const { header, events, result } = view.trace;
  if (header.source === "log" || !parseStep(segment.step?.action).write) return false;
  // A truncated trace may end just before the proposal.
  const isComplete = segment.settled !== undefined || segment.to < events.length || result !== undefined;
  return isComplete && view.ofType("propose", segment).length === 0;
}

/** Rounds are never renumbered, because `--rounds N` selects them by their number in the trace. */
function hideRoundJumps(rows: readonly Row[]): Row[] {
  let lastShown = 0;
  return rows.map((row) => {
    const { cause } = row;
    if (cause.kind === "step" || cause.kind === "looking") lastShown = row.isFirstRound ? 1 : 0;
    if (cause.kind !== "round") return row;
    if (cause.round !== lastShown + 1)
      return { ...row, cause: { kind: "next-round", newElectionEpoch: cause.newElectionEpoch } };
    lastShown = cause.round;
    return row;
  });
}

function electionOf({ election }: EventGroup): Pick<Row, "election"> {
  return election ? { election } : {};
}

function isJoin({ decisions }: EventGroup): boolean {
  return decisions.length > 0 && decisions.every(({ sid, leader, via }) => via === "joined" && sid !== leader);
}

function sharesStepRow(group: EventGroup | undefined, { step, start }: ZooKeeperSegment): boolean {
  if (!group || group.first.t - start > maxReactionMs) return false;
  // The row of a partition has no cells, so it cannot show a join.
  return group.kind === "begin" || (isJoin(group) && !parseStep(step?.action).partition);
}

/** A row is "round N" only if its changes are of that round of the trace, and it shows the votes after that round. */
function changeCause(group: EventGroup, changeGroups: readonly EventGroup[]): RowCause {
  const [round = 0, ...others] = group.rounds;
  const isInOrder = (other: EventGroup) =>
    other === group || [...other.rounds].every((one) => (other.from < group.from ? one <= round : one > round));
  if (others.length === 0 && changeGroups.every(isInOrder))
    return { kind: "round", round, newElectionEpoch: group.newEpoch };
  return {
    kind: "votes",
    ms: group.lastMs - (group.election?.start ?? group.first.t),
    newElectionEpoch: group.newEpoch,
  };
}

function lookingCause({ states }: EventGroup, time: RowTime): RowCause {
  const ahead = sidsOf(states.filter(({ reason }) => reason === "leader-behind"));
  const givingUp = sidsOf(states.filter(({ reason }) => giveUpReasons.includes(reason)));
  return { kind: "looking", ...time, ahead, givingUp, joins: [] };
}

function decisionCause(eventGroup: EventGroup, time: RowTime): RowCause {
  const { states, decisions, election } = eventGroup;
  const leading = states.find(({ to }) => to === "LEADING");
  const isElected = leading?.reason === "elected" || leading?.reason === "joined";
  if (leading && (isElected || (election && findElectedLeader(election) === leading.sid)))
    return { kind: "elected", leader: leading.sid };
  if (decisions.length === 0) return { kind: "states", down: [], ...time };
  const [leader, ...others] = new Set(decisions.map((decision) => decision.leader));
  return {
    kind: "joined",
    sids: sidsOf(decisions),
    leader: others.length === 0 ? leader : undefined,
    isJoin: isJoin(eventGroup),
  };
}

/** Lets a long table from real logs shorten each earlier election to one row. */
function splitByElection({ segment, elections, rows }: StepRows): StepRows[] {
  return elections.map((election, at) => {
    const { to, start } = election;
    const from = at === 0 ? segment.from : election.from;
    return {
      segment: { ...segment, from, to, start, number: at + 1 },
      elections: [election],
      rows: rows.filter(({ moment }) => (at === 0 || moment > from) && moment <= to),
    };
  });
}
