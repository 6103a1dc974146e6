import { epochOf } from "../../../../core/zxid.ts";
import { ChosenLeader } from "../../../logs/chosen-leader.ts";
import { type Entry, epochShownBy, type LogRecord } from "../../../logs/records.ts";
import type { Evidence } from "../../model/finding.ts";
import type { DiskProblem } from "../../model/finding-types/storage.ts";
import { countOccurrence, msOf, type Occurrence } from "../../model/occurrence.ts";
import { classifyDiskError } from "../../parse/java-errors.ts";
import { FollowFailures } from "./follow-failures.ts";
import { FollowerTracker } from "./follower-tracker.ts";
import { newRolePeriod, type RolePeriod } from "./periods.ts";
import { StepDowns } from "./step-downs.ts";

/** A period in which a server led with a quorum. `to` is undefined while it lasts. */
export interface LeaderTerm {
  readonly from: Evidence;
  /** The quorum, if the log lists it. */
  readonly sids: readonly number[];
  readonly epoch: number | undefined;
  to: number | undefined;
}

/** Limits the memory used for a damaged log. */
const maxTerms = 1000;

const endsLeadership: ReadonlySet<string> = new Set(["start", "state", "left", "exit", "look"]);

/** Tracks one server's role after each election: when it began, and whether the server got in sync. */
export class RoleTracker {
  /** In time order. Only the last one can still last. */
  readonly terms: LeaderTerm[] = [];
  readonly asLeader: StepDowns;
  readonly asFollower: FollowFailures;
  readonly followers = new FollowerTracker();
  /** Cleared whenever the server gets in sync. */
  readonly diskErrors = new Map<DiskProblem, Occurrence & { readonly reason: string }>();
  /** The highest epoch in a vote or in a leader's data, and the last line that has it. */
  newestEpoch: { readonly epoch: number; readonly ms: number } | undefined;
  /** Undefined while the server is LOOKING, or if the log does not show when its role began. */
  #period: RolePeriod | undefined;
  readonly #leader: ChosenLeader;
  #hasPhases = false;
  /** A log at level WARN has no lines such as "FOLLOWING". */
  #hasStates = false;

  constructor(sid: number) {
    this.#leader = new ChosenLeader(sid);
    this.asLeader = new StepDowns(sid);
    this.asFollower = new FollowFailures(this.#leader);
  }

  get isSynchronised(): boolean {
    return this.#period?.isSynchronised === true;
  }

  get leader(): number | null {
    return this.#leader.sid;
  }

  add(record: LogRecord, evidence: Evidence): void {
    this.followers.add(record, evidence);
    this.asLeader.add(record, evidence, this.#period);
    // A vote is compared with the leader that was known before it.
    this.asFollower.add(record, evidence);
    this.#leader.add(record.entry);
    this.#trackRole(record, evidence);
    const epoch = epochShownBy(record.entry);
    if (epoch !== undefined && epoch >= (this.newestEpoch?.epoch ?? epoch)) this.newestEpoch = { epoch, ms: record.ms };
  }

  endTerm(ms: number): void {
    const term = this.terms.at(-1);
    if (term) term.to ??= ms;
  }

  #trackRole({ entry, cause = "", ms }: LogRecord, evidence: Evidence): void {
    if (endsLeadership.has(entry.kind) && !(entry.kind === "state" && entry.state === "LEADING")) this.endTerm(ms);
    switch (entry.kind) {
      case "start":
        this.#period = undefined;
        break;
      case "state":
        this.#hasStates ||= !entry.isInferred || entry.state === "LOOKING" || this.#leader.hasVoted;
        this.#period = entry.state === "LOOKING" ? undefined : newRolePeriod(ms);
        break;
      case "phase":
        this.#recordPhase(entry, ms);
        break;
      case "sync":
        this.#recordSync(entry);
        break;
      case "quorum":
        this.#startTerm(entry.sids, evidence, epochOf(entry.zxid));
        break;
      case "left":
        if (entry.role !== "LEADING") this.#recordLeftLeader(cause || entry.reason, evidence, entry.joining === true);
        if (this.#period) this.#period.isSynchronised = false;
        break;
      case "failure":
        this.#recordMessage(entry, cause, evidence);
        break;
    }
  }

  #recordPhase({ state, phase }: Extract<Entry, { kind: "phase" }>, ms: number): void {
    this.#hasPhases = true;
    if (!this.#hasStates) this.#period = state === "LOOKING" ? undefined : (this.#period ?? newRolePeriod(ms));
    if (phase === "broadcast") this.#markSynchronised();
  }

  #recordSync(entry: Extract<Entry, { kind: "sync" }>): void {
    // Since 3.6, "Peer state changed" shows when the follower is in sync.
    if (this.#hasPhases) return;
    if (entry.mode === "SNAP" && this.#period) this.#period.isSynchronised = this.#period.isLoadingSnapshot = true;
    else this.#markSynchronised();
  }

  #recordLeftLeader(reason: string, evidence: Evidence, isJoining: boolean): void {
    const period = this.#period;
    if (!period?.isFailureRecorded) this.#recordDiskError(reason, evidence);
    this.asFollower.recordLeaving({ reason, evidence, isJoining, period, hasStates: this.#hasStates });
  }

  #recordMessage({ signature, args }: Extract<Entry, { kind: "failure" }>, cause: string, evidence: Evidence): void {
    const period = this.#period;
    switch (signature) {
      case "up-to-date":
        this.#finishLoading();
        break;
      case "snapshot":
        // A follower is also in sync once it saves the leader's snapshot.
        if (period?.isLoadingSnapshot) this.#finishLoading();
        break;
      case "half-quorum":
        this.#startTerm((args["sids"] ?? "").split(",").map(Number), evidence);
        break;
      case "in-office":
        // Without state lines, the role starts at "LEADER ELECTION TOOK".
        if (!this.#hasStates) this.#period = newRolePeriod(msOf(evidence));
        break;
      case "handed-over":
        // A reconfiguration chose another leader, so losing the followers is expected and not reported.
        if (period) period.isFailureRecorded = true;
        break;
      case "learner-broken":
      case "peer-exception":
        this.#recordDiskError(cause, evidence);
        break;
    }
  }

  #startTerm(sids: readonly number[], evidence: Evidence, epoch?: number): void {
    if (this.terms.length < maxTerms) this.terms.push({ from: evidence, sids, epoch, to: undefined });
    this.#markSynchronised();
  }

  #finishLoading(): void {
    if (this.#period) this.#period.isLoadingSnapshot = false;
    this.#markSynchronised();
  }

  #markSynchronised(): void {
    if (this.#period) this.#period.isSynchronised = true;
    if (this.diskErrors.size > 0) this.diskErrors.clear();
    this.asLeader.markSynchronised();
    this.asFollower.markSynchronised();
  }

  /** Such as a failure to save the epoch (Leader.getEpochToPropose, Learner.registerWithLeader). */
  #recordDiskError(cause: string, evidence: Evidence): void {
    const disk = classifyDiskError(cause);
    if (disk) this.diskErrors.set(disk, { ...countOccurrence(this.diskErrors.get(disk), evidence), reason: cause });
  }
}
