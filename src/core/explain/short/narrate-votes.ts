import { sidsOf } from "../../lists.ts";
import { votersOf } from "../../timeline/history.ts";
import { findRepetition } from "../../timeline/repetition.ts";
import type { Timeline } from "../../timeline/timeline.ts";
import { isBetterVote } from "../../trace/cluster/compare-votes.ts";
import { supportOf } from "../../trace/cluster/quorum.ts";
import type { TallyEvent, VoteEvent } from "../../trace/format/events.ts";
import type { Occurrence } from "../../trace/leaderships.ts";
import type { ZooKeeperSegment } from "../../trace/trace-view.ts";
import type { Stuck } from "../../trace/trackers/stuck-servers.ts";
import { type DraftItem, mergeInto, type StatementList } from "./statement-list.ts";

/** How a server has counted the supporters of its current vote. */
interface Count {
  readonly latest: Occurrence<TallyEvent>;
  /** The tally since which the vote has had a quorum. */
  readonly quorumSince: Occurrence<TallyEvent> | undefined;
}

/** Tells how servers vote, and why some are still LOOKING at the end of a step. */
export class VoteNarrator {
  readonly #timeline: Timeline;
  readonly #list: StatementList;
  /** By sid, the "S1 becomes LOOKING" items that still wait for the server's first vote. */
  readonly #awaitingFirstVote = new Map<number, DraftItem<"looking"> | undefined>();
  readonly #counts = new Map<number, Count>();
  #hasToldBrokenWait = false;

  constructor(timeline: Timeline, list: StatementList) {
    this.#timeline = timeline;
    this.#list = list;
  }

  /** A server's first vote goes into its "becomes LOOKING" item. Every other vote is a change. */
  tellVote(event: VoteEvent, index: number, step: ZooKeeperSegment): void {
    const { view } = this.#timeline;
    const { sid, vote, was } = event;
    if (vote.leader === null || !votersOf(view.clusterAt(index)).has(sid)) return;

    const looking = this.#awaitingFirstVote.get(sid);
    this.#awaitingFirstVote.delete(sid);
    if (looking && was === null && vote.leader === sid) {
      looking.votes.push(vote);
      mergeInto(looking, view.occurrence(index));
      this.#list.voteChanges.reset(sid, vote);
      return;
    }
    this.#tellBrokenWait(event, index, step);
    this.#counts.delete(sid);
    this.#list.voteChanges.add(event, index);
  }

  noteTally(latest: Occurrence<TallyEvent>): void {
    const { sid, quorum } = latest.event;
    const quorumSince = quorum ? (this.#counts.get(sid)?.quorumSince ?? latest) : undefined;
    this.#counts.set(sid, { latest, quorumSince });
  }

  /** Forgets the votes of a server that changes its state. `looking` is its item if it becomes LOOKING. */
  restart(sid: number, looking: DraftItem<"looking"> | undefined): void {
    this.#awaitingFirstVote.set(sid, looking);
    this.#list.voteChanges.reset(sid);
    this.#counts.delete(sid);
  }

  endStep(segment: ZooKeeperSegment): void {
    const { to, settled } = segment;
    this.#awaitingFirstVote.clear();
    this.#list.flushVoteChanges();
    const { view } = this.#timeline;
    const repetition = findRepetition(segment, view);
    if (settled && repetition) {
      const { ms, undecided } = repetition;
      if (undecided) this.#tellObstacles(to);
      this.#list.add({ kind: "repeats", ms, ...(undecided && { undecided }) }, settled);
      return;
    }
    const hasVoted = this.#list.statements.some(({ kind }) => kind === "looking" || kind === "vote-changed");
    // If the trace is truncated, or the logs end during an election, the servers may yet find a leader.
    if (!hasVoted || !view.trace.result || this.#timeline.outcome.kind === "open") return;
    this.#tellWhyStillLooking(to);
  }

  /** A server had a quorum, but a better vote came before it decided. One example per trace is enough. */
  #tellBrokenWait({ sid, vote, by, t }: VoteEvent, index: number, step: ZooKeeperSegment): void {
    const quorum = this.#counts.get(sid)?.quorumSince;
    if (!quorum || this.#hasToldBrokenWait) return;
    const candidate = quorum.event.vote.leader;
    const ms = t - quorum.event.t;
    if (candidate === null || ms <= 0 || by === "electionEpoch" || !isBetterVote(vote, quorum.event.vote)) return;

    this.#hasToldBrokenWait = true;
    const betterVote = this.#timeline.view.occurrence(index);
    const isOfEarlierStep = quorum.index < step.from;
    const claim = { kind: "wait-broken", sid, candidate, ms, isOfEarlierStep } as const;
    this.#list.add(claim, isOfEarlierStep ? betterVote : quorum, [quorum.line, betterVote.line]);
  }

  #tellObstacles(moment: number): Stuck[] {
    const lastEvent = this.#timeline.view.occurrence(moment - 1);
    const stuck = this.#timeline.stuckAt(moment);
    for (const group of stuck) this.#list.add({ kind: "stuck", ...group }, lastEvent);
    return stuck;
  }

  /** Some servers have a known obstacle, such as a cut link. The others simply have too few votes. */
  #tellWhyStillLooking(moment: number): void {
    const timeline = this.#timeline;
    const { view } = timeline;
    const lastEvent = view.occurrence(moment - 1);
    const stuck = this.#tellObstacles(moment);

    const lacksVotes = (sid: number) =>
      !stuck.some(({ sids }) => sids.includes(sid)) && timeline.serverAt(sid, moment).kind === "vote";
    const tallies = [...this.#counts.values()].map(({ latest }) => latest).filter(({ event }) => lacksVotes(event.sid));
    if (tallies.length === 0 || tallies.some(({ event }) => event.quorum)) return;

    const support = tallies
      .map(({ event }) => supportOf(view.clusterAt(moment), event.supporters))
      .reduce((most, other) => (other.have > most.have ? other : most));
    const sids = sidsOf(tallies.map(({ event }) => event));
    const proof = [...tallies.map(({ line }) => line), view.lineBefore(moment)];
    this.#list.add({ kind: "no-quorum", sids, support }, lastEvent, proof);
  }
}
