import { sortUnique } from "../../../../core/lists.ts";
import type { Entry, LoggedVote, LogRecord } from "../../../logs/records.ts";
import type { Evidence } from "../../model/finding.ts";
import { countOccurrence, msOf, type Occurrence } from "../../model/occurrence.ts";
import type { RolePeriod } from "./periods.ts";

/** A leader logs two lines when it steps down. */
const sameEventMs = 1000;
/** A slow follower is blamed for a lost quorum if it was dropped less than this before. */
const slowFollowerWindowMs = 30_000;

/** Limits the memory used for a damaged log. */
const maxFollowers = 1000;

/** Elections that a server won without then getting a quorum. The fields describe the last attempt. */
interface FailedAttempts extends Occurrence {
  readonly reason: string;
  readonly connectedFollowers: readonly number[];
  /** The new candidate of each peer that helped to elect this server and then voted for another. */
  readonly switchedVotes: ReadonlyMap<number, number>;
}

/** Why a server stopped leading: it never got a quorum, or lost it. */
export class StepDowns {
  neverSynchronised: FailedAttempts | undefined;
  /** `late` is true if a loss came right after the leader dropped a slow follower. */
  quorumLost: (Occurrence & { reason: string; late: boolean }) | undefined;
  readonly #connectedSinceElection = new Set<number>();
  #slowFollowerDroppedMs = Number.NEGATIVE_INFINITY;
  /** The last vote of each LOOKING peer. */
  readonly #votes = new Map<number, LoggedVote>();
  #switchedVotes = new Map<number, number>();
  readonly #sid: number;

  constructor(sid: number) {
    this.#sid = sid;
  }

  /** @param period undefined if the log does not show when the role began */
  add({ entry, cause = "", ms }: LogRecord, evidence: Evidence, period: RolePeriod | undefined): void {
    switch (entry.kind) {
      case "notification":
        if (entry.state === "LOOKING") this.#recordVote(entry, period);
        break;
      case "state":
        if (entry.state !== "LEADING") break;
        this.#connectedSinceElection.clear();
        this.#switchedVotes = new Map();
        break;
      case "learner":
        if (this.#connectedSinceElection.size < maxFollowers) this.#connectedSinceElection.add(entry.sid);
        break;
      case "left":
        if (entry.role === "LEADING") this.#recordStepDown(entry.reason || cause, evidence, period);
        break;
      case "failure":
        if (entry.signature === "transaction-timeout") this.#slowFollowerDroppedMs = ms;
        else if (entry.signature === "peer-exception" || entry.signature === "epoch-timeout")
          this.#recordStepDown(`${entry.args["text"]} ${cause}`, evidence, period);
        break;
    }
  }

  /** When servers start one by one, it is normal for a new leader to get too few followers once. */
  markSynchronised(): void {
    if (this.neverSynchronised?.count === 1) this.neverSynchronised = undefined;
  }

  #recordVote({ from, vote, myState }: Extract<Entry, { kind: "notification" }>, period: RolePeriod | undefined): void {
    const before = this.#votes.get(from);
    const awaitsQuorum = myState === "LEADING" && !period?.isSynchronised;
    const wasSupporter = before?.electionEpoch === vote.electionEpoch && before.leader === this.#sid;
    if (awaitsQuorum && wasSupporter && vote.leader !== null && vote.leader !== this.#sid)
      this.#switchedVotes.set(from, vote.leader);
    if (this.#votes.size < maxFollowers || before) this.#votes.set(from, vote);
  }

  #recordStepDown(reason: string, evidence: Evidence, period: RolePeriod | undefined): void {
    const ms = msOf(evidence);
    const isSame = (one: Occurrence | undefined) => one && Math.abs(ms - msOf(one.last)) < sameEventMs;
    const isRecorded = period ? period.isFailureRecorded : isSame(this.neverSynchronised) || isSame(this.quorumLost);
    if (isRecorded) return;
    if (/Waiting for a quorum of followers|Timeout while waiting for epoch/.test(reason)) {
      this.neverSynchronised = {
        ...countOccurrence(this.neverSynchronised, evidence),
        reason,
        connectedFollowers: sortUnique(this.#connectedSinceElection),
        switchedVotes: this.#switchedVotes,
      };
    } else if (/Not sufficient followers|Only \d+ followers/.test(reason)) {
      const late = this.quorumLost?.late === true || ms - this.#slowFollowerDroppedMs < slowFollowerWindowMs;
      this.quorumLost = { ...countOccurrence(this.quorumLost, evidence), reason, late };
    } else return;
    if (period) period.isFailureRecorded = true;
  }
}
