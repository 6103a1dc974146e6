import { sameVote } from "../../core/election/vote.ts";
import type { LogRecord } from "../logs/records.ts";
import type { TimedRecord } from "../logs/server-states/timed-record.ts";
import type { Ballot } from "./cast-votes.ts";
import type { ReplayContext } from "./context.ts";
import type { ElectionReplay } from "./election-replay.ts";
import {
  countNotificationsAhead,
  endsFinalizeWait,
  type LoggedNotification,
  sameBallot,
  VotesBeforeElection,
  wasHandledFirst,
} from "./logged-votes.ts";
import { ballotOf, type Lookahead } from "./lookahead.ts";
import type { ServerReporter } from "./reporters.ts";

/**
 * One thread of a server logs a notification, and another takes it from FastLeaderElection.recvqueue. So the order of
 * handling can differ from the log's. This passes notifications to the election in the order that explains its votes.
 */
export class ReceiveQueue {
  readonly #election: ElectionReplay;
  readonly #context: ReplayContext;
  readonly #reporter: ServerReporter;
  #queuedBeforeElection: TimedRecord[] = [];
  /** A vote that ZooKeeper moved to the back of its receive queue, and how many notifications come before it. */
  #requeued: { readonly record: LogRecord; notificationsAhead: number } | null = null;
  readonly #votesBeforeElection = new VotesBeforeElection();

  constructor(election: ElectionReplay, context: ReplayContext, reporter: ServerReporter) {
    this.#election = election;
    this.#context = context;
    this.#reporter = reporter;
  }

  handleInElection(timed: TimedRecord, entry: LoggedNotification, ahead: Lookahead): void {
    const requeued = this.#requeued;
    if (this.#election.pendingJoin || this.#arrivedAfterDecision(entry, ahead)) this.#election.ignore(timed, entry);
    else if (requeued || !this.#requeue(timed, entry, ahead)) this.#election.feed(timed, entry);
    if (!requeued || --requeued.notificationsAhead > 0) return;
    this.#requeued = null;
    const { record } = requeued;
    this.#reporter.currentRecord = record;
    if (this.#election.pendingJoin) this.#election.ignore({ ...timed, record }, record.entry as LoggedNotification);
    else this.#election.feed({ ...timed, record }, record.entry as LoggedNotification);
  }

  /** Postpones a vote, and returns true, if the log shows that ZooKeeper moved it to the back of recvqueue. */
  #requeue({ record }: TimedRecord, entry: LoggedNotification, ahead: Lookahead): boolean {
    if (!this.#election.electionState || !endsFinalizeWait(this.#election.electionState, entry.vote)) return false;
    const later = ahead.notificationsWhileLooking().map((each) => this.#election.notificationOf(each));
    const notificationsAhead = countNotificationsAhead(
      this.#election.electionState,
      this.#election.notificationOf(entry),
      later,
    );
    if (notificationsAhead === 0) return false;
    this.#election.electionState = { ...this.#election.electionState, finalizing: false };
    this.#requeued = { record, notificationsAhead };
    return true;
  }

  /** Whether a better vote arrived after the server had chosen its leader. */
  #arrivedAfterDecision({ vote, state }: LoggedNotification, ahead: Lookahead): boolean {
    if (!this.#election.electionState || state !== "LOOKING") return false;
    return (
      endsFinalizeWait(this.#election.electionState, vote) &&
      ahead.decidesWithoutVotingFor(this.#election.sid, vote.leader)
    );
  }

  queueForNextElection(timed: TimedRecord): void {
    this.#queuedBeforeElection.push(timed);
  }

  /** Passes on the notifications that waited for the election that has just begun. */
  beginElection(ms: number, ahead: Lookahead): void {
    const early = this.#queuedBeforeElection;
    this.#queuedBeforeElection = [];
    this.#requeued = null;
    this.#election.hasVotes = early.length > 0;
    this.countLateVoteFirst(ms, ahead, early);
    for (const { record, ...timed } of early) {
      this.#reporter.currentRecord = record;
      const entry = record.entry as LoggedNotification;
      const cast = this.#context.casts.timeOf(entry.from, ballotOf(entry), entry.state) ?? ms;
      this.#election.feed({ ...timed, record, ms: Math.max(ms, cast) }, entry);
    }
  }

  /** For the queued notifications of an election that never starts. */
  ignoreQueued(): void {
    const now = this.#reporter.currentRecord;
    const early = this.#queuedBeforeElection;
    this.#queuedBeforeElection = [];
    for (const timed of early) {
      this.#reporter.currentRecord = timed.record;
      this.#election.ignore(timed, timed.record.entry as LoggedNotification);
    }
    this.#reporter.currentRecord = now;
  }

  /** For a vote that was logged while the server was not LOOKING. It counts only if later votes show that. */
  keepLateVote(timed: TimedRecord, entry: LoggedNotification): void {
    this.#votesBeforeElection.add(entry, timed);
  }

  /**
   * Counts a vote that arrived just as the server began an election, if the server adopted it. The log line of such a
   * vote can still show the server's previous state, because WorkerReceiver.run logs first and checks the state later.
   *
   * @param own the vote that the server cast next, which shows whether it adopted the received vote
   */
  countLateVote(own: Ballot, ms: number): void {
    const before = this.#election.electionState;
    if (!before || !this.#election.isLooking || this.#election.pendingJoin || sameVote(own.vote, before.proposal))
      return;
    const late = this.#votesBeforeElection.take(ms, (heard) => sameBallot(ballotOf(heard), own));
    if (late) this.#election.adoptLateVote(ms, before, late);
  }

  /** A vote from the start of an election is first in the queue, so it can make the server skip worse votes. */
  countLateVoteFirst(ms: number, ahead: Lookahead, queued: readonly TimedRecord[] = []): void {
    const before = this.#election.electionState;
    if (!before || this.#election.pendingJoin) return;
    const late = this.#votesBeforeElection.take(ms, (heard) => {
      const later = [
        ...queued.map(({ record }) => record.entry as LoggedNotification),
        ...ahead.notificationsWhileLooking(),
      ];
      return wasHandledFirst(
        before,
        this.#election.notificationOf(heard),
        later.map((each) => this.#election.notificationOf(each)),
      );
    });
    if (late) this.#election.adoptLateVote(ms, before, late);
  }
}
