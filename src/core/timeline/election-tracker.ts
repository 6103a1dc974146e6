import { applyMembershipToCluster, initialServerStates } from "../trace/cluster/servers.ts";
import type {
  DecideEvent,
  Header,
  ResultEvent,
  StateEvent,
  TraceCluster,
  TraceEvent,
  VoteEvent,
} from "../trace/format/events.ts";
import { NetworkSplit } from "../trace/trackers/network-split.ts";
import { Pauses } from "../trace/trackers/pauses.ts";
import { type EventAtLine, ServerStanding } from "./standing.ts";
import { hasGuessedState, wasAlreadyRunning } from "./unknown-periods.ts";

/** A picture of the cluster at the moment when a leader was chosen. Only `laterVotes` changes afterwards. */
export interface WonElection {
  readonly cluster: TraceCluster;
  /** The leader's own decision, or a follower's until the leader has decided. */
  readonly decide: EventAtLine<DecideEvent>;
  /** False while only followers have chosen the leader. */
  readonly hasLeaderDecided: boolean;
  readonly standings: ReadonlyMap<number, ServerStanding>;
  readonly network: NetworkSplit;
  readonly paused: Pauses;
  /** Each server's first vote for itself after the leader was chosen. */
  readonly laterVotes: Map<number, EventAtLine<VoteEvent>>;
  /** Set if the leader was briefly LOOKING, and led again because its followers still followed it. */
  readonly returned?: EventAtLine<DecideEvent>;
}

/**
 * Reads a trace event by event, and remembers where each server stands and how each current leader was elected. Its
 * memory does not grow with the trace.
 */
export class ElectionTracker {
  /** Its server list follows reconfigurations. */
  header: Header;
  readonly standings = new Map<number, ServerStanding>();
  network: NetworkSplit;
  paused = Pauses.none;
  /** Undefined until `finish`, and for a truncated trace. */
  result: EventAtLine<ResultEvent> | undefined;
  /** Whether any server has decided on a quorum of votes. */
  hasElected = false;
  /** An observer's empty vote does not count. */
  hasVotes = false;
  hasChangedMembers = false;
  /** The trace line of the last `decide` event, or 0. */
  lastDecisionLine = 0;

  /** By leader, until it stops leading. */
  readonly #elections = new Map<number, WonElection>();
  /** By leader, once it has stopped leading. It may return to its followers without a new vote. */
  readonly #formerElections = new Map<number, WonElection>();
  /** For real logs, which may begin late: the first line at which a server's state is known. Infinity means never. */
  readonly #knownFromLine = new Map<number, number>();

  constructor(header: Header) {
    const { cluster, source } = header;
    this.header = header;
    this.network = NetworkSplit.atFirst(cluster);
    for (const [sid, state] of initialServerStates(cluster)) this.standings.set(sid, new ServerStanding(sid, state));
    if (source !== "log") return;
    for (const { sid } of cluster.servers.filter(hasGuessedState)) {
      this.#knownFromLine.set(sid, Number.POSITIVE_INFINITY);
    }
  }

  add(event: TraceEvent, line: number): void {
    this.paused = this.paused.after(event, line);
    switch (event.type) {
      case "receive":
        return;
      case "step":
        this.network = this.network.after(event.action, line);
        return;
      case "members":
        this.hasChangedMembers = true;
        this.header = { ...this.header, cluster: applyMembershipToCluster(this.header.cluster, event) };
        break;
      case "state":
        this.#onState(event, line);
        break;
      case "vote":
        this.#onVote(event, line);
        break;
    }
    if ("sid" in event) this.#standingOf(event.sid).add(event, line);
    // The picture of the election must include this decision, so it comes last.
    if (event.type === "decide") this.#onDecision({ event, line });
  }

  finish(event: ResultEvent, line: number): void {
    this.result = { event, line };
  }

  /** Undefined if the server has stopped leading, or if the trace does not show its election. */
  electionOf(leader: number): WonElection | undefined {
    return this.#elections.get(leader);
  }

  /** True if the server's log begins later, or is missing. Call this only after all events have been added. */
  isUnknownAt(sid: number, line: number): boolean {
    const knownFrom = this.#knownFromLine.get(sid);
    return knownFrom !== undefined && (line < knownFrom || knownFrom === Number.POSITIVE_INFINITY);
  }

  #onState(event: StateEvent, line: number): void {
    const { sid, to } = event;
    const isFirstChange = this.#standingOf(sid).changed === undefined;
    if (isFirstChange && this.header.source === "log")
      this.#knownFromLine.set(sid, wasAlreadyRunning(event) ? line : 0);
    if (to === "LEADING") return;
    const election = this.#elections.get(sid);
    if (election?.decide.event.via === "quorum") this.#formerElections.set(sid, election);
    this.#elections.delete(sid);
  }

  #onVote(event: VoteEvent, line: number): void {
    if (event.vote.leader !== null) this.hasVotes = true;
    if (event.by !== "initial") return;
    for (const { laterVotes } of this.#elections.values()) {
      if (!laterVotes.has(event.sid)) laterVotes.set(event.sid, { event, line });
    }
  }

  #onDecision(decide: EventAtLine<DecideEvent>): void {
    const { sid, leader, via } = decide.event;
    this.lastDecisionLine = decide.line;
    if (via === "quorum") this.hasElected = true;

    if (sid === leader) {
      this.#elections.set(leader, via === "quorum" ? this.#takePicture(decide) : this.#findJoinedElection(decide));
    } else if (via === "quorum" && this.#isFirstToDecide(decide.event)) {
      // The leader's own log may be missing, so a follower's decision counts until the leader's replaces it.
      this.#elections.set(leader, this.#takePicture(decide));
    }
  }

  #takePicture(decide: EventAtLine<DecideEvent>): WonElection {
    return {
      cluster: this.header.cluster,
      decide,
      hasLeaderDecided: decide.event.sid === decide.event.leader,
      standings: new Map([...this.standings].map(([sid, standing]) => [sid, standing.copy()])),
      network: this.network,
      paused: this.paused,
      laterVotes: new Map(),
    };
  }

  /** For a leader that counted no votes, because the other servers told it that they already follow it. */
  #findJoinedElection(decide: EventAtLine<DecideEvent>): WonElection {
    const { leader, electionEpoch } = decide.event;
    const byFollowers = this.#elections.get(leader);
    if (byFollowers?.decide.event.electionEpoch === electionEpoch) return { ...byFollowers, hasLeaderDecided: true };
    const former = this.#formerElections.get(leader);
    return former ? { ...former, returned: decide } : this.#takePicture(decide);
  }

  /** False if this election is already recorded, or if the follower only rejoins a server that already leads. */
  #isFirstToDecide({ leader, electionEpoch }: DecideEvent): boolean {
    const known = this.#elections.get(leader);
    if (known?.hasLeaderDecided || known?.decide.event.electionEpoch === electionEpoch) return false;
    const { state, changed } = this.#standingOf(leader);
    if (state !== "LEADING") return true;
    if (this.header.source === "simulation") return false;
    // In real logs, the leader may simply have finished this same election before its follower did.
    const server = this.header.cluster.servers.find(({ sid }) => sid === leader);
    return (changed?.event.electionEpoch ?? server?.electionEpoch) === electionEpoch;
  }

  /** A server that a reconfiguration adds is DOWN until its first event. */
  #standingOf(sid: number): ServerStanding {
    const standing = this.standings.get(sid) ?? new ServerStanding(sid, "DOWN");
    this.standings.set(sid, standing);
    return standing;
  }
}
