import { applyMembershipToCluster, initialServerStates } from "../../trace/cluster/servers.ts";
import type {
  DecideEvent,
  Header,
  ResultEvent,
  ServerState,
  StateEvent,
  StepAction,
  TallyEvent,
  TraceCluster,
  TraceEvent,
  Vote,
  VoteEvent,
} from "../../trace/format/events.ts";
import { parseStep } from "../../trace/parse-step.ts";
import { NetworkSplit } from "../../trace/trackers/reachability.ts";
import { hasGuessedState, wasAlreadyRunning } from "./unknown-periods.ts";

/** Holds each server's state and votes at the time of the decision. */
export interface WonElection {
  readonly cluster: TraceCluster;
  readonly decide: EventAtLine<DecideEvent>;
  readonly standings: ReadonlyMap<number, VoteTracker>;
  readonly reach: NetworkReach;
  /** Each server's first vote for itself after the leader was chosen. */
  readonly later: ReadonlyMap<number, EventAtLine<VoteEvent>>;
  /** Set if the leader was briefly LOOKING, and led again because its followers still followed it. */
  readonly returned?: EventAtLine<DecideEvent>;
}

/** Which servers can reach each other, according to the scenario's steps. */
export interface NetworkReach {
  /** The sides of the current partition, or null. */
  readonly groups: readonly (readonly number[])[] | null;
  readonly partitioned: number;
  readonly links: NetworkSplit;
  /** The trace line of the last `cut` step. It is 0 before the first one and after a `heal` step. */
  readonly linksCut: number;
  /** The trace line of the step that paused each server. */
  readonly paused: ReadonlyMap<number, number>;
}

interface Election extends WonElection {
  readonly later: Map<number, EventAtLine<VoteEvent>>;
  /** False while only followers have chosen the winner. */
  readonly certain: boolean;
}

/** Tracks every server's state, and how each leader was elected. Memory use does not grow with the trace. */
export class ElectionTracker {
  #header: Header;
  readonly #standings = new Map<number, VoteTracker>();
  readonly #elections = new Map<number, Election>();
  readonly #former = new Map<number, Election>();
  /** The first trace line at which each server's state is known. A real log may begin late. */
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

  /** Its server list follows reconfigurations. */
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

  get hasElected(): boolean {
    return this.#hasElected;
  }

  /** An observer's empty vote does not count. */
  get hasVotes(): boolean {
    return this.#hasVotes;
  }

  get hasChangedMembers(): boolean {
    return this.#hasChangedMembers;
  }

  /** The trace line of the last `decide` event, or 0. */
  get lastDecision(): number {
    return this.#lastDecision;
  }

  electionOf(leader: number): WonElection | undefined {
    return this.#elections.get(leader);
  }

  /** True if the server's log begins later, or is missing. Call this only after all events have been added. */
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

  #decided(decide: EventAtLine<DecideEvent>): void {
    const { sid, leader, via, electionEpoch } = decide.event;
    this.#lastDecision = decide.line;
    if (via === "quorum") this.#hasElected = true;
    const known = this.#elections.get(leader);
    if (sid !== leader) {
      // A follower that chooses a server that is already leading only rejoins.
      const leads = known?.certain === true || this.#leadsSince(leader, electionEpoch);
      const isNew = !leads && known?.decide.event.electionEpoch !== electionEpoch;
      if (via === "quorum" && isNew) this.#won(decide, false);
      return;
    }
    const former = this.#former.get(leader);
    if (via === "quorum") this.#won(decide, true);
    // A follower's decision has already recorded this election.
    else if (known?.decide.event.electionEpoch === electionEpoch)
      this.#elections.set(leader, { ...known, certain: true });
    else if (former) this.#elections.set(leader, { ...former, returned: decide });
    else this.#won(decide, true);
  }

  /** Whether `leader` is still LEADING from an election before `electionEpoch`. */
  #leadsSince(leader: number, electionEpoch: number): boolean {
    const { state, changed } = this.#standing(leader);
    if (state !== "LEADING" || this.header.source === "simulation") return state === "LEADING";
    // In real logs, the leader may simply have finished this election before its follower did.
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
  const { partition, heal, cut, pause = [], resume = [], fail = [] } = parseStep(action);
  const links = reach.links.after(action);
  if (heal) return { ...reach, groups: null, links, linksCut: 0 };
  if (cut) return { ...reach, links, linksCut: line };
  if (partition) return { ...reach, groups: partition, partitioned: line };
  const paused = new Map(reach.paused);
  for (const sid of pause) paused.set(sid, line);
  for (const sid of [...resume, ...fail]) paused.delete(sid);
  return { ...reach, paused };
}

export interface EventAtLine<Event> {
  readonly event: Event;
  readonly line: number;
}

export function ownVote(initial: EventAtLine<VoteEvent> | undefined): Vote | null {
  return initial && initial.event.vote.leader !== null ? initial.event.vote : null;
}

/** Keeps only the latest event of each kind, so its memory stays constant. */
export class VoteTracker {
  readonly sid: number;
  state: ServerState;
  /** Undefined if the server is still in its initial state. */
  changed: EventAtLine<StateEvent> | undefined;
  initial: EventAtLine<VoteEvent> | undefined;
  vote: EventAtLine<VoteEvent> | undefined;
  tally: EventAtLine<TallyEvent> | undefined;
  decision: EventAtLine<DecideEvent> | undefined;
  /** Since the last state change. Assumed true if that change was not logged. */
  hasServed = false;
  /** The first and the last vote of the previous election. Both are forgotten when the server restarts. */
  before:
    | { readonly initial: EventAtLine<VoteEvent> | undefined; readonly vote: EventAtLine<VoteEvent> | undefined }
    | undefined;
  /** Per recipient, the trace line of the first vote that was lost since the server became LOOKING. */
  lost: ReadonlyMap<number, number> = new Map();

  constructor(sid: number, state: ServerState) {
    this.sid = sid;
    this.state = state;
  }

  get own(): Vote | null {
    return ownVote(this.initial);
  }

  add(event: Extract<TraceEvent, { sid: number }>, line: number): void {
    switch (event.type) {
      case "state":
        if (event.to === "LOOKING" || event.to === "DOWN") this.#forget();
        this.state = event.to;
        this.changed = { event, line };
        this.hasServed = event.reason === "heard";
        break;
      case "phase":
        this.hasServed ||= event.phase === "broadcast";
        break;
      case "vote":
        if (event.by === "initial") this.initial = { event, line };
        this.vote = { event, line };
        this.tally = undefined;
        break;
      case "tally":
        this.tally = { event, line };
        break;
      case "decide":
        this.decision = { event, line };
        break;
      case "send":
        if (event.lost && !this.lost.has(event.to)) this.lost = new Map([...this.lost, [event.to, line]]);
        break;
    }
  }

  copy(): VoteTracker {
    return Object.assign(new VoteTracker(this.sid, this.state), this);
  }

  #forget(): void {
    this.before = { initial: this.initial, vote: this.vote };
    this.initial = undefined;
    this.vote = undefined;
    this.tally = undefined;
    this.decision = undefined;
    this.lost = new Map();
  }
}
