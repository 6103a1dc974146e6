import { type Support, supportOf } from "../../../trace/cluster/quorum.ts";
import { sidsOf, sortUnique } from "../../../trace/cluster/sids.ts";
import type { StepAction, Vote, VoteEvent } from "../../../trace/format/events.ts";
import { parseSidList } from "../../../trace/trackers/leadership-tracker.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import type { Occurrence } from "../../../trace/view/occurrence.ts";
import type { ZooKeeperSegment, ZooKeeperView } from "../../../trace/view/zookeeper-view.ts";
import { votersOf } from "../../timeline/server-histories.ts";
import { isElectionUnfinished } from "../../timeline/unfinished-election.ts";
import { type CellState, CellStateTimeline, isSameCellState, isUnresponsive } from "./cell-state.ts";
import { type Election, findElectedLeader, findElections, findServersAheadOfLeader, isJoinOnly } from "./elections.ts";
import { dropRepeatedElections, findRepetition, type Repetition } from "./repetition.ts";

/** Why a row of the board is there. */
export type FrameCause =
  /** What all were before the first step. */
  | { readonly kind: "first" }
  | {
      readonly kind: "step";
      readonly action: StepAction;
      /** Who leads when it begins. */
      readonly leader: number | undefined;
      readonly joins: readonly number[];
      /** Who is elected, where the whole step is folded into this row. */
      readonly wins?: number;
    }
  /** Steps that a long story leaves out; the first is 1. */
  | { readonly kind: "left-out"; readonly from: number; readonly to: number }
  /** Servers begin to look by themselves, `afterMs` after the step or the last decision. */
  | {
      readonly kind: "looking";
      readonly afterMs: number;
      /** In a trace of real logs: the timestamp of its first line. */
      readonly at?: string;
      /** Those that could not follow their leader. */
      readonly ahead: readonly number[];
      readonly joins: readonly number[];
      readonly wins?: number;
    }
  /** Votes have been exchanged; the first exchange brings round 2. */
  | {
      readonly kind: "round";
      readonly round: number;
      /** The election epoch in which servers begin anew, where one is newer than theirs. */
      readonly anewIn: number | undefined;
    }
  | { readonly kind: "elected"; readonly leader: number }
  /** They have decided on a leader; undefined: on several. */
  | { readonly kind: "joined"; readonly sids: readonly number[]; readonly leader: number | undefined }
  /** `isOpen`: the logs end before. */
  | { readonly kind: "nobody"; readonly isOpen: boolean }
  /** A reconfiguration, the event at `index`: who belongs to the ensemble from now on, and the timestamp of its line. */
  | {
      readonly kind: "members";
      readonly sids: readonly number[];
      readonly at: string | undefined;
      readonly index: number;
    }
  /** All that happens from here on has happened before, and comes again every so many ms. */
  | { readonly kind: "repeats"; readonly ms: number };

/** A row of the board, without words. */
export interface Frame {
  readonly cause: FrameCause;
  readonly holdings: ReadonlyMap<number, CellState>;
  /** The vote with the most supporters, and what they amount to; where the network is split, on each side. */
  readonly counts: readonly Support[];
  /** Who votes otherwise than in the frame before, and how. */
  readonly changes: readonly VoteChange[];
  /** The election that it belongs to. */
  readonly election?: Election;
  /** Of votes that changed in it: their round in the trace. */
  readonly depth?: number;
  /** The last write of each server, where the board has a row for them. */
  readonly lastWrites?: ReadonlyMap<number, bigint>;
}

export interface VoteChange {
  readonly sid: number;
  readonly was: Vote;
  readonly vote: Vote;
}

/** A step and what it brings about; in a trace of real logs, everything. */
export interface Chapter {
  readonly segment: ZooKeeperSegment;
  readonly frames: readonly Frame[];
  readonly elections: readonly Election[];
  /** What goes round in it for ever, where it comes to no end. */
  readonly repetition?: Repetition;
}

/** What a server notices later than this has a row of its own: until then, the row of the step says what was. */
const noticedLaterMs = 100;

/** Who begins to vote so long after the others has a row of its own. */
const beginsLaterMs = 1000;

export function buildChapters(view: ZooKeeperView): Chapter[] {
  return new Framing(view).chapters();
}

/** Returns the votes that a row shows. */
export function votesIn({ holdings }: Frame): Vote[] {
  return [...holdings.values()].flatMap((holding) => (holding.kind === "vote" ? [holding.vote] : []));
}

class Framing {
  readonly #view: ZooKeeperView;
  readonly #holdings: CellStateTimeline;
  readonly #sids: readonly number[];

  constructor(view: ZooKeeperView) {
    this.#view = view;
    this.#holdings = new CellStateTimeline(view);
    this.#sids = sidsOf(view.trace.header.cluster.servers);
  }

  chapters(): Chapter[] {
    const { segments, trace } = this.#view;
    if (segments.length === 0) return this.#present();
    return segments.flatMap((segment, at) => {
      const repetition = findRepetition(segment, this.#view);
      const all = findElections(segment, this.#view);
      const elections = repetition ? dropRepeatedElections(all) : all;
      const isLast = at === segments.length - 1 && !repetition;
      // Logs have no steps: there each election is a chapter.
      if (trace.header.source === "log" && elections.length > 1) {
        return elections.map((election, number) => {
          const { from, to, start } = election;
          const own = { ...segment, from: number === 0 ? segment.from : from, to, start, number: number + 1 };
          const frames = this.#framesOf(own, [election], isLast && number === elections.length - 1);
          return { segment: own, elections: [election], frames };
        });
      }
      const frames = this.#framesOf(segment, elections, isLast);
      if (repetition) frames.push(this.#plain({ kind: "repeats", ms: repetition.ms }, segment.to));
      return [{ segment, elections, frames, ...(repetition && { repetition }) }];
    });
  }

  /** Of a trace in which nothing happens: what all are, and have. */
  #present(): Chapter[] {
    const now = this.before();
    if (!now) return [];
    const lastWrites = new Map(this.#view.trace.header.cluster.servers.map(({ sid, zxid }) => [sid, zxid]));
    const hasWrites = [...lastWrites.values()].some((zxid) => zxid > 0n);
    const segment = { from: 0, to: 0, events: [], lineOf: () => 1, number: 0, start: 0, end: 0 };
    const frames = [{ ...now, ...(hasWrites && { lastWrites }) }];
    return [{ segment: { ...segment, step: undefined, settled: undefined }, frames, elections: [] }];
  }

  /** What all were before the first event; undefined where nobody was up. */
  before(): Frame | undefined {
    const holdings = this.#at(0);
    const isUp = [...holdings.values()].some(({ kind }) => kind !== "off");
    return isUp ? { cause: { kind: "first" }, holdings, counts: [], changes: [] } : undefined;
  }

  #at(index: number): Map<number, CellState> {
    return new Map(this.#sids.map((sid) => [sid, this.#holdings.at(sid, index)]));
  }

  #framesOf(segment: ZooKeeperSegment, elections: readonly Election[], isLast: boolean): Frame[] {
    const { step, from, start, to } = segment;
    const [first] = elections;
    const frames: Frame[] = from === 0 ? [this.before()].filter((frame) => frame !== undefined) : [];
    const isAtOnce = first !== undefined && first.start - start <= noticedLaterMs;
    let cause: FrameCause | undefined = step && {
      ...{ kind: "step", action: step.action, joins: [] },
      leader: this.#view.leadersAt(from)[0]?.sid,
    };
    if (cause && !isAtOnce) {
      frames.push(this.#plain(cause, first ? this.#settledBefore(first, segment) : to));
      cause = undefined;
    }
    elections.forEach((election, at) => {
      const since = elections[at - 1]?.decisions.at(-1)?.t ?? start;
      const looking: FrameCause = {
        ...this.#lookingAt(election.from, since),
        ahead: findServersAheadOfLeader(election),
      };
      if (at === 0) frames.push(...this.#changesIn(from, election.from));
      const own = this.#electionFrames(election, cause ?? looking, isLast && at === elections.length - 1);
      frames.push(...own.map((frame) => ({ ...frame, election })));
      frames.push(...this.#changesIn(election.from, elections[at + 1]?.from ?? to));
      cause = undefined;
    });
    return elections.length > 0 ? frames : [...frames, ...this.#changesIn(from, to)];
  }

  /** @param since in ms, when what is told above came to pass */
  #lookingAt(index: number, since: number): Extract<FrameCause, { kind: "looking" }> {
    const event = this.#view.trace.events[index];
    const at = event && "at" in event && { at: String(event.at) };
    return { kind: "looking", afterMs: (event?.t ?? since) - since, ahead: [], ...at, joins: [] };
  }

  /** Changes of members, each with what became of the servers. */
  #changesIn(from: number, to: number): Frame[] {
    const changes = this.#view.ofType("members", { from, to });
    return changes.map(({ event, index }, at) => {
      const { voters, observers = [], ...logged } = event;
      const sids = sortUnique([...voters, ...observers]);
      const cause = { kind: "members", sids, at: logged.at, index } as const;
      return this.#plain(cause, this.#crashIn(index, changes[at + 1]?.index ?? to));
    });
  }

  /** The last moment before servers notice what the step has done. */
  #settledBefore(election: Election, { from }: ZooKeeperSegment): number {
    return Math.max(from + 1, election.from);
  }

  /**
   * Up to when it is what the election has come to: in a log, a server may crash, or the members change, before the next one
   * begins.
   */
  #endOf({ decisions, decided, to }: Election): number {
    if (decisions.length === 0) return to;
    return Math.min(this.#crashIn(decided, to), this.#view.ofType("members", { from: decided, to })[0]?.index ?? to);
  }

  /** The first crash from there on; `to` without one. */
  #crashIn(from: number, to: number): number {
    const states = this.#view.ofType("state", { from, to });
    return states.find(({ event }) => event.to === "DOWN")?.index ?? to;
  }

  #plain(cause: FrameCause, index: number): Frame {
    return { cause, holdings: this.#at(index), counts: [], changes: [] };
  }

  #electionFrames(election: Election, cause: FrameCause, isLast: boolean): Frame[] {
    if (isJoinOnly(election)) {
      const joins = sidsOf(election.decisions);
      return [this.#plain("joins" in cause ? { ...cause, joins } : cause, this.#endOf(election))];
    }
    const frames = this.#votingFrames(election, cause);
    const leader = findElectedLeader(election);
    const end = this.#at(this.#endOf(election));
    if (leader !== undefined) return [...frames, { cause: { kind: "elected", leader }, ...bare(end) }];
    if (election.decisions.length > 0) {
      const sids = sidsOf(election.decisions);
      const leaders = new Set(election.decisions.map((decision) => decision.leader));
      const [only] = leaders;
      const cause: FrameCause = { kind: "joined", sids, leader: leaders.size === 1 ? only : undefined };
      return [...frames, { cause, ...bare(end) }];
    }
    return isLast
      ? [...frames, { cause: { kind: "nobody", isOpen: isElectionUnfinished(this.#view) }, ...bare(end) }]
      : frames;
  }

  /** The first votes, and then round by round what came of them; and the same again when others begin much later. */
  #votingFrames(election: Election, cause: FrameCause): Frame[] {
    const { looking, stillLooking, from } = election;
    const voters = votersOf(this.#view.clusterAt(from));
    const votes = election.votes.filter(({ event }) => voters.has(event.sid));
    const holdings = this.#at(from);
    const begun = new Set(stillLooking);
    return turnsOf(votes, begun).flatMap((turn, at, turns) => {
      const next = new Set(turns.slice(at + 1).flatMap((votes) => sidsOf(votes.map(({ event }) => event))));
      for (const [sid, { line }] of looking)
        if (!begun.has(sid) && !next.has(sid)) holdings.set(sid, { kind: "looking", line });
      const own = at === 0 ? cause : this.#lookingAt(turn[0]?.index ?? from, election.start);
      return this.#turnFrames(turn, own, election, holdings, begun);
    });
  }

  /** @param begun who has voted before, which is added to, as is what all hold */
  #turnFrames(
    votes: readonly Occurrence<VoteEvent>[],
    cause: FrameCause,
    { looking, from }: Election,
    holdings: Map<number, CellState>,
    begun: Set<number>,
  ): Frame[] {
    const later: Occurrence<VoteEvent>[] = [];
    let last = from;
    for (const vote of votes) {
      const { sid } = vote.event;
      if (begun.has(sid)) later.push(vote);
      else {
        hold(holdings, vote);
        last = vote.index;
      }
      begun.add(sid);
    }
    this.#noteGone(holdings, begun, last);
    // Votes of before are only counted now.
    const isNews = cause.kind !== "looking" || looking.size > 0;
    const frames = isNews ? [this.#counted(cause, holdings, [], from)] : [];
    let round = 1;
    let anewIn: number | undefined;
    for (const together of groupBy(later, ({ event }) => String(event.round)).sort(byRound)) {
      const before = new Map(holdings);
      for (const vote of together) hold(holdings, vote);
      this.#noteGone(
        holdings,
        begun,
        together.reduce((last, { index }) => Math.max(last, index), 0),
      );
      const changes = changesBetween(before, holdings);
      anewIn = together.find(({ event }) => event.by === "electionEpoch")?.event.electionEpoch ?? anewIn;
      // Who begins anew with the vote that it had shows nothing new itself.
      if (changes.length === 0) continue;
      const cause: FrameCause = { kind: "round", round: ++round, anewIn };
      frames.push({ ...this.#counted(cause, holdings, changes, from), depth: together[0].event.round });
      anewIn = undefined;
    }
    return frames;
  }

  /** In logs it shows a moment later than the first votes that a server has no part in them. */
  #noteGone(holdings: Map<number, CellState>, voters: ReadonlySet<number>, index: number): void {
    for (const sid of holdings.keys()) {
      const now = this.#holdings.at(sid, index);
      if (!voters.has(sid) && now.kind !== "off" && isUnresponsive(now)) holdings.set(sid, now);
    }
  }

  #counted(
    cause: FrameCause,
    holdings: ReadonlyMap<number, CellState>,
    changes: readonly VoteChange[],
    index: number,
  ): Frame {
    const sides = new Set<readonly number[]>();
    for (const sid of this.#bySide(index)) {
      if (holdings.get(sid)?.kind === "vote") sides.add(this.#view.servers.of(sid, index)?.reaches ?? this.#sids);
    }
    const most = groupBy([...sides], String).map(([side]) => this.#most(side, holdings, index));
    // Sides may overlap, and hear the same votes.
    const counts = groupBy(most, ({ sids }) => String(sids)).map(([{ sids }]) =>
      supportOf(this.#view.clusterAt(index), sids),
    );
    return { cause, holdings: new Map(holdings), counts, changes };
  }

  /** All servers, in the order in which the last split of the network names its sides; the rest is the last one. */
  #bySide(index: number): readonly number[] {
    const split = this.#view.steps.findLast(
      ({ from, step }) => from <= index && Array.isArray(step.action["partition"]),
    );
    const named = split ? (split.step.action["partition"] as readonly unknown[]).flatMap(parseSidList) : [];
    return [...new Set([...named, ...this.#sids])];
  }

  /** Who is for the best supported vote on one side. */
  #most(side: readonly number[], holdings: ReadonlyMap<number, CellState>, index: number): Supporters {
    const voters = side.flatMap((sid) => {
      const holding = holdings.get(sid);
      return holding?.kind === "vote" ? [{ sid, vote: holding.vote }] : [];
    });
    const cluster = this.#view.clusterAt(index);
    const all = groupBy(voters, ({ vote }) => `${vote.leader} ${vote.zxid} ${vote.peerEpoch}`).map((same) => {
      const sids = sidsOf(same);
      return { sids, have: supportOf(cluster, sids).have };
    });
    return all.reduce((most, one) => (one.have > most.have ? one : most), { sids: [], have: 0 });
  }
}

/** The votes of an election, parted where a server begins much later than the last: it was down, frozen or cut off. */
function turnsOf(votes: readonly Occurrence<VoteEvent>[], before: ReadonlySet<number>): Occurrence<VoteEvent>[][] {
  const turns: Occurrence<VoteEvent>[][] = [[]];
  const begun = new Set(before);
  let latest = votes[0]?.event.t ?? 0;
  for (const vote of votes) {
    const { sid, t } = vote.event;
    if (!begun.has(sid)) {
      if (t - latest > beginsLaterMs) turns.push([]);
      latest = t;
    }
    begun.add(sid);
    turns.at(-1)?.push(vote);
  }
  return turns;
}

interface Supporters {
  readonly sids: readonly number[];
  readonly have: number;
}

function bare(holdings: ReadonlyMap<number, CellState>): Pick<Frame, "holdings" | "counts" | "changes"> {
  return { holdings, counts: [], changes: [] };
}

function hold(holdings: Map<number, CellState>, { event: { sid, vote }, line }: Occurrence<VoteEvent>): void {
  holdings.set(sid, { kind: "vote", vote, line });
}

type Together = readonly [Occurrence<VoteEvent>, ...Occurrence<VoteEvent>[]];

function byRound([a]: Together, [b]: Together): number {
  return a.event.round - b.event.round;
}

function changesBetween(before: ReadonlyMap<number, CellState>, after: ReadonlyMap<number, CellState>): VoteChange[] {
  return [...after].flatMap(([sid, holding]) => {
    const was = before.get(sid);
    if (holding.kind !== "vote" || was?.kind !== "vote" || isSameCellState(was, holding)) return [];
    return [{ sid, was: was.vote, vote: holding.vote }];
  });
}
