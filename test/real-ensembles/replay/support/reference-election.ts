/** A reference model of lookForLeader for one server, written only from FastLeaderElection.java. */
import type { TraceCluster, Vote } from "../../../../src/core/trace/format/events.ts";
import { compareReceivedVote, isQuorum, participants, sameVote } from "../../../core/explain/checker/quorums.ts";

export interface ReceivedNotification {
  readonly from: number;
  readonly state: string;
  readonly electionEpoch: number;
  readonly vote: Vote;
}

/** The effect of a notification, with the same fields as a receive event in a trace. */
export interface Verdict {
  readonly outcome: string;
  readonly by: string;
  readonly rule?: string;
}

export class Election {
  readonly #cluster: TraceCluster;
  readonly #sid: number;
  readonly #initial: Vote;
  clock: number;
  held: Vote;
  /** FastLeaderElection's recvset. `#reports` is its outofelection. */
  readonly #counted = new Map<number, ReceivedNotification>();
  readonly #reports = new Map<number, ReceivedNotification>();
  finalizing = false;
  /** True once the server has found an established leader. Its remaining queue is then discarded (leaveInstance). */
  #joined = false;

  constructor(cluster: TraceCluster, sid: number, clock: number, initial: Vote) {
    this.#cluster = cluster;
    this.#sid = sid;
    this.#initial = initial;
    this.held = initial;
    this.clock = clock;
  }

  hear(heard: ReceivedNotification): Verdict {
    if (this.#joined) return { outcome: "ignored", by: "decided" };
    const { from, vote, state } = heard;
    const voters = participants(this.#cluster).map(({ sid }) => sid);
    if (!voters.includes(from) || !voters.includes(vote.leader ?? -1)) return { outcome: "ignored", by: "member" };
    const { wins, by } = compareReceivedVote(this.#cluster, vote, this.held);
    if (this.finalizing && !wins) {
      const older = state === "LOOKING" && heard.electionEpoch < this.clock;
      return older ? { outcome: "replied", by: "electionEpoch" } : { outcome: "kept", by };
    }
    this.finalizing = false;
    const verdict = state === "LOOKING" ? this.#proposal(heard) : this.#report(heard);
    this.#joined = verdict.outcome === "joined";
    return verdict;
  }

  #proposal(heard: ReceivedNotification): Verdict {
    const { electionEpoch, vote, from } = heard;
    if (electionEpoch < this.clock) return { outcome: "replied", by: "electionEpoch" };
    const newer = electionEpoch > this.clock;
    const { wins, by } = compareReceivedVote(this.#cluster, vote, newer ? this.#initial : this.held);
    if (newer) {
      this.clock = electionEpoch;
      this.#counted.clear();
      this.held = this.#initial;
    }
    if (wins) this.held = vote;
    this.#counted.set(from, heard);
    this.finalizing = isQuorum(this.#cluster, this.supporters);
    const outcome = wins ? "adopted" : "kept";
    return newer ? { outcome, by: "electionEpoch", rule: by } : { outcome, by };
  }

  #report(heard: ReceivedNotification): Verdict {
    const { electionEpoch, vote, from } = heard;
    if (electionEpoch === this.clock) {
      this.#counted.set(from, heard);
      // Vote.equals: votes in recvset have no version, so for a server that has decided, only the leader's id is
      // compared.
      const agree = [...this.#counted.values()].filter((other) =>
        other.state === "LOOKING"
          ? other.electionEpoch === electionEpoch && sameVote(other.vote, vote)
          : other.vote.leader === vote.leader,
      );
      if (this.#established(agree, this.#counted, heard)) return { outcome: "joined", by: "established" };
    }
    this.#reports.set(from, heard);
    const agree = [...this.#reports.values()].filter(
      (other) => other.vote.leader === vote.leader && other.vote.peerEpoch === vote.peerEpoch,
    );
    if (this.#established(agree, this.#reports, heard)) return { outcome: "joined", by: "established" };
    const quorum = isQuorum(
      this.#cluster,
      agree.map((other) => other.from),
    );
    return { outcome: "kept", by: quorum ? "leader" : "quorum" };
  }

  /** Returns true if a quorum agrees on the leader, and that server itself reports LEADING (checkLeader). */
  #established(
    agree: readonly ReceivedNotification[],
    among: ReadonlyMap<number, ReceivedNotification>,
    { vote, electionEpoch }: ReceivedNotification,
  ): boolean {
    const sids = agree.map(({ from }) => from);
    if (!isQuorum(this.#cluster, sids)) return false;
    if (vote.leader === this.#sid) return electionEpoch === this.clock;
    return among.get(vote.leader ?? -1)?.state === "LEADING";
  }

  /** The sids of the servers whose latest vote equals this server's, in ascending order. */
  get supporters(): number[] {
    return [...this.#counted.values()]
      .filter((other) => other.electionEpoch === this.clock && sameVote(other.vote, this.held))
      .map(({ from }) => from)
      .sort((a, b) => a - b);
  }

  get hasQuorum(): boolean {
    return isQuorum(this.#cluster, this.supporters);
  }
}
