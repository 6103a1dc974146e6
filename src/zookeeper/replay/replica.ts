import type { Entry, LogRecord } from "../../logs/records.ts";
import { minElapsedMs, type TimedRecord } from "../../logs/timeline/timed-record.ts";
import { maskSecrets } from "../../text/mask-secrets.ts";
import type { PeerState, PhaseEvent, StateReason } from "../../trace/format/events.ts";
import { epochOf } from "../../zxid.ts";
import type { ElectionEffect } from "../election/effects.ts";
import { stepElection } from "../election/fast-leader-election.ts";
import { newServer, proposalNotification, type ServerConfig, type ServerState } from "../election/server-state.ts";
import { reportRules } from "../election/version-differences.ts";
import { compareVotes, type Notification, sameVote, type Vote } from "../election/vote.ts";
import type { Ballot } from "./cast-votes.ts";
import type { Act, ReplayContext } from "./context.ts";
import {
  countNotificationsAhead,
  type DecidedEffect,
  ExpectedVotes,
  endsFinalizeWait,
  inferLoggedDecision,
  interruptsFinalizeWait,
  sameBallot,
  VotesBeforeElection,
  wasHandledFirst,
} from "./logged-votes.ts";
import { ballotOf, type Lookahead } from "./lookahead.ts";
import { PhaseReporter, ServerReporter } from "./reporters.ts";

type LoggedNotification = Extract<Entry, { kind: "notification" }>;

/**
 * Replays one server's log: passes each logged notification and timeout to the election algorithm, and emits trace
 * events. It reports a mismatch if the real server voted or decided differently from the algorithm.
 */
export class Replica {
  readonly sid: number;
  self: ServerConfig;
  /** The FastLeaderElection state, or null while nothing is known about the process. */
  fle: ServerState | null = null;
  /** The server's final vote in its last election, with the peerEpoch that it had then. */
  decided: Ballot | null = null;
  currentEpoch: number | undefined;
  /** The server's last logged zxid at the start of its latest election. */
  zxid: bigint | undefined;
  readonly #context: ReplayContext;
  readonly #reporter: ServerReporter;
  readonly #votes = new ExpectedVotes();
  readonly #phases: PhaseReporter;
  /** True if the server's electionEpoch is known, because its log shows it starting or voting. */
  #clockKnown = false;
  /** True while the server is in an election (FastLeaderElection.lookForLeader). */
  #looking = false;
  /** Set when the algorithm joins an existing leader, until the log shows the server leaving LOOKING. */
  #pendingJoin: DecidedEffect | null = null;
  /** The reason for the next election, if the server has just stopped leading or following. */
  #leaveReason: { readonly reason: StateReason; readonly detail?: string } | null = null;
  /** The last vote received from a FOLLOWING or LEADING server in this election. */
  #reportedLeader: Ballot | null = null;
  /** Notifications received before the election began and queued for it (FastLeaderElection.recvqueue). */
  #queuedBeforeElection: TimedRecord[] = [];
  /** A vote that ZooKeeper moved to the back of its receive queue, and how many notifications come before it. */
  #requeued: { readonly record: LogRecord; notificationsAhead: number } | null = null;
  /**
   * The proposal whose finalizeWait a vote for an unlisted server has interrupted since the last timeout. The log does not
   * show when the server handled that vote, so it may still decide, or time out.
   */
  #interruptedProposal: Vote | null = null;
  readonly #votesBeforeElection = new VotesBeforeElection();
  #lastNotification: TimedRecord | null = null;
  #waitingSinceMs = 0;
  /** True if the wait must have timed out, judging by the timestamps, but the line about it is still to come. */
  #isTimeoutOverdue = false;
  /** True if the server's log contains any vote of its current election, including its own. */
  #hasVotes = false;
  /** True if the log has only state changes, so the server's votes are unknown. */
  #hasOnlyStates = false;
  /** After a reconfiguration, the member list is uncertain, so an unexpected vote does not prove an error. */
  #reconfigured = false;
  /** The ZooKeeper release that introduced the format of this server's notification log lines. */
  #release: LoggedNotification["release"] = "3.6.0";
  /** Records whether received votes had a version field. Seeing both true and false means mixed ZooKeeper releases. */
  readonly #versioned = new Set<boolean>();
  #isMixed = false;
  #logsPhases = false;
  /** True once the leader has synchronized this server. Needed only for releases that do not log Zab phases. */
  #isSynchronized = false;

  /** `silent` is true if another process already uses this sid. The trace then shows only the received votes. */
  constructor(sid: number, context: ReplayContext, silent: boolean) {
    this.sid = sid;
    this.#context = context;
    this.self = { sid, ...context.electorateOf(sid), ...context.timing };
    this.#reporter = new ServerReporter(sid, context, silent);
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
        if (!this.fle) this.#adoptState(ms, "LOOKING");
        this.#timeOut(entry.next, timed);
        break;
      case "reconfigured":
        this.#reconfigured = true;
        if (this.fle) this.fle = { ...this.fle, logicalClock: 0 };
        break;
      case "state":
        this.#handleLoggedState(entry.state, ms);
        break;
      case "phase":
        this.#logsPhases = true;
        this.#handleLoggedState(entry.state, ms);
        if (entry.phase) this.#enterPhase(entry.phase, entry.mode, ms);
        break;
      case "sync":
        this.#phases.sync(entry.zxid);
        if (this.#lacksPhaseLines) this.#synchronize(entry.mode, ms);
        break;
      case "loaded":
        this.#phases.loaded(entry.zxid);
        break;
      case "quorum":
        this.#context.established.set(this.sid, epochOf(entry.zxid));
        if (this.#lacksPhaseLines) this.#enterPhase("broadcast", null, ms);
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
    if (this.#looking && !this.#hasOnlyStates) this.#reporter.tally(ms, this);
  }

  /** A LOOKING server keeps the old membership until its next election. */
  applyMembership(): void {
    if (this.#looking) return;
    this.self = { ...this.self, ...this.#context.electorateOf(this.sid) };
    if (this.fle) this.fle = { ...this.fle, self: this.self };
  }

  /** Releases before 3.6 do not log the Zab phases. */
  get #lacksPhaseLines(): boolean {
    return this.#release !== "3.6.0" && !this.#logsPhases;
  }

  markDown(ms: number, record: LogRecord, reason: StateReason): void {
    this.#ignoreQueued();
    this.#reporter.currentRecord = record;
    const from = this.#reporter.state;
    const electionEpoch = this.fle?.logicalClock ?? 0;
    this.fle = null;
    this.#looking = false;
    this.#pendingJoin = null;
    this.#leaveReason = null;
    this.#clockKnown = false;
    this.#votes.forget();
    if (from !== "DOWN") this.#reporter.stop(ms, electionEpoch, reason);
  }

  #start(ms: number): void {
    const { currentRecord } = this.#reporter;
    if (currentRecord) this.markDown(ms, currentRecord, "crash");
    this.fle = newServer(this.self, 0);
    this.#clockKnown = true;
  }

  #startElection(logged: bigint | null, ms: number, ahead: Lookahead): void {
    this.#hasOnlyStates = logged === null;
    const zxid = logged ?? this.zxid ?? 0n;
    const initial = ahead.initialVote(this.sid);
    const from = this.#reporter.state;
    const hasStarted = this.fle !== null;
    this.self = { ...this.self, ...this.#context.electorateOf(this.sid) };
    let before = this.fle ? { ...this.fle, self: this.self } : newServer(this.self, 0);
    if (initial && !this.#clockKnown) before = { ...before, logicalClock: initial.electionEpoch - 1 };
    this.#clockKnown ||= initial !== undefined;
    const currentEpoch = initial?.vote.peerEpoch ?? this.currentEpoch ?? epochOf(zxid);
    this.#votes.makeAllOptional();
    this.#versioned.clear();
    this.#reporter.forget(this);
    this.zxid = this.self.canVote && !this.#hasOnlyStates ? zxid : undefined;
    this.currentEpoch = currentEpoch;
    const { state, effects } = stepElection(before, { kind: "look", zxid, currentEpoch });
    this.fle = state;
    this.#looking = true;
    this.#pendingJoin = null;
    this.#reportedLeader = null;
    this.#requeued = null;
    this.#interruptedProposal = null;
    this.#waitingSinceMs = ms;
    this.#isTimeoutOverdue = false;
    const isStart = from === "DOWN" && (hasStarted || this.decided !== null || initial?.electionEpoch === 1);
    const { reason, detail } = this.#leaveReason ?? { reason: isStart ? this.#startReason() : "left" };
    this.#leaveReason = null;
    if (from !== "LOOKING") this.#reporter.changeState(ms, state.logicalClock, from, "LOOKING", reason, detail);
    if (!this.#hasOnlyStates) this.#perform(ms, before, effects);
    const early = this.#queuedBeforeElection;
    this.#queuedBeforeElection = [];
    this.#hasVotes = early.length > 0;
    this.#countLateVoteFirst(ms, ahead, early);
    for (const { record, ...timed } of early) {
      this.#reporter.currentRecord = record;
      const entry = record.entry as LoggedNotification;
      const cast = this.#context.casts.timeOf(entry.from, ballotOf(entry), entry.state) ?? ms;
      this.#feed({ ...timed, record, ms: Math.max(ms, cast) }, entry);
    }
  }

  #startReason(): StateReason {
    return this.decided ? "restart" : "start";
  }

  #handleNotification(timed: TimedRecord, entry: LoggedNotification, ahead: Lookahead): void {
    this.#selectReleaseRules(entry);
    this.#hasVotes = true;
    if (entry.from === this.sid && entry.state === "LOOKING") this.#checkVote(timed, entry);
    if (entry.myState !== "LOOKING") {
      if (this.#looking && ahead.isStillLooking()) {
        // This vote arrived just before the election began, but was logged afterwards. It counts only if later votes show that.
        this.#votesBeforeElection.add(entry, timed);
        this.#answer(timed.ms, entry);
        this.#countLateVoteFirst(timed.ms, ahead);
        return;
      }
      if (this.#looking) this.#decide(timed.ms, entry.myState);
      this.#votesBeforeElection.add(entry, timed);
      this.#feed(timed, entry);
    } else if (!this.#looking) {
      if (!this.fle && !ahead.startsElectionNext()) this.#adoptState(timed.ms, "LOOKING");
      if (this.#leaveReason || !this.fle || this.fle.round === 0 || ahead.startsElectionNext())
        this.#queuedBeforeElection.push(timed);
      else this.#ignore(timed, entry);
    } else this.#handleInElection(timed, entry, ahead);
  }

  #handleInElection(timed: TimedRecord, entry: LoggedNotification, ahead: Lookahead): void {
    const requeued = this.#requeued;
    if (this.#pendingJoin || this.#arrivedAfterDecision(entry, ahead)) this.#ignore(timed, entry);
    else if (requeued || !this.#requeue(timed, entry, ahead)) this.#feed(timed, entry);
    if (!requeued || --requeued.notificationsAhead > 0) return;
    this.#requeued = null;
    const { record } = requeued;
    this.#reporter.currentRecord = record;
    if (this.#pendingJoin) this.#ignore({ ...timed, record }, record.entry as LoggedNotification);
    else this.#feed({ ...timed, record }, record.entry as LoggedNotification);
  }

  /** Postpones a vote, and returns true, if the log shows that ZooKeeper moved it to the back of recvqueue. */
  #requeue({ record }: TimedRecord, entry: LoggedNotification, ahead: Lookahead): boolean {
    if (!this.fle || !endsFinalizeWait(this.fle, entry.vote)) return false;
    const later = ahead.notificationsWhileLooking().map((each) => this.#notificationOf(each));
    const notificationsAhead = countNotificationsAhead(this.fle, this.#notificationOf(entry), later);
    if (notificationsAhead === 0) return false;
    this.fle = { ...this.fle, finalizing: false };
    this.#requeued = { record, notificationsAhead };
    return true;
  }

  /** Whether a better vote arrived after the server had chosen its leader. */
  #arrivedAfterDecision({ vote, state }: LoggedNotification, ahead: Lookahead): boolean {
    if (!this.fle || state !== "LOOKING") return false;
    return endsFinalizeWait(this.fle, vote) && ahead.decidesWithoutVotingFor(this.sid, vote.leader);
  }

  /** Releases compare votes differently (Vote.equals). The format of the notification's line reveals the release. */
  #selectReleaseRules({ release, state, unversioned }: LoggedNotification): void {
    if (state === "FOLLOWING" || state === "LEADING") this.#versioned.add(unversioned === undefined);
    const isMixed = this.#versioned.size > 1;
    if (release === this.#release && isMixed === this.#isMixed) return;
    this.#release = release;
    this.#isMixed = isMixed;
    const rules = reportRules[release];
    this.self = { ...this.self, reports: isMixed ? { ...rules, outofelection: "leader" } : rules };
    if (this.fle) this.fle = { ...this.fle, self: this.self };
  }

  #feed(timed: TimedRecord, entry: LoggedNotification): void {
    const { ms } = timed;
    const notification = this.#notificationOf(entry);
    const before = this.fle;
    this.#lastNotification = timed;
    if (before && !before.finalizing && ms - this.#waitingSinceMs >= before.notTimeout) this.#isTimeoutOverdue = true;
    this.#waitingSinceMs = ms;
    if (entry.state === "LEADING" || entry.state === "FOLLOWING") this.#reportedLeader = notification;
    if (!before) {
      this.#answer(ms, entry);
      return;
    }
    const isInterrupted = interruptsFinalizeWait(before, notification);
    if (isInterrupted) this.#interruptedProposal = before.proposal;
    const receiver = isInterrupted ? { ...before, finalizing: false } : before;
    const { state, effects } = stepElection(receiver, { kind: "receive", notification });
    this.fle = state;
    this.#pendingJoin = effects.find((effect) => effect.kind === "decided") ?? this.#pendingJoin;
    const others = this.#pendingJoin ? effects.filter((effect) => effect.kind !== "decided") : effects;
    this.#perform(ms, before, others, notification);
  }

  #answer(ms: number, entry: LoggedNotification): void {
    const replied = entry.state === "LOOKING";
    const [outcome, by] = replied ? (["replied", "looking"] as const) : (["ignored", "decided"] as const);
    this.#reporter.receive(ms, this.#notificationOf(entry), outcome, by);
  }

  #notificationOf(heard: LoggedNotification): Notification {
    const { from, state } = heard;
    const ballot = ballotOf(heard);
    const { casts } = this.#context;
    const round = state === "LOOKING" ? casts.roundOf(from, ballot) : casts.roundOfDecision(from, ballot);
    return { from, state, round, vote: ballot.vote, electionEpoch: ballot.electionEpoch };
  }

  #perform(ms: number, before: ServerState, effects: readonly ElectionEffect[], notification?: Notification): void {
    this.#reporter.effects(ms, this, before, effects, notification);
    for (const { kind } of effects) {
      if (!this.fle || kind !== "broadcast") continue;
      const proposal = proposalNotification(this.fle);
      const isNewer = notification && before.logicalClock < proposal.electionEpoch;
      if (isNewer && this.self.canVote && !sameVote(before.proposal, proposal.vote)) {
        // ZooKeeper's lookForLeader updates the electionEpoch first and the vote afterwards. Another thread
        // (WorkerReceiver) can send a reply in between. So the log may show the old vote with the new electionEpoch.
        this.#votes.add({ vote: before.proposal, electionEpoch: proposal.electionEpoch }, true);
      }
      if (!this.#reporter.isDuplicateSid) this.#context.casts.cast(this.sid, proposal, proposal.round, ms);
      if (this.self.canVote) this.#votes.add(proposal, false);
    }
  }

  /**
   * Counts a vote that arrived just as the server began an election, if the server adopted it. The log line of such a
   * vote can still show the server's previous state, because WorkerReceiver.run logs first and checks the state later.
   *
   * @param own the vote that the server cast next, which shows whether it adopted the received vote
   */
  #countLateVote(own: Ballot, ms: number): void {
    const before = this.fle;
    if (!before || !this.#looking || this.#pendingJoin || sameVote(own.vote, before.proposal)) return;
    const late = this.#votesBeforeElection.take(ms, (heard) => sameBallot(ballotOf(heard), own));
    if (late) this.#adoptLateVote(ms, before, late);
  }

  /** A vote from the start of an election is first in the queue, so it can make the server skip worse votes. */
  #countLateVoteFirst(ms: number, ahead: Lookahead, queued: readonly TimedRecord[] = []): void {
    const before = this.fle;
    if (!before || this.#pendingJoin) return;
    const late = this.#votesBeforeElection.take(ms, (heard) => {
      const later = [
        ...queued.map(({ record }) => record.entry as LoggedNotification),
        ...ahead.notificationsWhileLooking(),
      ];
      return wasHandledFirst(
        before,
        this.#notificationOf(heard),
        later.map((each) => this.#notificationOf(each)),
      );
    });
    if (late) this.#adoptLateVote(ms, before, late);
  }

  #adoptLateVote(ms: number, before: ServerState, late: LoggedNotification): void {
    const notification = this.#notificationOf(late);
    const { state, effects } = stepElection(before, { kind: "receive", notification });
    this.fle = state;
    // The trace already has a `receive` event for this vote, and `handled` would add a second one.
    this.#perform(
      ms,
      before,
      effects.filter(({ kind }) => kind !== "handled"),
    );
  }

  #ignore({ ms }: TimedRecord, entry: LoggedNotification): void {
    this.#reporter.receive(ms, this.#notificationOf(entry), "ignored", "decided");
  }

  #checkVote({ record, ms }: TimedRecord, entry: LoggedNotification): void {
    const ballot = ballotOf(entry);
    if (!this.fle || this.fle.round === 0) return;
    this.#countLateVote(ballot, ms);
    const expected = this.#votes.matchLoggedVote(ballot);
    if (expected === undefined) return;
    const act = expected ? voteAct(expected) : ({ kind: "none" } as const);
    const unknown = this.#reconfigured;
    this.#context.diverge({ sid: this.sid, record, expected: act, found: voteAct(ballot), unknown });
    if (this.#looking && !this.#pendingJoin) this.#correctVote(ms, ballot);
  }

  /** Takes the vote from the log, so that the replay can continue after a mismatch. */
  #correctVote(t: number, { vote, electionEpoch }: Ballot): void {
    const before = this.fle;
    if (!before) return;
    const { by } = compareVotes(vote, before.proposal, 1);
    const round = before.round + 1;
    this.fle = { ...before, proposal: vote, round, logicalClock: electionEpoch, finalizing: false };
    this.#context.casts.cast(this.sid, { vote, electionEpoch }, round, t);
    this.#reporter.event({ type: "vote", t, sid: this.sid, electionEpoch, round, vote, was: before.proposal, by });
  }

  #timeOut(next: number, timed: TimedRecord): void {
    if (!this.fle || !this.#looking || this.#pendingJoin) return;
    const { ms } = timed;
    const quietMs = this.#lastNotification ? minElapsedMs(this.#lastNotification, timed) : Number.POSITIVE_INFINITY;
    // A timeout can be logged late, after the votes that gave the server a quorum. That is not a mismatch.
    const isLate = this.fle.finalizing && (this.#isTimeoutOverdue || quietMs < this.self.finalizeWait);
    this.#waitingSinceMs = ms;
    this.#isTimeoutOverdue = false;
    if (this.fle.finalizing && !isLate && this.fle.proposal !== this.#interruptedProposal) {
      const { proposal } = this.fle;
      const state: PeerState = proposal.leader === this.sid ? "LEADING" : "FOLLOWING";
      const expected = { kind: "decide", state, leader: proposal.leader } as const;
      this.#reporter.diverge(expected, { kind: "none" }, this.#reconfigured);
    }
    this.#interruptedProposal = null;
    this.fle = { ...this.fle, finalizing: false };
    const { maxNotificationInterval } = this.self;
    if (Math.min(this.fle.notTimeout * 2, maxNotificationInterval) !== next) {
      this.fle = { ...this.fle, notTimeout: next / 2 };
    }
    const before = this.fle;
    const { state, effects } = stepElection(before, { kind: "timeout", delivered: false });
    this.fle = { ...state, finalizing: isLate };
    this.#perform(ms, before, effects);
    if (this.self.canVote) this.#votes.add(proposalNotification(state), true);
  }

  #handleLoggedState(state: PeerState, ms: number): void {
    if (state === "LOOKING") {
      this.#leaveReason ??= this.#looking || !this.fle || this.fle.round === 0 ? null : { reason: "left" };
    } else if (this.#looking) this.#decide(ms, state);
    else {
      this.#ignoreQueued();
      if (!this.fle) this.#adoptState(ms, state);
      else if (this.decided && (state !== this.#reporter.state || this.#leaveReason)) this.#handOver(ms, state);
    }
  }

  /**
   * Handles a server that becomes LEADING or FOLLOWING without an election. This happens when a reconfiguration removes
   * the leader, which then names its successor (QuorumPeer.updateServerState).
   */
  #handOver(ms: number, state: PeerState): void {
    const before = this.fle;
    if (!before || !this.decided) return;
    const leader =
      state === "LEADING" ? this.sid : (this.#context.leaderBesides(this.sid, ms) ?? this.decided.vote.leader);
    const vote = { ...this.decided.vote, leader };
    this.decided = { ...this.decided, vote };
    this.fle = { ...before, peerState: state, current: { ...before.current, vote } };
    this.#leaveReason = null;
    this.#phases.begin();
    const from = this.#reporter.state;
    if (from !== state) this.#reporter.changeState(ms, before.logicalClock, from, state, "reconfigured");
    if (state === "LEADING" && this.#reporter.currentRecord)
      this.#context.handedOver(this.sid, ms, this.#reporter.currentRecord);
  }

  /** After a reconfiguration has changed the leader without an election. */
  follow(leader: number): void {
    if (!this.decided || this.#looking || this.#reporter.state === "LEADING" || !this.fle) return;
    const vote = { ...this.decided.vote, leader };
    this.decided = { ...this.decided, vote };
    this.fle = { ...this.fle, current: { ...this.fle.current, vote } };
  }

  finish(): void {
    this.#ignoreQueued();
  }

  /** For the queued notifications of an election that never starts. */
  #ignoreQueued(): void {
    const now = this.#reporter.currentRecord;
    const early = this.#queuedBeforeElection;
    this.#queuedBeforeElection = [];
    for (const timed of early) {
      this.#reporter.currentRecord = timed.record;
      this.#ignore(timed, timed.record.entry as LoggedNotification);
    }
    this.#reporter.currentRecord = now;
  }

  /** For a log that begins when the server is already in this state. */
  #adoptState(ms: number, state: PeerState): void {
    const from = this.#reporter.state;
    if (from !== state) this.#reporter.changeState(ms, 0, from, state, "heard");
  }

  /**
   * Handles a log line in which the server leaves LOOKING. Reports a mismatch if the algorithm did not predict its new
   * state.
   */
  #decide(ms: number, state: PeerState): void {
    const before = this.fle;
    if (!before) return;
    let decided = this.#pendingJoin;
    if (!decided && (before.finalizing || before.proposal === this.#interruptedProposal)) {
      const result = stepElection({ ...before, finalizing: true }, { kind: "timeout", delivered: true });
      this.fle = result.state;
      decided = result.effects.find((effect) => effect.kind === "decided") ?? null;
    }
    if (!decided || this.fle?.peerState !== state) {
      const expected = decided && this.fle ? this.fle.current.vote.leader : undefined;
      this.#reporter.diverge(
        expected === undefined || !this.fle
          ? { kind: "none" }
          : { kind: "decide", state: this.fle.peerState, leader: expected },
        { kind: "decide", state, leader: state === "LEADING" ? this.sid : null },
        this.#reconfigured || !this.#hasVotes,
      );
      if (!decided && state === "FOLLOWING") this.#reportEarlyFollowing(before, ms);
      const leading = this.#context.leaderBesides(this.sid, ms);
      const forced = inferLoggedDecision(this.sid, before, state, this.#reportedLeader, leading, this.#hasVotes);
      this.fle = forced.state;
      decided = forced.decided;
    }
    this.#pendingJoin = null;
    this.#looking = false;
    this.#leaveReason = null;
    this.#phases.begin();
    this.#isSynchronized = false;
    if (state === "LEADING") this.#context.established.delete(this.sid);
    const { fle } = this;
    if (!fle) return;
    const { vote, electionEpoch, round } = fle.current;
    this.decided = { vote, electionEpoch };
    const { currentRecord, isDuplicateSid } = this.#reporter;
    if (isDuplicateSid) return;
    this.#context.casts.decide(this.sid, this.decided, round, ms);
    if (currentRecord) this.#context.decided(this.decided, ms, currentRecord);
    // An observer that logged no notifications has no known leader, so it gets no `decide` event.
    if (vote.leader !== null) this.#reporter.effects(ms, this, before, [decided]);
    const reason = decided.via === "quorum" ? "elected" : "joined";
    this.#reporter.changeState(ms, fle.logicalClock, "LOOKING", state, reason);
  }

  #reportEarlyFollowing({ proposal, recvset, outofelection, logicalClock }: ServerState, ms: number): void {
    const reported = this.#reportedLeader;
    const reporters = reported ? outofelection.supporters(reported.vote, reported.electionEpoch, "peerEpoch") : [];
    const voters = recvset.supporters(proposal, logicalClock, "all");
    const hasJoined = reported !== null && reporters.length >= voters.length;
    const { leader } = hasJoined ? reported.vote : proposal;
    const supporters = hasJoined ? reporters : voters;
    const record = this.#reporter.currentRecord;
    // Under any member list of several servers, a quorum has at least two.
    if (!record || leader === null || supporters.length < 2) return;
    if (!this.self.verifier.containsQuorum(supporters)) this.#context.followedEarly(leader, supporters, ms, record);
  }

  /** For releases before 3.6, which do not log the phases. */
  #synchronize(mode: PhaseEvent["detail"]["mode"], ms: number): void {
    this.#isSynchronized = true;
    this.#enterPhase("synchronization", mode ?? null, ms);
    const leader = this.fle?.current.vote.leader;
    if (leader != null && this.#context.established.has(leader)) this.#enterPhase("broadcast", null, ms);
  }

  /** `leader` has gained a quorum, so its synchronized followers serve clients. Releases before 3.6 do not log this. */
  established(leader: number, ms: number, record: LogRecord): void {
    const follows = this.#isSynchronized && !this.#looking && this.fle?.current.vote.leader === leader;
    if (!follows || !this.#lacksPhaseLines) return;
    this.#reporter.currentRecord = record;
    this.#enterPhase("broadcast", null, ms);
  }

  /** In the broadcast phase, the server also takes on the new leader's epoch. */
  #enterPhase(phase: PhaseEvent["phase"], mode: PhaseEvent["detail"]["mode"] | null, ms: number): void {
    const leader = this.fle?.current.vote.leader;
    if (!this.fle || leader == null || this.#looking) return;
    const epoch = this.#context.established.get(leader);
    if (!this.#reporter.isDuplicateSid) this.#phases.enter(phase, mode ?? undefined, leader, epoch, ms);
    if (phase !== "broadcast" || epoch === undefined) return;
    this.currentEpoch = epoch;
    // Releases before 3.4.6 lack QuorumPeer.updateElectionVote.
    if (this.#release !== "3.4.0") this.fle = stepElection(this.fle, { kind: "established", epoch }).state;
  }
}

function voteAct({ vote, electionEpoch }: Ballot): Extract<Act, { kind: "vote" }> {
  return { kind: "vote", vote, electionEpoch };
}

type Left = Extract<Entry, { kind: "left" }>;

/**
 * The entries come from Follower.followLeader, Observer.observeLeader, Leader.lead and Leader.shutdown. `served` is
 * true if the leader ever had a quorum, which the entry does not say.
 */
function findLeaveReason({ role, reason }: Left, cause: string, served: boolean): StateReason {
  if (role === "LEADING") {
    if (/^Forcing shutdown/i.test(reason)) return served ? "quorum-lost" : "quorum-never";
    if (/^(?:Waiting for a quorum|Timeout while waiting)/.test(reason)) return "quorum-never";
    return /Not sufficient|not enough|Only \d+/i.test(reason) ? "quorum-lost" : "left";
  }
  if (/Read timed out/.test(cause)) return "leader-silent";
  if (/ConnectException|NoRouteToHost|connect timed out|Connect timed out|Failed connect/.test(cause))
    return "leader-unreachable";
  return /EOFException|SocketException|Connection reset|ClosedChannel/.test(cause) ? "leader-lost" : "left";
}
