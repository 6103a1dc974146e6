/**
 * A line-by-line translation of FastLeaderElection.java into a plain, mutable class, with one method per Java method.
 * It is slow and simple on purpose, and serves as the reference for `stepElection`.
 */

import type { Voter } from "../../../src/core/election/quorum.ts";
import type { Notification, PeerState } from "../../../src/core/election/vote.ts";

export interface JavaVote {
  /** The version of the notification format. It is 0 where Java uses a Vote constructor that takes no version. */
  version: number;
  leader: number | null;
  zxid: bigint;
  electionEpoch: number;
  peerEpoch: number;
  state: PeerState;
}

/** The effects of one input on a server, such as the notifications that it sent. */
export interface InputEffects {
  sent: Notification[];
  answers: { to: number; notification: Notification }[];
  /** The length in ms of the wait for notifications that this input started, or undefined if it started none. */
  poll: number | undefined;
  outcome: string | undefined;
  decided: { via: "quorum" | "joined"; supporters: number[] } | undefined;
}

/**
 * The version of the notification format that current servers send (FastLeaderElection.Notification.CURRENTVERSION).
 */
const currentVersion = 2;

/** Compares two votes as Java's Vote.equals does. */
export function javaEquals(a: JavaVote, b: JavaVote): boolean {
  if (a.state === "LOOKING" || b.state === "LOOKING") {
    return (
      a.leader === b.leader && a.zxid === b.zxid && a.electionEpoch === b.electionEpoch && a.peerEpoch === b.peerEpoch
    );
  }
  if (a.version > 0 !== b.version > 0) return a.leader === b.leader;
  return a.leader === b.leader && a.peerEpoch === b.peerEpoch;
}

/**
 * Whether a set of sids is a quorum, as in QuorumHierarchical.containsQuorum. With a single group and all weights 1,
 * this equals QuorumMaj.containsQuorum.
 */
export function javaContainsQuorum(voters: readonly Voter[], set: ReadonlySet<number>): boolean {
  const sum = (list: readonly Voter[]) => list.reduce((total, { weight }) => total + weight, 0);
  const groups = [...new Set(voters.map(({ group }) => group))].map((group) =>
    voters.filter((voter) => voter.group === group),
  );
  const weighty = groups.filter((group) => sum(group) > 0);
  const majorities = weighty.filter(
    (group) => sum(group.filter(({ sid }) => set.has(sid))) > Math.floor(sum(group) / 2),
  );
  return majorities.length > Math.floor(weighty.length / 2);
}

interface Waits {
  readonly minNotificationInterval: number;
  readonly maxNotificationInterval: number;
  readonly finalizeWait: number;
}

const defaultWaits: Waits = { minNotificationInterval: 200, maxNotificationInterval: 60_000, finalizeWait: 200 };

export class JavaServer {
  peerState: PeerState = "LOOKING";
  clock: number;
  proposal: { leader: number | null; zxid: bigint; peerEpoch: number } = { leader: null, zxid: 0n, peerEpoch: 0 };
  round = 0;
  current: { leader: number | null; zxid: bigint; peerEpoch: number; electionEpoch: number; round: number };
  recvset = new Map<number, JavaVote>();
  finalizing = false;
  #init = this.proposal;
  #outofelection = new Map<number, JavaVote>();
  #notTimeout: number;
  #done: InputEffects = createEmptyEffects();
  #ever = false;
  readonly sid: number;
  readonly #voters: readonly Voter[];
  readonly #waits: Waits;

  constructor(sid: number, voters: readonly Voter[], clock: number, waits: Waits = defaultWaits) {
    this.sid = sid;
    this.#voters = voters;
    this.clock = clock;
    this.#waits = waits;
    this.#notTimeout = waits.minNotificationInterval;
    this.current = { leader: null, zxid: 0n, peerEpoch: 0, electionEpoch: clock, round: 0 };
  }

  /** How many ms the server waits for a notification before it sends its vote again. */
  get notTimeout(): number {
    return this.#notTimeout;
  }

  /** The sids, in ascending order, of the servers whose votes in recvset match this server's proposal. */
  get supporters(): number[] {
    const vote: JavaVote = { ...this.proposal, electionEpoch: this.clock, state: "LOOKING", version: 0 };
    return this.#supporters(this.recvset, vote).sort((a, b) => a - b);
  }

  /** Sets the server up as if it had decided on a leader in an earlier election. */
  install(current: JavaServer["current"]): void {
    this.#ever = true;
    this.#decide("quorum", current, []);
    this.#done = createEmptyEffects();
  }

  look(zxid: bigint, peerEpoch: number): InputEffects {
    this.peerState = "LOOKING";
    this.recvset.clear();
    this.#outofelection.clear();
    this.finalizing = false;
    this.#notTimeout = this.#waits.minNotificationInterval;
    this.clock++;
    this.#init = this.#validVoter(this.sid) ? { leader: this.sid, zxid, peerEpoch } : { ...emptyVote };
    this.proposal = this.#init;
    this.round = 1;
    if (!this.#ever) this.current = { ...this.#init, electionEpoch: this.clock, round: 1 };
    this.#ever = true;
    this.#sendNotifications();
    return this.#finish(this.#notTimeout);
  }

  timeout(delivered: boolean): InputEffects {
    if (this.finalizing) {
      this.finalizing = false;
      const { proposal, clock, round } = this;
      this.#decide("quorum", { ...proposal, electionEpoch: clock, round }, this.supporters);
      return this.#finish(undefined);
    }
    if (delivered) this.#sendNotifications();
    this.#notTimeout = Math.min(this.#notTimeout * 2, this.#waits.maxNotificationInterval);
    return this.#finish(this.#notTimeout);
  }

  /** Records the newly established epoch in the server's vote (QuorumPeer.updateElectionVote). */
  established(epoch: number): void {
    this.current = { ...this.current, peerEpoch: epoch };
  }

  /**
   * Handles a notification as WorkerReceiver.run does, except that an observer never answers a voter. In Java, the
   * voter would answer back, endlessly.
   */
  receive(n: Notification): InputEffects {
    const { leader, zxid, peerEpoch, electionEpoch, round } = this.current;
    const current = { from: this.sid, vote: { leader, zxid, peerEpoch }, state: this.peerState, round };
    if (!this.#validVoter(n.from)) {
      this.#answer(n.from, { ...current, electionEpoch: this.clock });
      return this.#finish(undefined, "replied");
    }
    if (this.peerState !== "LOOKING") {
      const answers = n.state === "LOOKING" && this.#validVoter(this.sid);
      if (answers) this.#answer(n.from, { ...current, electionEpoch });
      return this.#finish(undefined, answers ? "replied" : "ignored");
    }
    const older = n.state === "LOOKING" && n.electionEpoch < this.clock;
    if (older && this.#validVoter(this.sid)) this.#answer(n.from, this.#notification());
    const outcome = this.finalizing ? this.#whileFinalizing(n) : this.#lookForLeader(n);
    if (this.peerState !== "LOOKING") return this.#finish(undefined, outcome);
    return this.#finish(this.finalizing ? this.#waits.finalizeWait : this.#notTimeout, outcome);
  }

  #whileFinalizing(n: Notification): string {
    if (!this.#totalOrderPredicate(n.vote, this.proposal)) return "kept";
    this.finalizing = false;
    return this.#lookForLeader(n);
  }

  #lookForLeader(n: Notification): string {
    if (!this.#validVoter(n.vote.leader)) return "ignored";
    switch (n.state) {
      case "LOOKING":
        return this.#looking(n);
      case "OBSERVING":
        return "ignored";
      default:
        return this.#followingOrLeading(n);
    }
  }

  #looking(n: Notification): string {
    const unknown = 2n ** 64n - 1n;
    if (this.#init.zxid === unknown || n.vote.zxid === unknown) return "ignored";
    let outcome = "kept";
    if (n.electionEpoch > this.clock) {
      this.clock = n.electionEpoch;
      this.recvset.clear();
      const better = this.#totalOrderPredicate(n.vote, this.#init);
      this.#updateProposal(better ? n.vote : this.#init, n.round + 1);
      outcome = better ? "adopted" : "kept";
    } else if (n.electionEpoch < this.clock) {
      return this.#validVoter(this.sid) ? "replied" : "ignored";
    } else if (this.#totalOrderPredicate(n.vote, this.proposal)) {
      this.#updateProposal(n.vote, n.round + 1);
      outcome = "adopted";
    }
    this.recvset.set(n.from, { ...n.vote, electionEpoch: n.electionEpoch, state: "LOOKING", version: 0 });
    this.finalizing = this.#hasQuorum(this.supporters);
    return outcome;
  }

  /** Handles a notification from a server that is FOLLOWING or LEADING (receivedFollowingNotification). */
  #followingOrLeading(n: Notification): string {
    const vote: JavaVote = { ...n.vote, electionEpoch: n.electionEpoch, state: n.state, version: currentVersion };
    if (n.electionEpoch === this.clock) {
      this.recvset.set(n.from, { ...vote, version: 0 });
      if (this.#joins(this.recvset, vote, n)) return "joined";
    }
    this.#outofelection.set(n.from, vote);
    return this.#joins(this.#outofelection, vote, n) ? "joined" : "kept";
  }

  #joins(votes: ReadonlyMap<number, JavaVote>, vote: JavaVote, n: Notification): boolean {
    const supporters = this.#supporters(votes, vote);
    if (!this.#hasQuorum(supporters) || !this.#checkLeader(votes, vote)) return false;
    this.clock = n.electionEpoch;
    this.#decide("joined", { ...n.vote, electionEpoch: n.electionEpoch, round: n.round }, supporters);
    return true;
  }

  #checkLeader(votes: ReadonlyMap<number, JavaVote>, { leader, electionEpoch }: JavaVote): boolean {
    if (leader === this.sid) return this.clock === electionEpoch;
    return votes.get(leader ?? -1)?.state === "LEADING";
  }

  #totalOrderPredicate(candidate: Notification["vote"], held: Notification["vote"]): boolean {
    const weight = this.#voters.find(({ sid }) => sid === candidate.leader)?.weight ?? 0;
    if (weight === 0 || candidate.leader === null) return false;
    if (held.leader === null) return true;
    return (
      candidate.peerEpoch > held.peerEpoch ||
      (candidate.peerEpoch === held.peerEpoch &&
        (candidate.zxid > held.zxid || (candidate.zxid === held.zxid && candidate.leader > held.leader)))
    );
  }

  #decide(via: "quorum" | "joined", current: JavaServer["current"], supporters: number[]): void {
    this.current = current;
    this.finalizing = false;
    if (current.leader === this.sid) this.peerState = "LEADING";
    else this.peerState = this.#validVoter(this.sid) ? "FOLLOWING" : "OBSERVING";
    this.#done.decided = { via, supporters };
  }

  #supporters(votes: ReadonlyMap<number, JavaVote>, vote: JavaVote): number[] {
    return [...votes].filter(([, other]) => javaEquals(vote, other)).map(([sid]) => sid);
  }

  #hasQuorum(sids: readonly number[]): boolean {
    return javaContainsQuorum(this.#voters, new Set(sids));
  }

  #validVoter(sid: number | null): boolean {
    return this.#voters.some((voter) => voter.sid === sid);
  }

  #updateProposal(vote: Notification["vote"], round: number): void {
    this.proposal = vote;
    this.round = round;
    this.#sendNotifications();
  }

  #notification(): Notification {
    return { from: this.sid, vote: this.proposal, electionEpoch: this.clock, state: "LOOKING", round: this.round };
  }

  #sendNotifications(): void {
    this.#done.sent.push(this.#notification());
  }

  #answer(to: number, notification: Notification): void {
    this.#done.answers.push({ to, notification });
  }

  #finish(poll: number | undefined, outcome?: string): InputEffects {
    const done = { ...this.#done, poll, outcome };
    this.#done = createEmptyEffects();
    return done;
  }
}

const emptyVote = { leader: null, zxid: 0n, peerEpoch: 0 };

function createEmptyEffects(): InputEffects {
  return { sent: [], answers: [], poll: undefined, outcome: undefined, decided: undefined };
}
