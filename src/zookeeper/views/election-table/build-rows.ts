/** A row of the election table (`Frame`) shows all servers at one moment. The rows of one step form a `Chapter`. */

import type { CandidateCount } from "../../../messages/vote-counts.ts";
import type { StateReason, StepAction, Vote } from "../../../trace/format/events.ts";
import { sidsOf, sortUnique } from "../../../trace/lists.ts";
import type { ZooKeeperSegment, ZooKeeperView } from "../../../trace/trace-view.ts";
import { type Timeline, timelineOf } from "../../timeline/timeline.ts";
import { type CellState, countSettledVotes, countVotes, isSameCellState, type VoteCount } from "./cells.ts";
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
export type FrameCause =
  | { readonly kind: "first" }
  /** `leader` leads when the step begins. */
  | ({ readonly kind: "step"; readonly action: StepAction; readonly leader: number | undefined } & CollapsedResults)
  /** Stands for the steps `from` to `to` (1-based), which a long table leaves out. */
  | { readonly kind: "left-out"; readonly from: number; readonly to: number }
  /** `ahead` have a newer epoch or newer data than their leader. `givingUp` timed out before they could serve. */
  | ({ readonly kind: "looking"; readonly ahead: readonly number[]; readonly givingUp: readonly number[] } & RowTime &
      CollapsedResults)
  /** Servers start voting when the election is already under way. */
  | { readonly kind: "first-votes"; readonly sids: readonly number[] }
  /** `newElectionEpoch` is set if servers adopted a higher one in this round. */
  | { readonly kind: "round"; readonly round: number; readonly newElectionEpoch: number | undefined }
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
  /**
   * The last election has no winner. `isOpen`: the logs do not show the result. `hasLeader`: an earlier one still
   * leads.
   */
  | { readonly kind: "nobody"; readonly isOpen: boolean; readonly hasLeader: boolean }
  /** A reconfiguration. `sids` are the members after it, and `index` is its event index. */
  | {
      readonly kind: "members";
      readonly sids: readonly number[];
      readonly at: string | undefined;
      readonly index: number;
    }
  /** The rows above repeat forever, every `ms`. */
  | { readonly kind: "repeats"; readonly ms: number };

export interface Frame {
  readonly cause: FrameCause;
  /** The row shows the states just before the event at this index. */
  readonly moment: number;
  readonly cellStates: ReadonlyMap<number, CellState>;
  /** Empty if the row shows no voting round. */
  readonly counts: readonly VoteCount[];
  /** For servers that start under a leader: the votes that the leader already has, and then their own votes. */
  readonly lateCounts?: readonly CandidateCount[];
  readonly changes: readonly VoteChange[];
  /** True if the row shows both what started an election and its first votes. */
  readonly isFirstRound?: true;
  readonly election?: Election;
  /** The trace's number for this round. The table numbers its rounds itself. */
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
export interface Chapter {
  readonly segment: ZooKeeperSegment;
  readonly frames: readonly Frame[];
  readonly elections: readonly Election[];
  readonly repetition?: Repetition;
}

/** A reaction to a step within this time is shown in the step's own row. */
const maxReactionMs = 100;

const giveUpReasons: readonly StateReason[] = ["leader-unreachable", "quorum-never", "sync-timeout"];

export function buildChapters(view: ZooKeeperView): Chapter[] {
  return new FrameBuilder(timelineOf(view)).chapters();
}

export function votesIn({ cellStates }: Frame): Vote[] {
  return [...cellStates.values()].flatMap((cellState) => (cellState.kind === "vote" ? [cellState.vote] : []));
}

/** Splits a row with `isFirstRound` in two: the servers' states, and their votes. */
export function splitFirstRound(frame: Frame): Frame[] {
  const { isFirstRound, ...row } = frame;
  if (!isFirstRound) return [frame];
  return [withoutVotes(row), { ...row, cause: { kind: "round", round: 1, newElectionEpoch: undefined } }];
}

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
    // Configured servers come first, then those that appear only in the logs.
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

  #idleChapters(): Chapter[] {
    const [now] = this.#initialFrames();
    if (!now) return [];
    const lastWrites = new Map(this.#view.trace.header.cluster.servers.map(({ sid, zxid }) => [sid, zxid]));
    const hasWrites = [...lastWrites.values()].some((zxid) => zxid > 0n);
    const segment = { from: 0, to: 0, events: [], lineOf: () => 1, number: 0, start: 0, end: 0 };
    const frames = [{ ...now, ...(hasWrites && { lastWrites }) }];
    return [{ segment: { ...segment, step: undefined, settled: undefined }, frames, elections: [] }];
  }

  #initialFrames(): Frame[] {
    const frame = this.#snapshot({ kind: "first" }, 0);
    return [...frame.cellStates.values()].some(({ kind }) => kind !== "off" && kind !== "unknown") ? [frame] : [];
  }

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
    // The step's row already shows the crashes that it causes.
    const rest = eventGroups.slice(step && eventGroups[0]?.kind === "down" ? 1 : 0);
    const [next] = rest;
    let stepCause: Extract<FrameCause, { kind: "step" }> | undefined = step && {
      ...{ kind: "step", action: step.action, joins: [] },
      leader: this.#view.leadersAt(from)[0]?.sid,
    };
    const isAtOnce = next !== undefined && next.first.t - start <= maxReactionMs;
    // The row of a partition has no cells, so it cannot show a join.
    const canJoin = !step?.action["partition"];
    if (stepCause && !(isAtOnce && (next.kind === "begin" || (canJoin && isJoin(next))))) {
      const frame = this.#snapshot(stepCause, next?.from ?? to);
      // A step such as `heal` can make LOOKING servers change their votes. Its row then shows the old votes, as round
      // 1.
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
        // A server may change its vote and change it back.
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
        // If an election starts right afterwards, its row shows the servers as down.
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
