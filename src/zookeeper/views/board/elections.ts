import { sidsOf } from "../../../trace/cluster/sids.ts";
import type { DecideEvent, StateEvent, VoteEvent } from "../../../trace/format/events.ts";
import type { Occurrence } from "../../../trace/view/occurrence.ts";
import type { ZooKeeperSegment, ZooKeeperView } from "../../../trace/view/zookeeper-view.ts";

/** Servers look for a leader together, until each has decided, or the story goes on. */
export interface Election {
  /** Into the events: from the first server that looks, up to the next election or step. */
  readonly from: number;
  to: number;
  /** When the first of them began to look in it, in ms. */
  readonly start: number;
  /** Who began to look for a leader in it, and who still did so when it began. */
  readonly looking: Map<number, Occurrence<StateEvent>>;
  readonly stillLooking: ReadonlySet<number>;
  readonly votes: Occurrence<VoteEvent>[];
  readonly decisions: DecideEvent[];
  /** Who is known to have a leader by what others heard, since the logs do not have its own decision. */
  readonly found: Set<number>;
  /** Who is known to lead by what others did alone, since the logs do not have its own. */
  readonly heard: Set<number>;
  /** Since when a server has counted a quorum for its vote, in ms. */
  readonly quorumAt: Map<number, number>;
  /** Into the events: just behind the last decision; `from` without one. */
  decided: number;
}

/** The elections of a segment, in order. A server that looks anew in the middle of one begins another. */
export function findElections(segment: ZooKeeperSegment, view: ZooKeeperView): Election[] {
  const elections: Election[] = [];
  const lookingAtFirst = [...view.servers.at(segment.from)].flatMap(([sid, { state, presence }]) =>
    state === "LOOKING" && presence === "up" ? [sid] : [],
  );
  let still = new Set(lookingAtFirst);
  let current: Election | undefined;
  const begin = (from: number, start: number) => {
    if (current) current.to = from;
    current = {
      ...{ from, to: segment.to, start },
      ...{
        looking: new Map(),
        stillLooking: still,
        votes: [],
        quorumAt: new Map(),
        decisions: [],
        found: new Set(),
        heard: new Set(),
        decided: from,
      },
    };
    elections.push(current);
    return current;
  };
  segment.events.forEach((event, at) => {
    const index = segment.from + at;
    if (event.type === "state" && event.to === "LOOKING") {
      const { sid } = event;
      if (!current || isOver(current) || current.looking.has(sid) || current.stillLooking.has(sid)) {
        still = current ? undecided(current) : still;
        still.delete(sid);
        begin(index, event.t);
      }
      current?.looking.set(sid, { event, index, line: view.lineOf(index) });
    } else if (event.type === "state") {
      if (event.from === "LOOKING") current?.found.add(event.sid);
      if (event.inferred && event.to === "LEADING") current?.heard.add(event.sid);
    } else if (event.type === "vote") {
      (current ?? begin(index, event.t)).votes.push({ event, index, line: view.lineOf(index) });
    } else if (event.type === "tally" && event.quorum) current?.quorumAt.set(event.sid, event.t);
    else if (event.type === "decide") {
      const election = current ?? begin(index, event.t);
      election.decisions.push(event);
      election.decided = index + 1;
    }
  });
  return elections;
}

function undecided({ looking, stillLooking, decisions, found }: Election): Set<number> {
  const left = new Set([...stillLooking, ...looking.keys()]);
  for (const sid of [...sidsOf(decisions), ...found]) left.delete(sid);
  return left;
}

/** Everybody has decided: who looks from now on begins another election. */
function isOver(election: Election): boolean {
  return election.decisions.length > 0 && undecided(election).size === 0;
}

/** Who looks again because it cannot follow its leader, whose epoch is older than the one that it has accepted. */
export function findServersAheadOfLeader({ looking }: Election): number[] {
  return [...looking].flatMap(([sid, { event }]) => (event.reason === "leader-behind" ? [sid] : []));
}

/** Whether all that were looking have joined a leader that was there already: nobody was elected. */
export function isJoinOnly({ decisions, looking, stillLooking }: Election): boolean {
  return (
    decisions.length > 0 &&
    decisions.every(({ via }) => via === "joined") &&
    decisions.length >= looking.size + stillLooking.size
  );
}

/** Whom a quorum of votes has made the leader; undefined where nobody decided to lead. */
export function findElectedLeader({ decisions, heard }: Election): number | undefined {
  const own = decisions.findLast(({ sid, leader, via }) => via === "quorum" && (sid === leader || heard.has(leader)));
  return own?.leader;
}
