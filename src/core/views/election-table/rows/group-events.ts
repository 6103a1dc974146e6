/**
 * A row of the election table covers consecutive events of one kind. Events are never reordered, so each row shows the
 * cluster as it really was at one moment.
 */

import { votersOf } from "../../../timeline/history.ts";
import type { Timeline } from "../../../timeline/timeline.ts";
import { sameVote } from "../../../trace/cluster/compare-votes.ts";
import type { DecideEvent, StateEvent, TraceEvent, Vote, VoteEvent } from "../../../trace/format/events.ts";
import type { ZooKeeperSegment } from "../../../trace/trace-view.ts";
import type { Election } from "./elections.ts";

export interface EventGroup {
  /** "begin": servers become LOOKING and cast their first votes. "change": they change their votes. */
  readonly kind: "begin" | "change" | "decide" | "down" | "members";
  readonly from: number;
  /** An exclusive event index. */
  to: number;
  readonly first: TraceEvent;
  lastMs: number;
  readonly election: Election | undefined;
  readonly sids: Set<number>;
  /** The trace's rounds of the changed votes. */
  readonly rounds: Set<number>;
  readonly states: StateEvent[];
  readonly decisions: DecideEvent[];
  /** Set if servers moved to a newer electionEpoch in this row or just before it. */
  newEpoch?: number;
}

/** A longer gap between two events starts a new row. */
export const maxGapMs = 1000;

const groupKinds: Partial<Record<StateEvent["to"], EventGroup["kind"]>> = { LOOKING: "begin", DOWN: "down" };

export function groupEvents(
  segment: ZooKeeperSegment,
  elections: readonly Election[],
  timeline: Timeline,
): EventGroup[] {
  const grouper = new EventGrouper(segment, elections, timeline);
  segment.events.forEach((event, at) => {
    grouper.add(event, segment.from + at);
  });
  return grouper.groups;
}

/** Whether the servers of a group all follow a leader that was elected without them. */
export function isJoin({ decisions }: EventGroup): boolean {
  return decisions.length > 0 && decisions.every(({ sid, leader, via }) => via === "joined" && sid !== leader);
}

class EventGrouper {
  readonly groups: EventGroup[] = [];
  readonly #end: number;
  readonly #elections: readonly Election[];
  readonly #timeline: Timeline;
  readonly #votes = new Map<number, Vote>();
  /** Per elected leader, the servers whose votes formed its quorum. */
  readonly #quorumVoters = new Map<number | null, Set<number>>();
  #voters: ReadonlySet<number>;
  #electionsBegun = 0;
  #newEpoch: number | undefined;

  constructor({ from, to }: ZooKeeperSegment, elections: readonly Election[], timeline: Timeline) {
    this.#end = to;
    this.#elections = elections;
    this.#timeline = timeline;
    this.#voters = votersOf(timeline.view.clusterAt(from));
    for (const sid of this.#voters) {
      const cast = timeline.voteAt(sid, from);
      if (cast) this.#votes.set(sid, cast.event.vote);
    }
    for (const { sid, leader, via, supporters } of elections.flatMap(({ decisions }) => decisions)) {
      const known = this.#quorumVoters.get(leader);
      if (via === "quorum" && (!known || sid === leader))
        this.#quorumVoters.set(leader, new Set([...(known ?? []), ...supporters]));
    }
  }

  add(event: TraceEvent, index: number): void {
    if (event.type === "vote") this.#addVote(event, index);
    else if (event.type === "state") this.#addState(event, index);
    else if (event.type === "decide") {
      const group = this.#groupFor("decide", event, index, event.sid === event.leader && this.#hasNewLeader());
      group.decisions.push(event);
      group.sids.add(event.sid);
    } else if (event.type === "members") {
      this.#voters = votersOf(this.#timeline.view.clusterAt(index + 1));
      this.#groupFor("members", event, index, true);
    }
  }

  #addVote(event: VoteEvent, index: number): void {
    const { sid, vote, round } = event;
    if (!this.#voters.has(sid)) return;
    const was = this.#votes.get(sid);
    this.#votes.set(sid, vote);
    if (!was) {
      this.#groupFor("begin", event, index).sids.add(sid);
      return;
    }
    if (event.by === "electionEpoch") this.#newEpoch = event.electionEpoch;
    if (sameVote(was, vote)) return;
    const last = this.groups.at(-1);
    const isNextRound = last?.first.type === "vote" && round > last.first.round;
    // A row shows only each server's last vote. A vote that helped to elect a leader must stay visible.
    const hidesDecisive = this.#quorumVoters.get(was.leader)?.has(sid) === true && last?.sids.has(sid) === true;
    const group = this.#groupFor("change", event, index, isNextRound || hidesDecisive);
    group.sids.add(sid);
    group.rounds.add(round);
    if (this.#newEpoch !== undefined) group.newEpoch = this.#newEpoch;
    this.#newEpoch = undefined;
  }

  #addState(event: StateEvent, index: number): void {
    const { sid, from, to } = event;
    const last = this.groups.at(-1);
    this.#votes.delete(sid);
    if (to === "LOOKING") this.#newEpoch = undefined;
    const kind = groupKinds[to] ?? "decide";
    // A reconfiguration's state changes get no row. Nor does DOWN to FOLLOWING: the server just first appears in the
    // logs.
    const isFirstSight = last?.kind !== "down" && from === "DOWN" && to !== "LEADING";
    // While members change, the row in which a server connects matters.
    const isLater = this.#timeline.view.ofType("members").length > 0 && event.t - (last?.lastMs ?? 0) > maxGapMs;
    const isSideEffect = !isLater && (last?.kind === "members" || isFirstSight);
    if (last && kind === "decide" && isSideEffect) return;
    const group = this.#groupFor(kind, event, index, to === "LEADING" && this.#hasNewLeader());
    group.states.push(event);
    group.sids.add(sid);
  }

  #hasNewLeader(): boolean {
    return this.groups.at(-1)?.states.some(({ to }) => to === "LEADING") === true;
  }

  /** The event joins the last group if that is recent and of the same kind. */
  #groupFor(kind: EventGroup["kind"], event: TraceEvent, index: number, mustBeNew = false): EventGroup {
    while ((this.#elections[this.#electionsBegun]?.from ?? this.#end) <= index) this.#electionsBegun++;
    const election = this.#elections[this.#electionsBegun - 1];
    const last = this.groups.at(-1);
    if (!mustBeNew && last?.kind === kind && last.election === election && event.t - last.lastMs <= maxGapMs) {
      last.lastMs = event.t;
      return last;
    }
    if (last) last.to = index;
    const place = { from: index, to: this.#end, first: event, lastMs: event.t };
    const group: EventGroup = {
      kind,
      ...place,
      election,
      sids: new Set(),
      rounds: new Set(),
      states: [],
      decisions: [],
    };
    this.groups.push(group);
    return group;
  }
}
