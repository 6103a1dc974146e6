/**
 * Builds the rows of the election table. A row (`Frame`) shows all servers at one moment. The rows of one scenario step
 * form a `Chapter`.
 */

import type { CandidateCount } from "../../../messages/vote-count-types.ts";
import { sidsOf, sortUnique } from "../../../trace/cluster/sort-server-ids.ts";
import type { StateReason, StepAction, Vote } from "../../../trace/format/events.ts";
import type { ZooKeeperSegment, ZooKeeperView } from "../../../trace/query/zookeeper-trace-type.ts";
import { type Timeline, timelineOf } from "../../timeline/timeline.ts";
import { type Election, findElectedLeader, findElections, isJoinOnly } from "./find-elections.ts";
import { type EventGroup, groupEvents, maxGapMs } from "./group-events.ts";
import { dropRepeatedElections, findRepetition, type Repetition } from "./repeated-elections.ts";
import { type CellState, isSameCellState } from "./table-cell-content.ts";
import { countSettledVotes, countVotes, type VoteCount } from "./vote-counts.ts";

/** The time in the label of an election table's row. */
interface RowTime {
  /** The time between the previous table row and this one, in ms. */
  readonly afterMs: number;
  /** The log timestamp of this table row's first event. Only in a trace from logs. */
  readonly at?: string;
}

/**
 * The results to mention when several rows of the election table are merged into one. `joins` has the sids that joined
 * an existing leader. `wins` is the sid that was elected, if any.
 */
interface CollapsedResults {
  readonly joins: readonly number[];
  readonly wins?: number;
}

/**
 * What a row of the election table is about, such as a scenario step or a voting round. It determines the row's label.
 */
export type FrameCause =
  /** The table row that shows the servers' states before the first scenario step. */
  | { readonly kind: "first" }
  /** The table row for a scenario step. `leader` is the server that leads when the step begins. */
  | ({ readonly kind: "step"; readonly action: StepAction; readonly leader: number | undefined } & CollapsedResults)
  /** A placeholder row for the scenario steps `from` to `to` (1-based), which a long table leaves out. */
  | { readonly kind: "left-out"; readonly from: number; readonly to: number }
  /**
   * A row of the election table in which servers become LOOKING. Two lists of sids explain special causes:
   * - `ahead`: these servers have a newer epoch or newer data than their leader, so they cannot follow it.
   * - `givingUp`: these servers timed out before they could serve clients.
   */
  | ({ readonly kind: "looking"; readonly ahead: readonly number[]; readonly givingUp: readonly number[] } & RowTime &
      CollapsedResults)
  /** A table row for servers that start voting late, when the election is already under way. */
  | { readonly kind: "first-votes"; readonly sids: readonly number[] }
  /**
   * A row of the election table for one round of exchanging votes. If servers adopted a higher electionEpoch in this
   * round, `newElectionEpoch` is its value.
   */
  | { readonly kind: "round"; readonly round: number; readonly newElectionEpoch: number | undefined }
  | { readonly kind: "elected"; readonly leader: number }
  /**
   * A row of the election table in which the servers in `sids` choose a leader.
   * - `leader`: the sid that they choose, or undefined if they disagree.
   * - `isJoin`: true if they join a leader that was elected earlier.
   */
  | {
      readonly kind: "joined";
      readonly sids: readonly number[];
      readonly leader: number | undefined;
      readonly isJoin: boolean;
    }
  /** A row in which servers change their state without an election. `down` lists those that stop. */
  | ({ readonly kind: "states"; readonly down: readonly number[] } & RowTime)
  /**
   * The last table row, if the last election has no winner.
   * - `isOpen`: true if the logs do not show the result, for example because they end too early.
   * - `hasLeader`: true if an earlier leader still leads.
   */
  | { readonly kind: "nobody"; readonly isOpen: boolean; readonly hasLeader: boolean }
  /**
   * A table row for a reconfiguration. `sids` lists all members after the change. `index` is the index of the trace
   * event.
   */
  | {
      readonly kind: "members";
      readonly sids: readonly number[];
      readonly at: string | undefined;
      readonly index: number;
    }
  /** A row which says that the rows above it repeat forever, every `ms` milliseconds. */
  | { readonly kind: "repeats"; readonly ms: number };

export interface Frame {
  readonly cause: FrameCause;
  /** The index of a trace event. This table row shows every server's state just before that event. */
  readonly moment: number;
  readonly cellStates: ReadonlyMap<number, CellState>;
  /** The number of votes for each candidate. Empty if this table row shows no voting round. */
  readonly counts: readonly VoteCount[];
  /** For servers that start under a leader: the votes that the leader already has, and then their own votes. */
  readonly lateCounts?: readonly CandidateCount[];
  /** The votes that differ from the previous row of the election table. */
  readonly changes: readonly VoteChange[];
  /**
   * True if this row of the election table has two roles. It shows what started an election, and also the first round
   * of votes.
   */
  readonly isFirstRound?: true;
  readonly election?: Election;
  /**
   * The round number that the trace gives to the votes in this row. The election table numbers its rounds itself, so it
   * may display a different number.
   */
  readonly traceRound?: number;
  /** Each server's last zxid, by sid. If set, the table shows them in an extra row below this one. */
  readonly lastWrites?: ReadonlyMap<number, bigint>;
}

export interface VoteChange {
  readonly sid: number;
  readonly was: Vote;
  readonly vote: Vote;
  /** The number of the trace line in which the server cast the new vote. */
  readonly line: number;
}

/** The election table's rows for one scenario step or, in real logs, for one election. */
export interface Chapter {
  readonly segment: ZooKeeperSegment;
  readonly frames: readonly Frame[];
  readonly elections: readonly Election[];
  /** Set if this scenario step never ends, because the same events repeat forever. */
  readonly repetition?: Repetition;
}

/** If servers react to a scenario step within this many ms, their reaction is shown in the step's own table row. */
const maxReactionMs = 100;

const giveUpReasons: readonly StateReason[] = ["leader-unreachable", "quorum-never", "sync-timeout"];

export function buildChapters(view: ZooKeeperView): Chapter[] {
  return new FrameBuilder(timelineOf(view)).chapters();
}

export function votesIn({ cellStates }: Frame): Vote[] {
  return [...cellStates.values()].flatMap((cellState) => (cellState.kind === "vote" ? [cellState.vote] : []));
}

/**
 * One row of the election table can show both the start of an election and the first votes. Splits such a row in two:
 * one with the servers' states, and one with their votes. Other rows are returned unchanged.
 */
export function splitFirstRound(frame: Frame): Frame[] {
  const { isFirstRound, ...row } = frame;
  if (!isFirstRound) return [frame];
  return [withoutVotes(row), { ...row, cause: { kind: "round", round: 1, newElectionEpoch: undefined } }];
}

/** Returns a copy of a table row that shows LOOKING in place of each vote. */
function withoutVotes(frame: Frame): Frame {
  const cellStates = new Map(frame.cellStates);
  for (const [sid, { kind, line }] of cellStates) {
    if (kind === "vote") cellStates.set(sid, { kind: "looking", ...(line !== undefined && { line }) });
  }
  return { ...frame, cellStates, counts: [] };
}

class FrameBuilder {
  readonly #timeline: Timeline;
  readonly #view: ZooKeeperView;
  readonly #sids: readonly number[];

  constructor(timeline: Timeline) {
    this.#timeline = timeline;
    this.#view = timeline.view;
    // The election table has one column per server. Configured servers come first, then servers that appear only in the
    // logs.
    const logged = sidsOf(this.#view.ofType("state").map(({ event }) => event));
    this.#sids = [...new Set([...sidsOf(this.#view.trace.header.cluster.servers), ...logged])];
  }

  chapters(): Chapter[] {
    const { segments, trace } = this.#view;
    if (segments.length === 0) return this.#idleChapters();
    return segments.flatMap((segment, at) => {
      const repetition = findRepetition(segment, this.#view);
      const all = findElections(segment, this.#view);
      const elections = repetition ? dropRepeatedElections(all) : all;
      const eventGroups = groupEvents(segment, all, this.#timeline).filter(
        ({ election }) => !repetition || !election || elections.includes(election),
      );
      const frames = [...(segment.from === 0 ? this.#initialFrames() : []), ...this.#framesOf(segment, eventGroups)];
      if (repetition) frames.push(this.#snapshot({ kind: "repeats", ms: repetition.ms }, segment.to));
      else if (at === segments.length - 1) frames.push(...this.#noWinnerFrames(elections.at(-1)));
      const chapter = { segment, elections, frames, ...(repetition && { repetition }) };
      return trace.header.source === "log" && elections.length > 1 ? splitByElection(chapter) : [chapter];
    });
  }

  /** Builds the table for a trace without events: each server's state and last zxid. */
  #idleChapters(): Chapter[] {
    const [now] = this.#initialFrames();
    if (!now) return [];
    const lastWrites = new Map(this.#view.trace.header.cluster.servers.map(({ sid, zxid }) => [sid, zxid]));
    const hasWrites = [...lastWrites.values()].some((zxid) => zxid > 0n);
    const segment = { from: 0, to: 0, events: [], lineOf: () => 1, number: 0, start: 0, end: 0 };
    const frames = [{ ...now, ...(hasWrites && { lastWrites }) }];
    return [{ segment: { ...segment, step: undefined, settled: undefined }, frames, elections: [] }];
  }

  /** Returns the table row with the servers' initial states. Empty if no server is running yet. */
  #initialFrames(): Frame[] {
    const frame = this.#snapshot({ kind: "first" }, 0);
    return [...frame.cellStates.values()].some(({ kind }) => kind !== "off" && kind !== "unknown") ? [frame] : [];
  }

  /** Returns a final table row that says that nobody won, if `election` has no result. */
  #noWinnerFrames(election: Election | undefined): Frame[] {
    const { outcome, end } = this.#timeline;
    if (!election || election.decisions.length + election.leftLooking.size + election.inferredLeaders.size > 0)
      return [];
    const isOpen = outcome.kind === "open" || outcome.kind === "unknown";
    const hasLeader = outcome.kind === "leader";
    return [{ ...withoutVotes(this.#snapshot({ kind: "nobody", isOpen, hasLeader }, end)), election }];
  }

  #framesOf(segment: ZooKeeperSegment, eventGroups: readonly EventGroup[]): Frame[] {
    const { step, from, to, start } = segment;
    const frames: Frame[] = [];
    // If the scenario step crashes servers, those crashes are the first group of events. Skip that group, because the
    // election table already has a row for the step.
    const rest = eventGroups.slice(step && eventGroups[0]?.kind === "down" ? 1 : 0);
    const [next] = rest;
    let stepCause: Extract<FrameCause, { kind: "step" }> | undefined = step && {
      ...{ kind: "step", action: step.action, joins: [] },
      leader: this.#view.leadersAt(from)[0]?.sid,
    };
    const isAtOnce = next !== undefined && next.first.t - start <= maxReactionMs;
    if (stepCause && !(isAtOnce && (next.kind === "begin" || isJoin(next)))) {
      const frame = this.#snapshot(stepCause, next?.from ?? to);
      // A scenario step, such as healing a partition, can make LOOKING servers change their votes. In that case, label
      // the step's table row as round 1. That row holds the old votes, so the reader can see what changes in the next
      // row.
      frames.push(next?.kind === "change" ? this.#asFirstRound({ ...frame, ...electionOf(next) }) : frame);
      stepCause = undefined;
    }
    const contested = new Set(eventGroups.flatMap(({ kind, election }) => (kind === "change" ? [election] : [])));
    let round = 1;
    let sinceMs = start;
    rest.forEach((eventGroup, at) => {
      const { kind, first, election } = eventGroup;
      const time: RowTime = { afterMs: first.t - sinceMs, ...(first.at !== undefined && { at: first.at }) };
      const above = frames.at(-1);
      const snapshot = (cause: FrameCause): Frame => ({
        ...this.#snapshot(cause, eventGroup.to),
        ...electionOf(eventGroup),
      });
      if (kind === "begin") {
        const continues = above?.election === election && above?.cause.kind !== "step" && time.afterMs <= maxGapMs;
        if (
          continues &&
          above?.counts.length &&
          !eventGroup.states.some(({ reason }) => giveUpReasons.includes(reason))
        ) {
          frames.push(this.#withCounts(snapshot({ kind: "first-votes", sids: sortUnique(eventGroup.sids) })));
        } else {
          const frame = snapshot(stepCause ?? lookingCause(eventGroup, time));
          const onlyJoins = election && isJoinOnly(election) && !contested.has(election);
          frames.push(onlyJoins ? this.#withLateCounts(frame) : this.#asFirstRound(frame));
          round = 1;
        }
      } else if (kind === "change") {
        const frame = snapshot({ kind: "round", round: round + 1, newElectionEpoch: eventGroup.newEpoch });
        const changes = this.#changesBetween(above ?? this.#snapshot({ kind: "first" }, eventGroup.from), frame);
        // A server may change its vote and change it back. Add no table row for that.
        if (changes.length === 0) return;
        round++;
        frames.push({ ...this.#withCounts(frame), changes, ...(first.type === "vote" && { traceRound: first.round }) });
      } else if (kind === "decide") {
        frames.push(
          snapshot(stepCause ? { ...stepCause, joins: sidsOf(eventGroup.decisions) } : decisionCause(eventGroup, time)),
        );
      } else if (first.type === "members") {
        const sids = sortUnique([...first.voters, ...(first.observers ?? [])]);
        frames.push(this.#snapshot({ kind: "members", sids, at: first.at, index: eventGroup.from }, eventGroup.to));
      } else {
        // Servers have stopped. If an election starts right afterwards, the election's table row shows them as down, so
        // add no separate row.
        const reaction = rest[at + 1];
        if (reaction?.kind === "begin" && reaction.first.t - eventGroup.lastMs <= maxGapMs) return;
        frames.push(this.#snapshot({ kind: "states", down: sortUnique(eventGroup.sids), ...time }, eventGroup.to));
      }
      stepCause = undefined;
      sinceMs = eventGroup.lastMs;
    });
    return frames;
  }

  #snapshot(cause: FrameCause, moment: number): Frame {
    const line = this.#view.lineBefore(moment);
    const cellStates = new Map(this.#sids.map((sid) => [sid, { ...this.#timeline.serverAt(sid, moment), line }]));
    return { cause, moment, cellStates, counts: [], changes: [] };
  }

  #withCounts(frame: Frame): Frame {
    return { ...frame, counts: countVotes(frame.cellStates, frame.moment, this.#view) };
  }

  #withLateCounts(frame: Frame): Frame {
    const { cause, cellStates, moment } = frame;
    if (cause.kind !== "step" || !cause.action["start"] || cause.leader === undefined) return frame;
    const own = countVotes(cellStates, moment, this.#view);
    const settled = countSettledVotes(cause.leader, cellStates, moment, this.#view);
    return own.length > 0 ? { ...frame, lateCounts: [settled, ...own] } : frame;
  }

  #asFirstRound(frame: Frame): Frame {
    const counted = this.#withCounts(frame);
    return counted.counts.length > 0 ? { ...counted, isFirstRound: true } : frame;
  }

  #changesBetween(above: Frame, { cellStates, moment }: Frame): VoteChange[] {
    return [...cellStates].flatMap(([sid, cellState]) => {
      const was = above.cellStates.get(sid);
      if (cellState.kind !== "vote" || was?.kind !== "vote" || isSameCellState(was, cellState)) return [];
      return [{ sid, was: was.vote, vote: cellState.vote, line: this.#timeline.voteAt(sid, moment)?.line ?? 1 }];
    });
  }
}

function electionOf({ election }: EventGroup): Pick<Frame, "election"> {
  return election ? { election } : {};
}

/** Checks whether a table row only shows servers joining an existing leader. */
function isJoin({ decisions }: EventGroup): boolean {
  return decisions.length > 0 && decisions.every(({ sid, leader, via }) => via === "joined" && sid !== leader);
}

function lookingCause({ states }: EventGroup, time: RowTime): FrameCause {
  const ahead = sidsOf(states.filter(({ reason }) => reason === "leader-behind"));
  const givingUp = sidsOf(states.filter(({ reason }) => giveUpReasons.includes(reason)));
  return { kind: "looking", ...time, ahead, givingUp, joins: [] };
}

function decisionCause(eventGroup: EventGroup, time: RowTime): FrameCause {
  const { states, decisions, election } = eventGroup;
  const leading = states.find(({ to }) => to === "LEADING");
  // A server can win in two ways. Either it counts a quorum of votes ("elected"), or other servers tell it that they
  // already follow it ("joined").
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

/**
 * Groups the rows of the election table by election. Real logs need this, so that a long table can shorten each earlier
 * election to one row.
 */
function splitByElection({ segment, elections, frames }: Chapter): Chapter[] {
  return elections.map((election, at) => {
    const { to, start } = election;
    const from = at === 0 ? segment.from : election.from;
    return {
      segment: { ...segment, from, to, start, number: at + 1 },
      elections: [election],
      frames: frames.filter(({ moment }) => (at === 0 || moment > from) && moment <= to),
    };
  });
}
