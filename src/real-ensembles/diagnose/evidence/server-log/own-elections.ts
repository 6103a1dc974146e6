import type { Entry } from "../../../logs/records.ts";
import type { Evidence } from "../../model/finding.ts";
import { addLatest, maxServers } from "./bounded-lists.ts";

export interface LoggedZxid {
  readonly zxid: bigint;
  readonly evidence: Evidence;
}

/** A server was elected, and got a quorum. */
export interface WonElection {
  /** The leader's last zxid when it was elected. */
  readonly zxid: bigint;
  /** The epoch that the leader began. */
  readonly epoch: number;
  readonly voters: readonly number[];
  /** The lines that show a voter without any data, as far as the leader's own log has them. */
  readonly emptyVoters: ReadonlyMap<number, Evidence>;
  /** When the leader began to look for votes. */
  readonly beganMs: number;
  /** When it got its quorum. */
  readonly ms: number;
  readonly evidence: Evidence;
}

/** An election that the server began without any data. It lasts until the next one. */
export interface EmptyElection {
  readonly evidence: Evidence;
  untilMs: number;
  /** The zxid that the server then got from its leader. */
  takenZxid?: bigint;
}

/** The elections that one server won, and those that it began without data. They show whether an empty server chose a leader. */
export class OwnElections {
  readonly won: WonElection[] = [];
  readonly withoutData: EmptyElection[] = [];
  /** The servers that have proposed themselves without any data in the latest election. */
  readonly emptyVoters = new Map<number, Evidence>();
  /** The servers that have voted for this one in the latest election. */
  #voters = new Set<number>();
  #isBeforeFirstElection = false;

  startProcess(): void {
    this.#isBeforeFirstElection = true;
    this.emptyVoters.clear();
  }

  begin(own: LoggedZxid, ms: number): void {
    if (this.#voters.size > 0) this.#voters = new Set();
    // A server that starts can receive votes before it logs "New election".
    if (!this.#isBeforeFirstElection && this.emptyVoters.size > 0) this.emptyVoters.clear();
    this.#isBeforeFirstElection = false;
    const previous = this.withoutData.at(-1);
    if (previous) previous.untilMs = Math.min(previous.untilMs, ms);
    if (own.zxid === 0n) addLatest(this.withoutData, { evidence: own.evidence, untilMs: Number.POSITIVE_INFINITY });
  }

  hear({ from, vote, state }: Extract<Entry, { kind: "notification" }>, sid: number, evidence: Evidence): void {
    if (state !== "LOOKING" || this.#voters.size + this.emptyVoters.size >= maxServers) return;
    if (vote.leader === sid) this.#voters.add(from);
    else if (vote.leader === from && vote.zxid === 0n) this.emptyVoters.set(from, evidence);
  }

  /** The server synchronizes with a leader. `takenZxid` is null if the line has none. */
  takeData(takenZxid: bigint | null): void {
    const election = this.withoutData.at(-1);
    if (takenZxid !== null && election?.untilMs === Number.POSITIVE_INFINITY) election.takenZxid ??= takenZxid;
  }

  /** `own` is the zxid with which the server began the election. */
  win(own: LoggedZxid, synchronized: readonly number[], epoch: number, ms: number, evidence: Evidence): void {
    addLatest(this.won, {
      zxid: own.zxid,
      epoch,
      voters: [...new Set([...this.#voters, ...synchronized])],
      emptyVoters: new Map(this.emptyVoters),
      beganMs: own.evidence.ms ?? ms,
      ms,
      evidence,
    });
  }
}
