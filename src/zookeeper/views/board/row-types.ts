/** The rows of the board as data. Every row is a snapshot of all servers at one moment of the timeline. */

import { sidsOf, sortUnique } from "../../../trace/cluster/sids.ts";
import type { StateReason, StepAction, Vote } from "../../../trace/format/events.ts";
import type { ZooKeeperSegment, ZooKeeperView } from "../../../trace/view/zookeeper-view.ts";
import { type Timeline, timelineOf } from "../../timeline/timeline.ts";
import { type CellState, isSameCellState } from "./cell-state.ts";
import { type Election, findElectedLeader, findElections, isJoinOnly } from "./elections.ts";
import { findMoves, type Move, maxGapMs } from "./group-events-into-rows.ts";
import { dropRepeatedElections, findRepetition, type Repetition } from "./repeated-elections.ts";
import { countVotes, type VoteCount } from "./vote-counts.ts";

/** When something happens that no step causes at once. */
interface Time {
  /** Since the row above, in ms. */
  readonly afterMs: number;
  /** In a trace from logs: the timestamp. */
  readonly at?: string;
}

/** What a row stands for if later rows are folded into it. */
interface Folded {
  /** The servers that join an existing leader. */
  readonly joins: readonly number[];
  /** The server that is elected. */
  readonly wins?: number;
}

/** Why the board has a row. */
export type FrameCause =
  /** The state before the first step. */
  | { readonly kind: "first" }
  /** A step of the scenario. `leader` leads when the step begins. */
  | ({ readonly kind: "step"; readonly action: StepAction; readonly leader: number | undefined } & Folded)
  /** Steps that a long board leaves out. The first step is 1. */
  | { readonly kind: "left-out"; readonly from: number; readonly to: number }
  /** Servers become LOOKING. `ahead` have a newer epoch than their leader. `givingUp` never got to serve in their role. */
  | ({ readonly kind: "looking"; readonly ahead: readonly number[]; readonly givingUp: readonly number[] } & Time &
      Folded)
  /** Servers cast their first votes after others have changed theirs. */
  | { readonly kind: "first-votes"; readonly sids: readonly number[] }
  /** Round 1 has the first votes, and each later round has changed votes. `anewIn` is a newer election epoch. */
  | { readonly kind: "round"; readonly round: number; readonly anewIn: number | undefined }
  | { readonly kind: "elected"; readonly leader: number }
  /** Servers decide on a leader, or on different ones if `leader` is undefined. `isJoin`: the leader existed already. */
  | {
      readonly kind: "joined";
      readonly sids: readonly number[];
      readonly leader: number | undefined;
      readonly isJoin: boolean;
    }
  /** Servers change their state without an election. `down` are those that stop. */
  | ({ readonly kind: "states"; readonly down: readonly number[] } & Time)
  /** The last election has no winner. `isOpen`: the logs end during it. */
  | { readonly kind: "nobody"; readonly isOpen: boolean }
  /** A reconfiguration, the event at `index`. `sids` are the members from now on. */
  | {
      readonly kind: "members";
      readonly sids: readonly number[];
      readonly at: string | undefined;
      readonly index: number;
    }
  /** The rows above repeat for ever, every `ms`. */
  | { readonly kind: "repeats"; readonly ms: number };

export interface Frame {
  readonly cause: FrameCause;
  /** The row shows every server just before the event with this index. */
  readonly moment: number;
  readonly holdings: ReadonlyMap<number, CellState>;
  /** The votes per candidate. Empty in rows that are not a round of voting. */
  readonly counts: readonly VoteCount[];
  /** The votes that differ from those in the row above. */
  readonly changes: readonly VoteChange[];
  /** The row is also round 1 of an election. `splitFirstRound` gives that round a row of its own. */
  readonly isFirstRound?: true;
  readonly election?: Election;
  /** The round that the trace gives to the changed votes. */
  readonly depth?: number;
  /** The last zxid of each server, if the board has a row for them. */
  readonly lastWrites?: ReadonlyMap<number, bigint>;
}

export interface VoteChange {
  readonly sid: number;
  readonly was: Vote;
  readonly vote: Vote;
  /** The trace line of the new vote. */
  readonly line: number;
}

/** A step with its rows. In a trace from logs, which has no steps, each election is a chapter. */
export interface Chapter {
  readonly segment: ZooKeeperSegment;
  readonly frames: readonly Frame[];
  readonly elections: readonly Election[];
  /** What repeats for ever, if the step never settles. */
  readonly repetition?: Repetition;
}

/** A reaction that comes later than this after a step, in ms, does not share the step's row. */
const maxReactionMs = 100;

const giveUpReasons: readonly StateReason[] = ["leader-unreachable", "quorum-never", "sync-timeout"];

export function buildChapters(view: ZooKeeperView): Chapter[] {
  return new FrameBuilder(timelineOf(view)).chapters();
}

/** Returns the votes that a row shows. */
export function votesIn({ holdings }: Frame): Vote[] {
  return [...holdings.values()].flatMap((holding) => (holding.kind === "vote" ? [holding.vote] : []));
}

/** Splits a row that is also round 1 into two rows: the servers' states, and then their votes. */
export function splitFirstRound(frame: Frame): Frame[] {
  const { isFirstRound, ...row } = frame;
  if (!isFirstRound) return [frame];
  return [withoutVotes(row), { ...row, cause: { kind: "round", round: 1, anewIn: undefined } }];
}

/** Returns the row with LOOKING in place of each vote. */
function withoutVotes(frame: Frame): Frame {
  const holdings = new Map(frame.holdings);
  for (const [sid, { kind, line }] of holdings) {
    if (kind === "vote") holdings.set(sid, { kind: "looking", ...(line !== undefined && { line }) });
  }
  return { ...frame, holdings, counts: [] };
}

class FrameBuilder {
  readonly #timeline: Timeline;
  readonly #view: ZooKeeperView;
  readonly #sids: readonly number[];

  constructor(timeline: Timeline) {
    this.#timeline = timeline;
    this.#view = timeline.view;
    // A log may be of a server that the given configuration does not list. It gets a column after the members.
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
      const moves = findMoves(segment, all, this.#timeline).filter(
        ({ election }) => !repetition || !election || elections.includes(election),
      );
      const frames = [...(segment.from === 0 ? this.#initialFrames() : []), ...this.#framesOf(segment, moves)];
      if (repetition) frames.push(this.#snapshot({ kind: "repeats", ms: repetition.ms }, segment.to));
      else if (at === segments.length - 1) frames.push(...this.#noWinnerFrames(elections.at(-1)));
      const chapter = { segment, elections, frames, ...(repetition && { repetition }) };
      return trace.header.source === "log" && elections.length > 1 ? splitByElection(chapter) : [chapter];
    });
  }

  /** Returns the only chapter of a trace without events: the state and the last zxid of each server. */
  #idleChapters(): Chapter[] {
    const [now] = this.#initialFrames();
    if (!now) return [];
    const lastWrites = new Map(this.#view.trace.header.cluster.servers.map(({ sid, zxid }) => [sid, zxid]));
    const hasWrites = [...lastWrites.values()].some((zxid) => zxid > 0n);
    const segment = { from: 0, to: 0, events: [], lineOf: () => 1, number: 0, start: 0, end: 0 };
    const frames = [{ ...now, ...(hasWrites && { lastWrites }) }];
    return [{ segment: { ...segment, step: undefined, settled: undefined }, frames, elections: [] }];
  }

  /** Returns the row before the first event, unless no server is known to be running then. */
  #initialFrames(): Frame[] {
    const frame = this.#snapshot({ kind: "first" }, 0);
    return [...frame.holdings.values()].some(({ kind }) => kind !== "off" && kind !== "unknown") ? [frame] : [];
  }

  /** Returns the closing row of a trace whose last election has no result. */
  #noWinnerFrames(election: Election | undefined): Frame[] {
    const { outcome, end } = this.#timeline;
    if (!election || election.decisions.length + election.found.size + election.heard.size > 0) return [];
    const isOpen = outcome.kind === "open" || outcome.kind === "unknown";
    return [{ ...withoutVotes(this.#snapshot({ kind: "nobody", isOpen }, end)), election }];
  }

  #framesOf(segment: ZooKeeperSegment, moves: readonly Move[]): Frame[] {
    const { step, from, to, start } = segment;
    const frames: Frame[] = [];
    // The row of a step shows the servers that the step stops.
    const rest = moves.slice(step && moves[0]?.kind === "down" ? 1 : 0);
    const [next] = rest;
    let stepCause: Extract<FrameCause, { kind: "step" }> | undefined = step && {
      ...{ kind: "step", action: step.action, joins: [] },
      leader: this.#view.leadersAt(from)[0]?.sid,
    };
    const isAtOnce = next !== undefined && next.first.t - start <= maxReactionMs;
    if (stepCause && !(isAtOnce && (next.kind === "begin" || isJoin(next)))) {
      const frame = this.#snapshot(stepCause, next?.from ?? to);
      // After a heal, for example, servers continue with the votes that they had before.
      frames.push(next?.kind === "change" ? this.#asFirstRound({ ...frame, ...electionOf(next) }) : frame);
      stepCause = undefined;
    }
    const contested = new Set(moves.flatMap(({ kind, election }) => (kind === "change" ? [election] : [])));
    let round = 1;
    let sinceMs = start;
    rest.forEach((move, at) => {
      const { kind, first, election } = move;
      const time: Time = { afterMs: first.t - sinceMs, ...(first.at !== undefined && { at: first.at }) };
      const above = frames.at(-1);
      const snapshot = (cause: FrameCause): Frame => ({ ...this.#snapshot(cause, move.to), ...electionOf(move) });
      if (kind === "begin") {
        const continues = above?.election === election && above?.cause.kind !== "step" && time.afterMs <= maxGapMs;
        if (continues && above?.counts.length && !move.states.some(({ reason }) => giveUpReasons.includes(reason))) {
          frames.push(this.#withCounts(snapshot({ kind: "first-votes", sids: sortUnique(move.sids) })));
        } else {
          const frame = snapshot(stepCause ?? lookingCause(move, time));
          const onlyJoins = election && isJoinOnly(election) && !contested.has(election);
          frames.push(onlyJoins ? frame : this.#asFirstRound(frame));
          round = 1;
        }
      } else if (kind === "change") {
        const frame = snapshot({ kind: "round", round: round + 1, anewIn: move.newEpoch });
        const changes = this.#changesBetween(above ?? this.#snapshot({ kind: "first" }, move.from), frame);
        // A server may return to the vote that the row above shows.
        if (changes.length === 0) return;
        round++;
        frames.push({ ...this.#withCounts(frame), changes, ...(first.type === "vote" && { depth: first.round }) });
      } else if (kind === "decide") {
        frames.push(snapshot(stepCause ? { ...stepCause, joins: sidsOf(move.decisions) } : decisionCause(move, time)));
      } else if (first.type === "members") {
        const sids = sortUnique([...first.voters, ...(first.observers ?? [])]);
        frames.push(this.#snapshot({ kind: "members", sids, at: first.at, index: move.from }, move.to));
      } else {
        // If other servers react at once, their row shows the stopped servers too.
        const reaction = rest[at + 1];
        if (reaction?.kind === "begin" && reaction.first.t - move.lastMs <= maxGapMs) return;
        frames.push(this.#snapshot({ kind: "states", down: sortUnique(move.sids), ...time }, move.to));
      }
      stepCause = undefined;
      sinceMs = move.lastMs;
    });
    return frames;
  }

  #snapshot(cause: FrameCause, moment: number): Frame {
    const line = this.#view.lineBefore(moment);
    const holdings = new Map(this.#sids.map((sid) => [sid, { ...this.#timeline.serverAt(sid, moment), line }]));
    return { cause, moment, holdings, counts: [], changes: [] };
  }

  #withCounts(frame: Frame): Frame {
    return { ...frame, counts: countVotes(frame.holdings, frame.moment, this.#view) };
  }

  #asFirstRound(frame: Frame): Frame {
    const counted = this.#withCounts(frame);
    return counted.counts.length > 0 ? { ...counted, isFirstRound: true } : frame;
  }

  #changesBetween(above: Frame, { holdings, moment }: Frame): VoteChange[] {
    return [...holdings].flatMap(([sid, holding]) => {
      const was = above.holdings.get(sid);
      if (holding.kind !== "vote" || was?.kind !== "vote" || isSameCellState(was, holding)) return [];
      return [{ sid, was: was.vote, vote: holding.vote, line: this.#timeline.voteAt(sid, moment)?.line ?? 1 }];
    });
  }
}

function electionOf({ election }: Move): Pick<Frame, "election"> {
  return election ? { election } : {};
}

/** Returns whether all servers of a move join a leader that was elected without them. */
function isJoin({ decisions }: Move): boolean {
  return decisions.length > 0 && decisions.every(({ sid, leader, via }) => via === "joined" && sid !== leader);
}

function lookingCause({ states }: Move, time: Time): FrameCause {
  const ahead = sidsOf(states.filter(({ reason }) => reason === "leader-behind"));
  const givingUp = sidsOf(states.filter(({ reason }) => giveUpReasons.includes(reason)));
  return { kind: "looking", ...time, ahead, givingUp, joins: [] };
}

function decisionCause(move: Move, time: Time): FrameCause {
  const { states, decisions, election } = move;
  const leading = states.find(({ to }) => to === "LEADING");
  // Without the leader's own log, the decisions of its followers show that it was elected.
  const isElected = leading?.reason === "elected" || leading?.reason === "joined";
  if (leading && (isElected || (election && findElectedLeader(election) === leading.sid)))
    return { kind: "elected", leader: leading.sid };
  if (decisions.length === 0) return { kind: "states", down: [], ...time };
  const [leader, ...others] = new Set(decisions.map((decision) => decision.leader));
  return {
    kind: "joined",
    sids: sidsOf(decisions),
    leader: others.length === 0 ? leader : undefined,
    isJoin: isJoin(move),
  };
}

/** Makes one chapter per election, so that a long log can be folded like a scenario with many steps. */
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
