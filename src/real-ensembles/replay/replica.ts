import type { ElectionState } from "../../core/election/election-state.ts";
import { stepElection } from "../../core/election/fast-leader-election.ts";
import { maskSecrets } from "../../core/text/mask-secrets.ts";
import type { PeerState, PhaseEvent, StateReason } from "../../core/trace/format/events.ts";
import { epochOf } from "../../core/zxid.ts";
import { type LogRecord, observerZxid } from "../logs/records.ts";
import type { TimedRecord } from "../logs/server-states/timed-record.ts";
import type { Ballot } from "./cast-votes.ts";
import type { ReplayContext } from "./context.ts";
import { ElectionReplay } from "./election-replay.ts";
import { findLeaveReason } from "./leave-reason.ts";
import { LoggedRelease } from "./logged-release.ts";
import type { LoggedNotification } from "./logged-votes.ts";
import { ballotOf, type Lookahead } from "./lookahead.ts";
import { ReceiveQueue } from "./receive-queue.ts";
import { PhaseReporter, ServerReporter } from "./reporters.ts";

/**
 * Follows one server through its log: its starts, roles, Zab phases and stops, each of which becomes a trace event.
 * The votes of an election go through `ReceiveQueue` to `ElectionReplay`.
 */
export class Replica {
  readonly sid: number;
  /** The server's final vote in its last election, with the peerEpoch that it had then. */
  decided: Ballot | null = null;
  currentEpoch: number | undefined;
  /** The server's last logged zxid at the start of its latest election. */
  zxid: bigint | undefined;
  readonly #context: ReplayContext;
  readonly #reporter: ServerReporter;
  readonly #election: ElectionReplay;
  readonly #queue: ReceiveQueue;
  readonly #phases: PhaseReporter;
  readonly #release = new LoggedRelease();
  /** The reason for the next election, if the server has just stopped leading or following. */
  #leaveReason: { readonly reason: StateReason; readonly detail?: string } | null = null;
  /** True if the log has only state changes, so the server's votes are unknown. */
  #hasOnlyStates = false;
  /** True once the leader has synchronized this server. Needed only for releases that do not log Zab phases. */
  #isSynchronized = false;

  /** `silent` is true if another process already uses this sid. The trace then shows only the received votes. */
  constructor(sid: number, context: ReplayContext, silent: boolean) {
    this.sid = sid;
    this.#context = context;
    this.#reporter = new ServerReporter(sid, context, silent);
    this.#election = new ElectionReplay(sid, context, this.#reporter);
    this.#queue = new ReceiveQueue(this.#election, context, this.#reporter);
    this.#phases = new PhaseReporter(sid, (event) => this.#reporter.event(event));
  }

  handle(timed: TimedRecord, ahead: Lookahead): void {
    const { record, ms } = timed;
    this.#reporter.currentRecord = record;
    const { entry } = record;
    switch (entry.kind) {
      case "start":
        this.#start(ms);
        break;
      case "look":
        this.#startElection(entry.zxid, ms, ahead);
        break;
      case "notification":
        this.#handleNotification(timed, entry, ahead);
        break;
      case "timeout":
        // Only FastLeaderElection.lookForLeader logs this line.
        if (!this.#election.electionState) this.#adoptState(ms, "LOOKING");
        this.#election.timeOut(entry.next, timed);
        break;
      case "reconfigured":
        this.#election.noteReconfiguration();
        break;
      case "state":
        this.#handleLoggedState(entry.state, ms);
        break;
      case "phase":
        this.#release.logsPhases = true;
        this.#handleLoggedState(entry.state, ms);
        if (entry.phase) this.#enterPhase(entry.phase, entry.mode, ms);
        break;
      case "sync":
        this.#phases.sync(entry.zxid);
        if (this.#release.lacksPhaseLines) this.#synchronize(entry.mode, ms);
        break;
      case "loaded":
        this.#phases.loaded(entry.zxid);
        break;
      case "quorum":
        this.#context.established.set(this.sid, epochOf(entry.zxid));
        if (this.#release.lacksPhaseLines) this.#enterPhase("broadcast", null, ms);
        break;
      case "left":
        // Several lines may report this. Keep the first that gives a reason.
        if (!this.#leaveReason || (this.#leaveReason.reason === "left" && !this.#leaveReason.detail)) {
          const { cause = "" } = record;
          this.#leaveReason = {
            reason: findLeaveReason(entry, cause, this.#phases.isServing),
            detail: maskSecrets(cause || entry.reason),
          };
        }
        break;
      case "exit":
        this.markDown(ms, record, "exited");
        break;
      case "sending":
        this.#reporter.sending(entry, ms);
        break;
    }
    if (this.#election.isLooking && !this.#hasOnlyStates) this.#reporter.tally(ms, this.#election);
  }

  get electionState(): ElectionState | null {
    return this.#election.electionState;
  }

  /** A LOOKING server keeps the old membership until its next election. */
  applyMembership(): void {
    if (!this.#election.isLooking) this.#election.configure(this.#context.lists.electorateOf(this.sid));
  }

  markDown(ms: number, record: LogRecord, reason: StateReason): void {
    this.#queue.ignoreQueued();
    this.#reporter.currentRecord = record;
    const from = this.#reporter.state;
    const electionEpoch = this.#election.electionState?.logicalClock ?? 0;
    this.#election.stopProcess();
    this.#leaveReason = null;
    if (from !== "DOWN") this.#reporter.stop(ms, electionEpoch, reason);
  }

  #start(ms: number): void {
    const { currentRecord } = this.#reporter;
    if (currentRecord) this.markDown(ms, currentRecord, "crash");
    this.#election.startProcess();
  }

  #startElection(logged: bigint | null, ms: number, ahead: Lookahead): void {
    const election = this.#election;
    const hearsay = this.#context.heardMs.has(this.sid) ? this.#reporter.state : undefined;
    // Only a server that has just chosen its leader connects to it, so the log has missed an election.
    if (hearsay === "FOLLOWING" && this.#leaveReason?.reason === "leader-unreachable")
      this.#adoptState(ms, "FOLLOWING");
    this.#context.heardMs.delete(this.sid);
    const isObserver = logged === observerZxid;
    const zxid = (isObserver ? null : logged) ?? this.zxid ?? 0n;
    const initial = ahead.initialVote(this.sid);
    const from = this.#reporter.state;
    const isStart =
      from === "DOWN" && (election.electionState !== null || this.decided !== null || initial?.electionEpoch === 1);
    const { verifier, canVote } = this.#context.lists.electorateOf(this.sid);
    election.configure({ verifier, canVote: canVote && !isObserver });
    this.#release.beginElection();
    this.#hasOnlyStates = logged === null;
    this.zxid = election.self.canVote && !this.#hasOnlyStates ? zxid : undefined;
    this.currentEpoch = initial?.vote.peerEpoch ?? this.currentEpoch ?? epochOf(zxid);
    const { before, state, effects } = election.begin(ms, zxid, this.currentEpoch, initial);
    // A leader that only other logs have shown may have crashed long before its own log begins.
    const unexplained = hearsay === "LEADING" ? "heard" : "left";
    const { reason, detail } = this.#leaveReason ?? { reason: isStart ? this.#startReason() : unexplained };
    this.#leaveReason = null;
    if (from !== "LOOKING") this.#reporter.changeState(ms, state.logicalClock, from, "LOOKING", reason, detail);
    if (!this.#hasOnlyStates) election.perform(ms, before, effects);
    this.#queue.beginElection(ms, ahead);
  }

  #startReason(): StateReason {
    return this.decided ? "restart" : "start";
  }

  #handleNotification(timed: TimedRecord, entry: LoggedNotification, ahead: Lookahead): void {
    const election = this.#election;
    const reports = this.#release.findNewRules(entry);
    if (reports) election.configure({ reports });
    election.hasVotes = true;
    const isOwnVote = entry.from === this.sid && entry.state === "LOOKING";
    if (isOwnVote && election.electionState && election.electionState.round > 0)
      election.checkVote(timed, ballotOf(entry));
    if (entry.myState !== "LOOKING") this.#handleWhileDecided(timed, entry, ahead);
    else if (election.isLooking) this.#queue.handleInElection(timed, entry, ahead);
    else this.#handleBetweenElections(timed, entry, ahead);
  }

  /** The notification's line says that the server has a leader. */
  #handleWhileDecided(timed: TimedRecord, entry: LoggedNotification, ahead: Lookahead): void {
    const election = this.#election;
    this.#queue.keepLateVote(timed, entry);
    if (election.isLooking && ahead.isStillLooking()) {
      // This vote arrived just before the election began, but was logged afterwards.
      election.answer(timed.ms, entry);
      this.#queue.countLateVote(timed.ms, ahead);
      return;
    }
    if (election.isLooking) this.#decide(timed.ms, entry.myState);
    election.feed(timed, entry);
  }

  /** The line says LOOKING, but the server's election has not begun, or has just ended. */
  #handleBetweenElections(timed: TimedRecord, entry: LoggedNotification, ahead: Lookahead): void {
    const { electionState } = this.#election;
    if (!electionState && !ahead.startsElectionNext()) this.#adoptState(timed.ms, "LOOKING");
    const isBeforeElection =
      this.#leaveReason || !electionState || electionState.round === 0 || ahead.startsElectionNext();
    if (isBeforeElection) this.#queue.queueForNextElection(timed);
    else this.#election.ignore(timed, entry);
  }

  #handleLoggedState(state: PeerState, ms: number): void {
    if (state === "LOOKING") {
      this.#leaveReason ??=
        this.#election.isLooking || !this.#election.electionState || this.#election.electionState.round === 0
          ? null
          : { reason: "left" };
    } else if (this.#election.isLooking) this.#decide(ms, state);
    else {
      this.#queue.ignoreQueued();
      if (!this.#election.electionState) this.#adoptState(ms, state);
      else if (this.decided && (state !== this.#reporter.state || this.#leaveReason)) this.#handOver(ms, state);
    }
  }

  /**
   * Handles a server that becomes LEADING or FOLLOWING without an election. This happens when a reconfiguration removes
   * the leader, which then names its successor (QuorumPeer.updateServerState).
   */
  #handOver(ms: number, state: PeerState): void {
    const before = this.#election.electionState;
    if (!before || !this.decided) return;
    const leader =
      state === "LEADING" ? this.sid : (this.#context.leaderBesides(this.sid, ms) ?? this.decided.vote.leader);
    const vote = { ...this.decided.vote, leader };
    this.decided = { ...this.decided, vote };
    this.#election.electionState = { ...before, peerState: state, current: { ...before.current, vote } };
    this.#leaveReason = null;
    this.#phases.begin();
    const from = this.#reporter.state;
    if (from !== state) this.#reporter.changeState(ms, before.logicalClock, from, state, "reconfigured");
    if (state === "LEADING" && this.#reporter.currentRecord)
      this.#context.handedOver(this.sid, ms, this.#reporter.currentRecord);
  }

  /** After a reconfiguration has changed the leader without an election. */
  follow(leader: number): void {
    if (
      !this.decided ||
      this.#election.isLooking ||
      this.#reporter.state === "LEADING" ||
      !this.#election.electionState
    )
      return;
    const vote = { ...this.decided.vote, leader };
    this.decided = { ...this.decided, vote };
    this.#election.electionState = {
      ...this.#election.electionState,
      current: { ...this.#election.electionState.current, vote },
    };
  }

  finish(): void {
    this.#queue.ignoreQueued();
  }

  /** For a log that begins when the server is already in this state. */
  #adoptState(ms: number, state: PeerState): void {
    const from = this.#reporter.state;
    const { heardMs, timing, states } = this.#context;
    // Since other logs last showed the server, an election may have changed its vote or, if nobody leads, its leader.
    const isOld = ms - (heardMs.get(this.sid) ?? ms) > timing.finalizeWait;
    const mayBeOutdated = isOld && (state === "LOOKING" || ![...states.values()].includes("LEADING"));
    heardMs.delete(this.sid);
    if (from !== state || mayBeOutdated) this.#reporter.changeState(ms, 0, from, state, "heard");
  }

  /** Handles a log line in which the server leaves LOOKING. */
  #decide(ms: number, state: PeerState): void {
    const before = this.#election.electionState;
    if (!before) return;
    const decided = this.#election.decide(ms, before, state);
    this.#leaveReason = null;
    this.#phases.begin();
    this.#isSynchronized = false;
    if (state === "LEADING") this.#context.established.delete(this.sid);
    const { electionState } = this.#election;
    if (!electionState) return;
    const { vote, electionEpoch, round } = electionState.current;
    this.decided = { vote, electionEpoch };
    const { currentRecord, isDuplicateSid } = this.#reporter;
    if (isDuplicateSid) return;
    this.#context.casts.decide(this.sid, this.decided, round, ms);
    if (currentRecord) this.#context.decided(this.decided, ms, currentRecord);
    // An observer that logged no notifications has no known leader, so it gets no `decide` event.
    if (vote.leader !== null) this.#reporter.effects(ms, this.#election, before, [decided]);
    const reason = decided.via === "quorum" ? "elected" : "joined";
    this.#reporter.changeState(ms, electionState.logicalClock, "LOOKING", state, reason);
  }

  /** For releases before 3.6, which do not log the phases. */
  #synchronize(mode: PhaseEvent["detail"]["mode"], ms: number): void {
    this.#isSynchronized = true;
    this.#enterPhase("synchronization", mode ?? null, ms);
    const leader = this.#election.electionState?.current.vote.leader;
    if (leader != null && this.#context.established.has(leader)) this.#enterPhase("broadcast", null, ms);
  }

  /** `leader` has gained a quorum, so its synchronized followers serve clients. Releases before 3.6 do not log this. */
  established(leader: number, ms: number, record: LogRecord): void {
    const follows =
      this.#isSynchronized && !this.#election.isLooking && this.#election.electionState?.current.vote.leader === leader;
    if (!follows || !this.#release.lacksPhaseLines) return;
    this.#reporter.currentRecord = record;
    this.#enterPhase("broadcast", null, ms);
  }

  /** In the broadcast phase, the server also takes on the new leader's epoch. */
  #enterPhase(phase: PhaseEvent["phase"], mode: PhaseEvent["detail"]["mode"] | null, ms: number): void {
    const leader = this.#election.electionState?.current.vote.leader;
    if (!this.#election.electionState || leader == null || this.#election.isLooking) return;
    const epoch = this.#context.established.get(leader);
    if (!this.#reporter.isDuplicateSid) this.#phases.enter(phase, mode ?? undefined, leader, epoch, ms);
    if (phase !== "broadcast" || epoch === undefined) return;
    this.currentEpoch = epoch;
    // Releases before 3.4.6 lack QuorumPeer.updateElectionVote.
    if (this.#release.name !== "3.4.0")
      this.#election.electionState = stepElection(this.#election.electionState, { kind: "established", epoch }).state;
  }
}
