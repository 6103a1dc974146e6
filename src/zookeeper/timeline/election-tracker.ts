import { initialServerStates } from "../../trace/cluster/initial-states.ts";
import { applyMembershipToCluster } from "../../trace/cluster/members.ts";
import type {
  DecideEvent,
  Header,
  ResultEvent,
  StepAction,
  TraceCluster,
  TraceEvent,
  VoteEvent,
} from "../../trace/format/events.ts";
import { NetworkSplit } from "../../trace/trackers/network-split.ts";
import { hasGuessedState, wasAlreadyRunning } from "./unknown-stretches.ts";
import { type EventAtLine, VoteTracker } from "./vote-tracker.ts";

/** An election that was won: who stood where when the leader decided, and who came too late for it. */
export interface WonElection {
  /** The ensemble with those who were its members. */
  readonly cluster: TraceCluster;
  readonly decide: EventAtLine<DecideEvent>;
  readonly standings: ReadonlyMap<number, VoteTracker>;
  readonly reach: NetworkReach;
  /** First votes that servers cast for themselves after it. */
  readonly later: ReadonlyMap<number, EventAtLine<VoteEvent>>;
  /** The leader was gone since, came back, and heard that it still leads. */
  readonly returned?: EventAtLine<DecideEvent>;
}

/** Who can reach whom, as far as the scenario's steps say. */
export interface NetworkReach {
  /** Groups of a partition in effect; null when there is none. */
  readonly groups: readonly (readonly number[])[] | null;
  readonly partitioned: number;
  /** Single links that are cut, and the line of the step that cut the last of them; 0: they were from the beginning. */
  readonly links: NetworkSplit;
  readonly linksCut: number;
  /** Paused servers, and the line of the step that paused them. */
  readonly paused: ReadonlyMap<number, number>;
}

interface Election extends WonElection {
  readonly later: Map<number, EventAtLine<VoteEvent>>;
  /** Whether the leader itself has decided. */
  readonly certain: boolean;
}

/**
 * Follows a trace and keeps what the answer needs: what each server is now, and each present leader's election. It
 * grows with the number of servers, not with the length of the trace.
 */
export class ElectionTracker {
  #header: Header;
  readonly #standings = new Map<number, VoteTracker>();
  /** By leader: the election of its present term, and that of the one before. */
  readonly #elections = new Map<number, Election>();
  readonly #former = new Map<number, Election>();
  /** By sid: the line from which logs show the server's state, if they do not show it from the start. */
  readonly #knownFrom = new Map<number, number>();
  #reach: NetworkReach;
  #result: EventAtLine<ResultEvent> | undefined;
  #hasElected = false;
  #hasVotes = false;
  #hasChangedMembers = false;
  #lastDecision = 0;

  constructor(header: Header) {
    this.#header = header;
    const links = NetworkSplit.atFirst(header.cluster);
    this.#reach = { groups: null, partitioned: 0, links, linksCut: 0, paused: new Map() };
    for (const [sid, state] of initialServerStates(header.cluster))
      this.#standings.set(sid, new VoteTracker(sid, state));
    if (header.source !== "log") return;
    for (const { sid } of header.cluster.servers.filter(hasGuessedState))
      this.#knownFrom.set(sid, Number.POSITIVE_INFINITY);
  }

  /** With those who are members now. */
  get header(): Header {
    return this.#header;
  }

  get standings(): ReadonlyMap<number, VoteTracker> {
    return this.#standings;
  }

  get reach(): NetworkReach {
    return this.#reach;
  }

  get result(): EventAtLine<ResultEvent> | undefined {
    return this.#result;
  }

  /** Whether anybody decided by a quorum of votes. */
  get hasElected(): boolean {
    return this.#hasElected;
  }

  /** Whether anybody voted for a server: an observer's vote is for nobody. */
  get hasVotes(): boolean {
    return this.#hasVotes;
  }

  get hasChangedMembers(): boolean {
    return this.#hasChangedMembers;
  }

  /** The line on which a server decided on a leader last; 0 where none did. */
  get lastDecision(): number {
    return this.#lastDecision;
  }

  electionOf(leader: number): WonElection | undefined {
    return this.#elections.get(leader);
  }

  /** Returns whether logs leave a server's state open just after a line. Call it after the last event. */
  isUnknownAt(sid: number, line: number): boolean {
    const known = this.#knownFrom.get(sid);
    return known !== undefined && (line < known || known === Number.POSITIVE_INFINITY);
  }

  add(event: TraceEvent, line: number): void {
    if (event.type === "receive") return;
    if (event.type === "members") {
      this.#hasChangedMembers = true;
      this.#header = { ...this.#header, cluster: applyMembershipToCluster(this.#header.cluster, event) };
    }
    if (event.type === "step") this.#reach = reachAfter(this.#reach, event.action, line);
    if (!("sid" in event)) return;
    const standing = this.#standing(event.sid);
    if (event.type === "state" && !standing.changed && this.#header.source === "log") {
      this.#knownFrom.set(event.sid, wasAlreadyRunning(event) ? line : 0);
    }
    standing.add(event, line);
    if (event.type === "state" && event.to !== "LEADING") this.#stopsLeading(event.sid);
    if (event.type === "vote" && event.vote.leader !== null) this.#hasVotes = true;
    if (event.type === "vote" && event.by === "initial") this.#noteLater(event, line);
    if (event.type === "decide") this.#decided({ event, line });
  }

  finish(event: ResultEvent, line: number): void {
    this.#result = { event, line };
  }

  #standing(sid: number): VoteTracker {
    const standing = this.#standings.get(sid) ?? new VoteTracker(sid, "DOWN");
    this.#standings.set(sid, standing);
    return standing;
  }

  #noteLater(event: VoteEvent, line: number): void {
    for (const { later } of this.#elections.values()) if (!later.has(event.sid)) later.set(event.sid, { event, line });
  }

  /** A leader's own decision is what counts; another's only where that is not in the trace, or not yet. */
  #decided(decide: EventAtLine<DecideEvent>): void {
    const { sid, leader, via, electionEpoch } = decide.event;
    this.#lastDecision = decide.line;
    if (via === "quorum") this.#hasElected = true;
    const known = this.#elections.get(leader);
    if (sid !== leader) {
      // Who leads all the time is not elected by servers that have lost sight of it.
      const leads = known?.certain === true || this.#leadsSince(leader, electionEpoch);
      const isNew = !leads && known?.decide.event.electionEpoch !== electionEpoch;
      if (via === "quorum" && isNew) this.#won(decide, false);
      return;
    }
    const former = this.#former.get(leader);
    if (via === "quorum") this.#won(decide, true);
    // A leader may hear from a follower that it leads before its own wait is over: that follower's vote elected it.
    else if (known?.decide.event.electionEpoch === electionEpoch)
      this.#elections.set(leader, { ...known, certain: true });
    else if (former) this.#elections.set(leader, { ...former, returned: decide });
    else this.#won(decide, true);
  }

  /** Whether a server leads by another election than this one. */
  #leadsSince(leader: number, electionEpoch: number): boolean {
    const { state, changed } = this.#standing(leader);
    if (state !== "LEADING" || this.header.source === "simulation") return state === "LEADING";
    // In logs its own decision may be missing, and others' come after it is heard to lead.
    const server = this.header.cluster.servers.find(({ sid }) => sid === leader);
    return (changed?.event.electionEpoch ?? server?.electionEpoch) !== electionEpoch;
  }

  #won(decide: EventAtLine<DecideEvent>, certain: boolean): void {
    const standings = new Map([...this.#standings].map(([sid, standing]) => [sid, standing.copy()]));
    const { leader } = decide.event;
    const { cluster } = this.#header;
    this.#elections.set(leader, { cluster, decide, standings, reach: this.#reach, later: new Map(), certain });
  }

  #stopsLeading(sid: number): void {
    const election = this.#elections.get(sid);
    if (election?.decide.event.via === "quorum") this.#former.set(sid, election);
    this.#elections.delete(sid);
  }
}

function reachAfter(reach: NetworkReach, action: StepAction, line: number): NetworkReach {
  const { partition, heal, cut, pause, resume, fail } = action;
  const links = reach.links.after(action);
  if (heal === true) return { ...reach, groups: null, links, linksCut: 0 };
  if (cut) return { ...reach, links, linksCut: line };
  if (Array.isArray(partition)) return { ...reach, groups: partition.filter(Array.isArray), partitioned: line };
  const paused = new Map(reach.paused);
  for (const sid of Array.isArray(pause) ? pause : []) paused.set(Number(sid), line);
  for (const list of [resume, fail]) for (const sid of Array.isArray(list) ? list : []) paused.delete(Number(sid));
  return { ...reach, paused };
}
