/**
 * Writes the log of one election as a server's two threads would, in a random order of their turns. It follows
 * FastLeaderElection.java, and shares no code with the replay. All zxids are equal, so the higher sid wins.
 */
import { createSeededRandom } from "../../../../src/core/simulation/seeded-random.ts";

interface Vote {
  readonly from: number;
  readonly leader: number;
  readonly round: number;
}

const sids = [1, 2, 3, 4, 5];
const quorum = 3;

export class ThreadedServer {
  readonly sid: number;
  log = "";
  /** Undefined if the votes give no quorum. */
  leader: number | undefined;
  /** True if a vote that was logged with the state FOLLOWING reached the election. */
  hasLateVote = false;
  readonly #random: () => number;
  /** The votes that each server, this one included, has sent and WorkerReceiver has not yet read. */
  readonly #unread = new Map<number, Vote[]>();
  readonly #recvqueue: Vote[] = [];
  readonly #recvset = new Map<number, number>();
  #proposal: number;
  #round = 1;
  #isFinalizing = false;
  #ms = 0;

  constructor(seed: number) {
    this.#random = createSeededRandom(seed);
    this.sid = this.#pick(sids);
    this.#proposal = this.sid;
    const running = sids.filter((sid) => sid === this.sid || this.#random() < 0.7);
    const round = this.#pick([1, 1, 1, 2]);
    for (const from of running) {
      const adopted = running.filter((leader) => leader > from && this.#random() < 0.7);
      const votes = [from, ...adopted].map((leader) => ({ from, leader, round }));
      this.#unread.set(from, from === this.sid ? [] : votes);
    }
    this.#beginElection();
    this.#runThreads();
  }

  /** WorkerReceiver logs a vote first, and checks the state afterwards. In between, the election may have begun. */
  #beginElection(): void {
    const early = Array.from({ length: this.#pick([0, 1, 2, 3]) }, () => this.#readVote()).filter((vote) => !!vote);
    const last = early.at(-1);
    const isLoggedLate = this.#random() < 0.3;
    for (const vote of isLoggedLate ? early.slice(0, -1) : early) this.#logVote(vote, "FOLLOWING");
    this.#write("LOOKING");
    this.#write(`New election. My id = ${this.sid}, proposed zxid=0x8`);
    this.#broadcast();
    if (!last) return;
    if (isLoggedLate) this.#logVote(last, "FOLLOWING");
    this.hasLateVote = isLoggedLate || this.#random() < 0.5;
    if (this.hasLateVote) this.#recvqueue.push(last);
  }

  #runThreads(): void {
    const receiverShare = this.#pick([0.1, 0.5, 0.9]);
    for (;;) {
      const isReceiversTurn = this.#recvqueue.length === 0 || this.#random() < receiverShare;
      const read = isReceiversTurn ? this.#readVote() : undefined;
      if (read) {
        this.#logVote(read, "LOOKING");
        this.#recvqueue.push(read);
        continue;
      }
      const queued = this.#recvqueue.shift();
      if (!queued) break;
      this.#handle(queued);
    }
    this.#ms += 200;
    if (this.#isFinalizing) {
      this.leader = this.#proposal;
      this.#write(this.leader === this.sid ? "LEADING" : "FOLLOWING");
    } else this.#write("Notification time out: 400 ms");
  }

  #handle(vote: Vote): void {
    if (this.#isFinalizing) {
      this.#isFinalizing = vote.leader <= this.#proposal;
      if (!this.#isFinalizing) this.#recvqueue.push(vote);
      return;
    }
    if (vote.round < this.#round) return;
    if (vote.round > this.#round || vote.leader > this.#proposal) {
      if (vote.round > this.#round) this.#recvset.clear();
      this.#round = vote.round;
      this.#proposal = Math.max(vote.leader, this.sid);
      this.#broadcast();
    }
    this.#recvset.set(vote.from, vote.leader);
    this.#isFinalizing = [...this.#recvset.values()].filter((leader) => leader === this.#proposal).length >= quorum;
  }

  #broadcast(): void {
    this.#unread.get(this.sid)?.push({ from: this.sid, leader: this.#proposal, round: this.#round });
  }

  #readVote(): Vote | undefined {
    const waiting = [...this.#unread.values()].filter((votes) => votes.length > 0);
    return waiting.length > 0 ? this.#pick(waiting).shift() : undefined;
  }

  #logVote({ from, leader, round }: Vote, myState: string): void {
    const vote = `n.leader:${leader}, n.round:0x${round}, n.peerEpoch:0x1, n.zxid:0x8`;
    const versions = "message format version:0x2, n.config version:0x0";
    this.#write(`Notification: my state:${myState}; n.sid:${from}, n.state:LOOKING, ${vote}, ${versions}`);
  }

  #write(message: string): void {
    const at = new Date(++this.#ms).toISOString().slice(11, 23).replace(".", ",");
    this.log += `2026-12-26 ${at} [myid:${this.sid}] - INFO  [main:Peer@1] - ${message}\n`;
  }

  #pick<T>(choices: readonly T[]): T {
    return choices[Math.floor(this.#random() * choices.length)] as T;
  }
}
