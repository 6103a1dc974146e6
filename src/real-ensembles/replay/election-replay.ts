import type { ElectionEffect } from "../../core/election/effects.ts";
import {
  type ElectionState,
  newServer,
  proposalNotification,
  type ServerConfig,
} from "../../core/election/election-state.ts";
import { stepElection } from "../../core/election/fast-leader-election.ts";
import { compareVotes, type Notification, sameVote, type Vote } from "../../core/election/vote.ts";
import { VoteSet } from "../../core/election/vote-set.ts";
import type { PeerState } from "../../core/trace/format/events.ts";
import { minElapsedMs, type TimedRecord } from "../logs/server-states/timed-record.ts";
import type { Ballot } from "./cast-votes.ts";
import type { Act, ReplayContext } from "./context.ts";
import {
  type DecidedEffect,
  ExpectedVotes,
  inferLoggedDecision,
  interruptsFinalizeWait,
  type LoggedNotification,
} from "./logged-votes.ts";
import { ballotOf } from "./lookahead.ts";
import type { ServerReporter } from "./reporters.ts";

/**
 * Runs the election algorithm on one server's logged notifications and timeouts. If the real server voted or decided
 * differently, it reports the mismatch, and continues with what the log says.
 */
export class ElectionReplay {
  readonly sid: number;
  self: ServerConfig;
  /** The FastLeaderElection state, or null while nothing is known about the process. */
  electionState: ElectionState | null = null;
  /** True while the server is in an election (FastLeaderElection.lookForLeader). */
  isLooking = false;
  /** Set when the algorithm joins an existing leader, until the log shows the server leaving LOOKING. */
  pendingJoin: DecidedEffect | null = null;
  /** True if the server's log contains any vote of its current election, including its own. */
  hasVotes = false;
  readonly #context: ReplayContext;
  readonly #reporter: ServerReporter;
  readonly #votes = new ExpectedVotes();
  /** True if the server's electionEpoch is known, because its log shows it starting or voting. */
  #clockKnown = false;
  /** The last vote received from a FOLLOWING or LEADING server in this election. */
  #reportedLeader: Ballot | null = null;
  /**
   * The proposal whose finalizeWait a vote for an unlisted server has interrupted since the last timeout. The log does not
   * show when the server handled that vote, so it may still decide, or time out.
   */
  #interruptedProposal: Vote | null = null;
  #lastNotification: TimedRecord | null = null;
  #waitingSinceMs = 0;
  /** True if the wait must have timed out, judging by the timestamps, but the line about it is still to come. */
  #isTimeoutOverdue = false;
  #isReconfigured = false;

  constructor(sid: number, context: ReplayContext, reporter: ServerReporter) {
    this.sid = sid;
    this.self = { sid, ...context.lists.electorateOf(sid), ...context.timing };
    this.#context = context;
    this.#reporter = reporter;
  }

  configure(settings: Partial<ServerConfig>): void {
    this.self = { ...this.self, ...settings };
    if (!this.electionState) return;
    this.electionState = { ...this.electionState, self: this.self };
    if (!settings.verifier) return;
    // A set of votes is indexed by the voters of one member list.
    const noVotes = VoteSet.empty(settings.verifier);
    this.electionState = { ...this.electionState, recvset: noVotes, outofelection: noVotes };
  }

  startProcess(): void {
    this.electionState = newServer(this.self, 0);
    this.#clockKnown = true;
  }

  stopProcess(): void {
    this.electionState = null;
    this.isLooking = false;
    this.pendingJoin = null;
    this.#clockKnown = false;
    this.#votes.forget();
  }

  /** An unexpected vote then does not prove an error. */
  get #isListUncertain(): boolean {
    return this.#isReconfigured || this.#context.lists.areGuessed;
  }

  noteReconfiguration(): void {
    this.#isReconfigured = true;
    if (this.electionState) this.electionState = { ...this.electionState, logicalClock: 0 };
  }

  /**
   * The caller performs the effects, after it has reported the change of state.
   *
   * @param initial the server's first logged vote in this election
   */
  begin(ms: number, zxid: bigint, currentEpoch: number, initial: Ballot | undefined) {
    let before = this.electionState ?? newServer(this.self, 0);
    if (initial && !this.#clockKnown) before = { ...before, logicalClock: initial.electionEpoch - 1 };
    this.#clockKnown ||= initial !== undefined;
    this.#votes.makeAllOptional();
    this.#reporter.resetTally(this);
    const { state, effects } = stepElection(before, { kind: "look", zxid, currentEpoch });
    this.electionState = state;
    this.isLooking = true;
    this.pendingJoin = null;
    this.#reportedLeader = null;
    this.#interruptedProposal = null;
    this.#waitingSinceMs = ms;
    this.#isTimeoutOverdue = false;
    return { before, state, effects };
  }

  feed(timed: TimedRecord, entry: LoggedNotification): void {
    const { ms } = timed;
    const notification = this.notificationOf(entry);
    const before = this.electionState;
    this.#lastNotification = timed;
    if (before && !before.finalizing && ms - this.#waitingSinceMs >= before.notTimeout) this.#isTimeoutOverdue = true;
    this.#waitingSinceMs = ms;
    if (entry.state === "LEADING" || entry.state === "FOLLOWING") this.#reportedLeader = notification;
    if (!before) {
      this.answer(ms, entry);
      return;
    }
    const isInterrupted = interruptsFinalizeWait(before, notification);
    if (isInterrupted) this.#interruptedProposal = before.proposal;
    const receiver = isInterrupted ? { ...before, finalizing: false } : before;
    const { state, effects } = stepElection(receiver, { kind: "receive", notification });
    this.electionState = state;
    this.pendingJoin = effects.find((effect) => effect.kind === "decided") ?? this.pendingJoin;
    const others = this.pendingJoin ? effects.filter((effect) => effect.kind !== "decided") : effects;
    this.perform(ms, before, others, notification);
  }

  answer(ms: number, entry: LoggedNotification): void {
    const replied = entry.state === "LOOKING";
    const [outcome, by] = replied ? (["replied", "looking"] as const) : (["ignored", "decided"] as const);
    this.#reporter.receive(ms, this.notificationOf(entry), outcome, by);
  }

  notificationOf(heard: LoggedNotification): Notification {
    const { from, state } = heard;
    const ballot = ballotOf(heard);
    const { casts } = this.#context;
    const round = state === "LOOKING" ? casts.roundOf(from, ballot) : casts.roundOfDecision(from, ballot);
    return { from, state, round, vote: ballot.vote, electionEpoch: ballot.electionEpoch };
  }

  perform(ms: number, before: ElectionState, effects: readonly ElectionEffect[], notification?: Notification): void {
    this.#reporter.effects(ms, this, before, effects, notification);
    for (const { kind } of effects) {
      if (!this.electionState || kind !== "broadcast") continue;
      const proposal = proposalNotification(this.electionState);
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

  adoptLateVote(ms: number, before: ElectionState, late: LoggedNotification): void {
    const notification = this.notificationOf(late);
    const { state, effects } = stepElection(before, { kind: "receive", notification });
    this.electionState = state;
    // The trace already has a `receive` event for this vote, and `handled` would add a second one.
    this.perform(
      ms,
      before,
      effects.filter(({ kind }) => kind !== "handled"),
    );
  }

  ignore({ ms }: TimedRecord, entry: LoggedNotification): void {
    this.#reporter.receive(ms, this.notificationOf(entry), "ignored", "decided");
  }

  /** Compares a vote that the server logged with the one that the algorithm cast. */
  checkVote({ record, ms }: TimedRecord, ballot: Ballot): void {
    const expected = this.#votes.matchLoggedVote(ballot);
    if (expected === undefined) return;
    const act = expected ? voteAct(expected) : ({ kind: "none" } as const);
    const unknown = this.#isListUncertain;
    this.#context.diverge({ sid: this.sid, record, expected: act, found: voteAct(ballot), unknown });
    if (this.isLooking && !this.pendingJoin) this.#correctVote(ms, ballot);
  }

  /** Takes the vote from the log, so that the replay can continue after a mismatch. */
  #correctVote(t: number, { vote, electionEpoch }: Ballot): void {
    const before = this.electionState;
    if (!before) return;
    const { by } = compareVotes(vote, before.proposal, 1);
    const round = before.round + 1;
    this.electionState = { ...before, proposal: vote, round, logicalClock: electionEpoch, finalizing: false };
    this.#context.casts.cast(this.sid, { vote, electionEpoch }, round, t);
    this.#reporter.event({ type: "vote", t, sid: this.sid, electionEpoch, round, vote, was: before.proposal, by });
  }

  timeOut(next: number, timed: TimedRecord): void {
    if (!this.electionState || !this.isLooking || this.pendingJoin) return;
    const { ms } = timed;
    const quietMs = this.#lastNotification ? minElapsedMs(this.#lastNotification, timed) : Number.POSITIVE_INFINITY;
    // A timeout can be logged late, after the votes that gave the server a quorum. That is not a mismatch.
    const isLate = this.electionState.finalizing && (this.#isTimeoutOverdue || quietMs < this.self.finalizeWait);
    this.#waitingSinceMs = ms;
    this.#isTimeoutOverdue = false;
    if (this.electionState.finalizing && !isLate && this.electionState.proposal !== this.#interruptedProposal) {
      const { proposal } = this.electionState;
      const state: PeerState = proposal.leader === this.sid ? "LEADING" : "FOLLOWING";
      const expected = { kind: "decide", state, leader: proposal.leader } as const;
      this.#reporter.diverge(expected, { kind: "none" }, this.#isListUncertain);
    }
    this.#interruptedProposal = null;
    this.electionState = { ...this.electionState, finalizing: false };
    const { maxNotificationInterval } = this.self;
    if (Math.min(this.electionState.notTimeout * 2, maxNotificationInterval) !== next) {
      this.electionState = { ...this.electionState, notTimeout: next / 2 };
    }
    const before = this.electionState;
    const { state, effects } = stepElection(before, { kind: "timeout", delivered: false });
    this.electionState = { ...state, finalizing: isLate };
    this.perform(ms, before, effects);
    if (this.self.canVote) this.#votes.add(proposalNotification(state), true);
  }

  /** The log shows the server leaving LOOKING for `state`. Returns the decision that led there. */
  decide(ms: number, before: ElectionState, state: PeerState): DecidedEffect {
    let decided = this.pendingJoin;
    if (!decided && (before.finalizing || before.proposal === this.#interruptedProposal)) {
      const result = stepElection({ ...before, finalizing: true }, { kind: "timeout", delivered: true });
      this.electionState = result.state;
      decided = result.effects.find((effect) => effect.kind === "decided") ?? null;
    }
    if (!decided || this.electionState?.peerState !== state) {
      const expected = decided && this.electionState ? this.electionState.current.vote.leader : undefined;
      this.#reporter.diverge(
        expected === undefined || !this.electionState
          ? { kind: "none" }
          : { kind: "decide", state: this.electionState.peerState, leader: expected },
        { kind: "decide", state, leader: state === "LEADING" ? this.sid : null },
        this.#isListUncertain || !this.hasVotes,
      );
      if (!decided && state === "FOLLOWING") this.#reportEarlyFollowing(before, ms);
      const leading = this.#context.leaderBesides(this.sid, ms);
      const forced = inferLoggedDecision(this.sid, before, state, this.#reportedLeader, leading, this.hasVotes);
      this.electionState = forced.state;
      decided = forced.decided;
    }
    this.pendingJoin = null;
    this.isLooking = false;
    return decided;
  }

  #reportEarlyFollowing({ proposal, recvset, outofelection, logicalClock }: ElectionState, ms: number): void {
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
}

function voteAct({ vote, electionEpoch }: Ballot): Extract<Act, { kind: "vote" }> {
  return { kind: "vote", vote, electionEpoch };
}
