/** Checks the safety properties of elections, which must hold whatever fails. */
import { expect } from "vitest";
import type { QuorumVerifier } from "../../../../src/core/election/quorum.ts";
import type { Cluster } from "../../../../src/core/scenario/model/cluster.ts";
import type {
  DecideEvent,
  PhaseEvent,
  ReceiveEvent,
  TraceEvent,
  Vote,
  VoteEvent,
} from "../../../../src/core/trace/format/events.ts";
import { verifierOf } from "../arbitrary.ts";

/**
 * Checks these properties on the events of a trace:
 *
 * - A leader is a participant whose weight is not 0.
 * - If a quorum of votes elects a leader, the winning vote is at least as high as each supporter's vote for itself in
 *   that election. Servers that have joined the leader since are excepted.
 * - In one electionEpoch, a quorum decides on at most one leader. Individual servers may still decide on another,
 *   because finalizeWait does not guarantee that all votes have arrived.
 * - Only one leader ever establishes an epoch, because currentEpoch survives a crash and any two quorums share a
 *   server. The scenario's initial leader has established its epoch only if the scenario gives that epoch to a quorum.
 *
 * An electionEpoch can occur again. A server's logical clock restarts at 0 when the server restarts, and goes back when
 * it joins an ensemble that was elected in an older election. Its decisions in higher electionEpochs then no longer
 * count, because it can hold those elections again. The last property keeps ZooKeeper safe when this happens.
 */
export class SafetyCheck {
  readonly #cluster: Cluster;
  readonly #verifier: QuorumVerifier;
  /** Each server's most recent vote for itself, by sid. */
  readonly #initial = new Map<number, VoteEvent>();
  /** For each receiver and sender of a notification, a lower bound for the sender's vote for itself. */
  readonly #ownVotes = new Map<string, Vote>();
  /** The servers that decided on each leader, by electionEpoch and then by leader. */
  readonly #deciders = new Map<number, Map<number, Set<number>>>();
  readonly #epochs = new Map<number, number>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#verifier = verifierOf(cluster.servers);
  }

  add(event: TraceEvent): void {
    if (event.type === "vote" && event.by === "initial") this.#initial.set(event.sid, event);
    if (event.type === "receive") this.#hear(event);
    if (event.type === "decide") this.#decide(event);
    if (event.type === "state") this.#goBack(event.sid, event.to === "DOWN" ? 0 : event.electionEpoch);
    if (event.type === "phase" && event.phase !== "discovery" && !this.#onlyDescribed(event)) {
      const { epoch = Number.NaN, leader } = event.detail;
      expect({ epoch, leader }).toEqual({ epoch, leader: this.#epochs.get(epoch) ?? leader });
      this.#epochs.set(epoch, leader);
    }
  }

  #hear({ sid, from, state, electionEpoch }: ReceiveEvent): void {
    // Record the sender's latest vote for itself, which changes only when it starts a new election. Skip a notification
    // that was still in transit from one of the sender's older elections.
    const own = this.#initial.get(from);
    if (state === "LOOKING" && own && own.electionEpoch <= electionEpoch)
      this.#ownVotes.set(`${sid}<${from}`, own.vote);
    // A sender that has already decided may have joined its leader without voting, so its own vote does not matter.
    if (state !== "LOOKING") this.#ownVotes.delete(`${sid}<${from}`);
  }

  #decide(event: DecideEvent): void {
    const { sid, leader, electionEpoch, via, vote } = event;
    const server = this.#cluster.servers.find((other) => other.sid === leader);
    expect({ role: server?.role, weightless: server?.weight === 0 }).toEqual({
      role: "participant",
      weightless: false,
    });
    if (this.#verifier.indexOf(sid) === undefined) return;
    if (via === "quorum") {
      for (const supporter of event.supporters) {
        const own = this.#ownVotes.get(`${sid}<${supporter}`);
        expect({ supporter, own, beaten: !own || atLeast(vote, own) }).toEqual({ supporter, own, beaten: true });
      }
    }
    const byLeader = this.#deciders.get(electionEpoch) ?? new Map<number, Set<number>>();
    this.#deciders.set(electionEpoch, byLeader);
    byLeader.set(leader, (byLeader.get(leader) ?? new Set()).add(sid));
    const elected = [...byLeader].filter(([, sids]) => this.#verifier.containsQuorum(sids));
    expect(elected.length, `leaders of electionEpoch ${electionEpoch}`).toBeLessThanOrEqual(1);
  }

  /**
   * Whether the epoch is that of the scenario's initial leader, and the servers that have this epoch are not a quorum.
   */
  #onlyDescribed({ detail: { epoch, leader } }: PhaseEvent): boolean {
    const { leader: first, servers } = this.#cluster;
    const inIt = servers.filter((server) => server.epoch === epoch).map(({ sid }) => sid);
    return leader === first && inIt.includes(leader) && !this.#verifier.containsQuorum(inIt);
  }

  #goBack(sid: number, clock: number): void {
    for (const [electionEpoch, byLeader] of this.#deciders) {
      if (electionEpoch > clock) for (const sids of byLeader.values()) sids.delete(sid);
    }
  }
}

function atLeast(vote: Vote, own: Vote): boolean {
  if (vote.peerEpoch !== own.peerEpoch) return vote.peerEpoch > own.peerEpoch;
  if (vote.zxid !== own.zxid) return vote.zxid > own.zxid;
  return (vote.leader ?? -1) >= (own.leader ?? -1);
}
