import { sidsOf } from "../../../lists.ts";
import { findLookingServers } from "../../../timeline/repetition.ts";
import type { DecideEvent, StateEvent, VoteEvent } from "../../../trace/format/events.ts";
import type { Occurrence } from "../../../trace/leaderships.ts";
import type { ZooKeeperSegment, ZooKeeperView } from "../../../trace/trace-view.ts";

/** A period in which servers are LOOKING together. */
export interface Election {
  readonly from: number;
  /** The event index at which the next election or step begins. */
  to: number;
  readonly start: number;
  readonly looking: Map<number, Occurrence<StateEvent>>;
  readonly stillLooking: ReadonlySet<number>;
  readonly votes: Occurrence<VoteEvent>[];
  readonly decisions: DecideEvent[];
  /** Includes servers whose decision is not in the logs. */
  readonly leftLooking: Set<number>;
  /** Inferred from other servers' logs. */
  readonly inferredLeaders: Set<number>;
  /** When each server last counted a quorum, in ms. */
  readonly quorumAt: Map<number, number>;
  /** The index just after the last `decide` event, or `from` if there is none. */
  decidedIndex: number;
}

/** A new election begins when a server becomes LOOKING for a second time, or after the previous election has ended. */
export function findElections(segment: ZooKeeperSegment, view: ZooKeeperView): Election[] {
  const elections: Election[] = [];
  let still = new Set(findLookingServers(segment.from, view));
  let current: Election | undefined;
  const begin = (from: number, start: number) => {
    if (current) current.to = from;
    current = {
      from,
      to: segment.to,
      start,
      looking: new Map(),
      stillLooking: still,
      votes: [],
      quorumAt: new Map(),
      decisions: [],
      leftLooking: new Set(),
      inferredLeaders: new Set(),
      decidedIndex: from,
    };
    elections.push(current);
    return current;
  };
  segment.events.forEach((event, at) => {
    const index = segment.from + at;
    if (event.type === "state" && event.to === "LOOKING") {
      const { sid } = event;
      if (!current || !canEnter(current, sid)) {
        still = current ? undecided(current) : still;
        still.delete(sid);
        begin(index, event.t);
      }
      current?.looking.set(sid, { event, index, line: view.lineOf(index) });
    } else if (event.type === "state") {
      if (current) noteState(current, event);
    } else if (event.type === "vote") {
      (current ?? begin(index, event.t)).votes.push({ event, index, line: view.lineOf(index) });
    } else if (event.type === "tally" && event.quorum) current?.quorumAt.set(event.sid, event.t);
    else if (event.type === "decide") {
      const election = current ?? begin(index, event.t);
      election.decisions.push(event);
      election.decidedIndex = index + 1;
    }
  });
  return elections;
}

function canEnter(election: Election, sid: number): boolean {
  return !isOver(election) && !election.looking.has(sid) && !election.stillLooking.has(sid);
}

function noteState({ leftLooking, inferredLeaders }: Election, { sid, from, to, inferred }: StateEvent): void {
  if (from === "LOOKING") leftLooking.add(sid);
  if (inferred && to === "LEADING") inferredLeaders.add(sid);
}

function undecided({ looking, stillLooking, decisions, leftLooking }: Election): Set<number> {
  const left = new Set([...stillLooking, ...looking.keys()]);
  for (const sid of [...sidsOf(decisions), ...leftLooking]) left.delete(sid);
  return left;
}

function isOver(election: Election): boolean {
  return election.decisions.length > 0 && undecided(election).size === 0;
}

export function isJoinOnly({ decisions, looking, stillLooking }: Election): boolean {
  return (
    decisions.length > 0 &&
    decisions.every(({ via }) => via === "joined") &&
    decisions.length >= looking.size + stillLooking.size
  );
}

export function findElectedLeader({ decisions, inferredLeaders }: Election): number | undefined {
  const own = decisions.findLast(
    ({ sid, leader, via }) => via === "quorum" && (sid === leader || inferredLeaders.has(leader)),
  );
  return own?.leader;
}

/** Keeps only the first of several identical elections. Also drops the last election if no server has decided in it. */
export function dropRepeatedElections(elections: readonly Election[]): Election[] {
  const known = new Set<string>();
  return elections.filter(({ looking, decisions }, at) => {
    if (at === elections.length - 1 && decisions.length === 0) return false;
    const key = `${[...looking.keys()].sort()} ${decisions.map(({ sid, leader }) => `${sid}>${leader}`).sort()}`;
    return !known.has(key) && known.add(key);
  });
}
