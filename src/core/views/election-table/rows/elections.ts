/** Divides the events of a step into elections. A step has several if, for example, the first winner times out. */
import { firstTimeTest, sidsOf } from "../../../lists.ts";
import { findLookingServers } from "../../../timeline/repetition.ts";
import type { DecideEvent, StateEvent, TraceEvent, VoteEvent } from "../../../trace/format/events.ts";
import type { Occurrence } from "../../../trace/leaderships.ts";
import type { ZooKeeperSegment, ZooKeeperView } from "../../../trace/trace-view.ts";

/** A period in which servers are LOOKING together. */
export interface Election {
  /** The index of its first event. */
  readonly from: number;
  /** The event index at which the next election or step begins. */
  to: number;
  /** The time of its first event, in ms. */
  readonly start: number;
  /** By sid, the changes to LOOKING in this election. */
  readonly looking: Map<number, Occurrence<StateEvent>>;
  /** The servers that were LOOKING before it began. */
  readonly stillLooking: ReadonlySet<number>;
  readonly votes: Occurrence<VoteEvent>[];
  readonly decisions: DecideEvent[];
  /** The servers that stopped being LOOKING, also those whose decision is not in the logs. */
  readonly leftLooking: Set<number>;
  /** The servers that became LEADING according to other servers' logs. */
  readonly inferredLeaders: Set<number>;
  /** When each server last counted a quorum, in ms. */
  readonly quorumAt: Map<number, number>;
  /** The index just after the last `decide` event, or `from` if there is none. */
  decidedIndex: number;
}

export function findElections(segment: ZooKeeperSegment, view: ZooKeeperView): Election[] {
  const elections: Election[] = [];
  segment.events.forEach((event, offset) => {
    const index = segment.from + offset;
    const previous = elections.at(-1);
    if (beginsElection(event, previous)) {
      if (previous) previous.to = index;
      const stillLooking = previous ? findUndecided(previous) : new Set(findLookingServers(segment.from, view));
      if (event.type === "state") stillLooking.delete(event.sid);
      elections.push(createElection(index, segment.to, event.t, stillLooking));
    }
    const current = elections.at(-1);
    if (current) addEvent(current, event, index, view);
  });
  return elections;
}

/** A new election begins when a server becomes LOOKING for a second time, or after all have decided. */
function beginsElection(event: TraceEvent, previous: Election | undefined): boolean {
  if (event.type === "vote" || event.type === "decide") return !previous;
  if (event.type !== "state" || event.to !== "LOOKING") return false;
  if (!previous || previous.looking.has(event.sid) || previous.stillLooking.has(event.sid)) return true;
  return previous.decisions.length > 0 && findUndecided(previous).size === 0;
}

function createElection(from: number, to: number, start: number, stillLooking: ReadonlySet<number>): Election {
  return {
    from,
    to,
    start,
    looking: new Map(),
    stillLooking,
    votes: [],
    decisions: [],
    leftLooking: new Set(),
    inferredLeaders: new Set(),
    quorumAt: new Map(),
    decidedIndex: from,
  };
}

function addEvent(election: Election, event: TraceEvent, index: number, view: ZooKeeperView): void {
  if (event.type === "state") {
    if (event.to === "LOOKING") election.looking.set(event.sid, { event, index, line: view.lineOf(index) });
    else if (event.from === "LOOKING") election.leftLooking.add(event.sid);
    if (event.inferred && event.to === "LEADING") election.inferredLeaders.add(event.sid);
  } else if (event.type === "vote") {
    election.votes.push({ event, index, line: view.lineOf(index) });
  } else if (event.type === "tally" && event.quorum) {
    election.quorumAt.set(event.sid, event.t);
  } else if (event.type === "decide") {
    election.decisions.push(event);
    election.decidedIndex = index + 1;
  }
}

function findUndecided({ looking, stillLooking, decisions, leftLooking }: Election): Set<number> {
  const decided = new Set([...sidsOf(decisions), ...leftLooking]);
  return stillLooking.union(looking).difference(decided);
}

/** Whether all servers join a leader that was elected without them. */
export function isJoinOnly({ decisions, looking, stillLooking }: Election): boolean {
  if (decisions.length === 0 || decisions.length < looking.size + stillLooking.size) return false;
  return decisions.every(({ via }) => via === "joined");
}

/** The server that counted a quorum for itself. If only other logs show it LEADING, another server's count is enough. */
export function findElectedLeader({ decisions, inferredLeaders }: Election): number | undefined {
  const winning = decisions.findLast(
    ({ sid, leader, via }) => via === "quorum" && (sid === leader || inferredLeaders.has(leader)),
  );
  return winning?.leader;
}

/** Keeps only the first of several identical elections. Also drops the last election if no server has decided in it. */
export function dropRepeatedElections(elections: readonly Election[]): Election[] {
  const isFirstTime = firstTimeTest();
  return elections.filter(({ looking, decisions }, at) => {
    if (at === elections.length - 1 && decisions.length === 0) return false;
    const key = `${[...looking.keys()].sort()} ${decisions.map(({ sid, leader }) => `${sid}>${leader}`).sort()}`;
    return isFirstTime(key);
  });
}
