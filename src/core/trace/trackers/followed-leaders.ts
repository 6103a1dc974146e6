import { sidsOf, sortUnique } from "../../lists.ts";
import { isQuorum, supportOf } from "../cluster/quorum.ts";
import { applyMembershipToCluster } from "../cluster/servers.ts";
import type { DecideEvent, PhaseEvent, ServerState, TraceCluster } from "../format/events.ts";
import type { AnyEvent, RoleEvent } from "../format/protocol-events.ts";

/** A healthy server notices within this time that it lost its leader or its quorum. */
export const maxNoticeDelayMs = 1000;

/** Tracks who follows whom in real logs, to find the servers whose role should have ended. */
export class FollowedLeaders {
  #cluster: TraceCluster;
  readonly #states: Map<number, ServerState>;
  readonly #leaders = new Map<number, number>();
  readonly #leadersThatHadQuorum = new Set<number>();
  readonly #leadersThatLostFollower = new Set<number>();
  /** The leaders that were elected in this trace and do not serve clients yet. */
  readonly #starting = new Set<number>();
  /** They have not noticed that their leader stopped leading. */
  readonly #staleFollowers = new Set<number>();
  readonly #leadersThatCausedTimeout = new Set<number>();
  /** When each server last changed its state. */
  readonly #changedMs = new Map<number, number>();
  #earlierFollowers: number[] = [];
  /** The servers whose first state the logs do not show. */
  readonly #guessed: readonly number[];

  constructor(cluster: TraceCluster, states: ReadonlyMap<number, ServerState>) {
    this.#cluster = cluster;
    this.#states = new Map(states);
    this.#guessed = sidsOf(cluster.servers.filter(({ inferred }) => inferred?.includes("state")));
    const { leader } = cluster;
    if (leader != null) for (const sid of states.keys()) this.#leaders.set(sid, leader);
    this.#recordLeadersWithQuorum();
  }

  /** Returns false if the event's type is irrelevant. */
  add(any: AnyEvent): boolean {
    const event = any as RoleEvent | DecideEvent | PhaseEvent;
    if (event.type === "decide") this.#handleDecision(event);
    else if (event.type === "phase") this.#handlePhase(event);
    else if (any.type === "members") this.#cluster = applyMembershipToCluster(this.#cluster, any as never);
    else if (event.type === "state") this.#handleState(event);
    else return false;
    this.#recordLeadersWithQuorum();
    return true;
  }

  /**
   * The servers that should be LOOKING by now: the followers of a leader that has stepped down, and a leader that has
   * lost its quorum, with its remaining followers.
   */
  findUnawareServers(): number[] {
    const serversWithoutQuorum = [...this.#leadersThatHadQuorum].flatMap((leader) => {
      const side = this.#sideOf(leader);
      if (!this.#leadersThatLostFollower.has(leader) || this.#starting.has(leader)) return [];
      // Without a timeout, a follower's departure says nothing about the servers that no log has shown yet.
      const unseen = this.hasCausedTimeout(leader) ? [] : this.#guessed.filter((sid) => !this.#changedMs.has(sid));
      return this.#isQuorum(sortUnique([...side, ...this.#findUnplacedFollowers(leader), ...unseen])) ? [] : side;
    });
    return [...this.#staleFollowers, ...serversWithoutQuorum];
  }

  /** The followers and observers from before the last change of leader. Each change is reported once. */
  takeEarlierFollowers(): number[] {
    return this.#earlierFollowers.splice(0);
  }

  isLeading(sid: number): boolean {
    return this.#states.get(sid) === "LEADING";
  }

  /** Whether a follower has timed out on this leader in its present term. */
  hasCausedTimeout(leader: number): boolean {
    return this.#leadersThatCausedTimeout.has(leader);
  }

  /** Only its own log names the leader of a follower. While there is just one leader, that is the likely one. */
  #findUnplacedFollowers(leader: number): number[] {
    const states = [...this.#states];
    if (states.some(([sid, state]) => state === "LEADING" && sid !== leader)) return [];
    return states.flatMap(([sid, state]) => (state === "FOLLOWING" && !this.#leaders.has(sid) ? [sid] : []));
  }

  #handleDecision({ sid, leader }: DecideEvent): void {
    this.#leaders.set(sid, leader);
    this.#staleFollowers.delete(sid);
  }

  #handlePhase({ sid, phase, detail }: PhaseEvent): void {
    this.#leaders.set(sid, detail.leader);
    if (phase === "broadcast") this.#starting.delete(detail.leader);
  }

  /** A server that is not known to follow `leader` may still have followed it, unless another server leads too. */
  #findFollowersOf(leader: number): number[] {
    const isOnlyLeader = [...this.#states].every(([sid, state]) => state !== "LEADING" || sid === leader);
    return this.#learners.filter((sid) => (this.#leaders.has(sid) ? this.#leaders.get(sid) === leader : isOnlyLeader));
  }

  /** The followers of a new leader can get their role a moment before it does. */
  #findFollowersBefore(leader: number, t: number): number[] {
    const isOld = (sid: number) => t - (this.#changedMs.get(sid) ?? Number.NEGATIVE_INFINITY) > maxNoticeDelayMs;
    const others = this.#learners.filter((sid) => sid !== leader && this.#leaders.get(sid) !== leader);
    return others.filter((sid) => isOld(sid) && !this.#followsUnlistedLeader(sid));
  }

  /** An election with a list that omits a leader does not end that leader's term. The ensemble may have split. */
  #followsUnlistedLeader(follower: number): boolean {
    const leader = this.#cluster.servers.find(({ sid }) => sid === this.#leaders.get(follower));
    return leader?.member === false && this.isLeading(leader.sid);
  }

  get #learners(): number[] {
    return [...this.#states].flatMap(([sid, state]) => (state === "FOLLOWING" || state === "OBSERVING" ? sid : []));
  }

  #handleState({ t, sid, from, to, reason }: RoleEvent): void {
    const leader = this.#leaders.get(sid);
    if (this.#states.get(sid) === "LEADING") this.#endTerm(sid, reason);
    else if (to === "LEADING" && reason !== "reconfigured") this.#earlierFollowers = this.#findFollowersBefore(sid, t);
    this.#changedMs.set(sid, t);
    this.#leadersThatCausedTimeout.delete(sid);
    if (reason === "leader-silent" && leader !== undefined) this.#leadersThatCausedTimeout.add(leader);
    if (to === "LOOKING" && leader !== undefined) this.#leadersThatLostFollower.add(leader);
    this.#staleFollowers.delete(sid);
    this.#states.set(sid, to as ServerState);
    const mayHaveMoved = reason === "heard" && from !== "LOOKING";
    if (to === "LOOKING" || to === "DOWN" || mayHaveMoved) this.#leaders.delete(sid);
    if (to !== "LEADING") return;
    this.#leaders.set(sid, sid);
    this.#leadersThatHadQuorum.delete(sid);
    this.#leadersThatLostFollower.delete(sid);
    if (reason === "elected") this.#starting.add(sid);
    else this.#starting.delete(sid);
    // No trace event will say that the others follow this leader.
    if (reason === "reconfigured") for (const other of this.#leaders.keys()) this.#leaders.set(other, sid);
  }

  #endTerm(leader: number, reason: string): void {
    this.#earlierFollowers = this.#findFollowersOf(leader);
    if (!this.#leadersThatHadQuorum.delete(leader)) return;
    for (const follower of this.#sideOf(leader).filter((sid) => sid !== leader)) {
      // After a handover, the followers move to a successor that the logs may not show.
      if (reason === "reconfigured") this.#leaders.delete(follower);
      else this.#staleFollowers.add(follower);
    }
  }

  #recordLeadersWithQuorum(): void {
    for (const leader of new Set(this.#leaders.values())) {
      if (this.#states.get(leader) === "LEADING" && this.#isQuorum(this.#sideOf(leader)))
        this.#leadersThatHadQuorum.add(leader);
    }
  }

  #sideOf(leader: number): number[] {
    return [...this.#leaders].flatMap(([sid, followedLeader]) => {
      const state = this.#states.get(sid);
      return followedLeader === leader && state !== "LOOKING" && state !== "DOWN" ? [sid] : [];
    });
  }

  #isQuorum(sids: readonly number[]): boolean {
    return isQuorum(supportOf(this.#cluster, sids));
  }
}
