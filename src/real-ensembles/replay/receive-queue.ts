import type { Notification } from "../../core/election/vote.ts";
import type { LogRecord } from "../logs/records.ts";
import type { TimedRecord } from "../logs/server-states/timed-record.ts";
import type { ReplayContext } from "./context.ts";
import type { ElectionReplay } from "./election-replay.ts";
import {
  countExplained,
  countNotificationsAhead,
  endsFinalizeWait,
  type LoggedNotification,
  reachesDecision,
} from "./logged-votes.ts";
import { ballotOf, type Lookahead } from "./lookahead.ts";
import type { ServerReporter } from "./reporters.ts";

/** A vote that was logged longer than this before an election is assumed not to have reached it. */
const maxLateVoteAgeMs = 1000;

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
  /**
   * The last notification that was logged while the server was not LOOKING. WorkerReceiver.run logs first and checks the
   * state later, so this one, and no earlier one, can be first in the queue of an election that begins just then.
   */
  #lateVote: { readonly heard: LoggedNotification; readonly ms: number; readonly record: LogRecord } | null = null;
  /** The last notification that arrived outside finalizeWait. If the server now waits, it began no earlier than this. */
  #lastBeforeWait: LogRecord | null = null;

  constructor(election: ElectionReplay, context: ReplayContext, reporter: ServerReporter) {
    this.#election = election;
    this.#context = context;
    this.#reporter = reporter;
  }

  handleInElection(timed: TimedRecord, entry: LoggedNotification, ahead: Lookahead): void {
    const requeued = this.#requeued;
    if (!this.#election.electionState?.finalizing) this.#lastBeforeWait = timed.record;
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
    const later = this.#notificationsOf(ahead.restOfElection(this.#election.sid).notifications);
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

  /** Whether a better vote, or a report of a better leader, arrived after the server had chosen its leader. */
  #arrivedAfterDecision(entry: LoggedNotification, ahead: Lookahead): boolean {
    const { electionState, sid } = this.#election;
    if (!electionState || !endsFinalizeWait(electionState, entry.vote)) return false;
    const { notifications, decides, lastVotes } = ahead.restOfElection(sid);
    if (!decides) return false;
    if (entry.state === "LOOKING")
      return ![...notifications, ...lastVotes].some(
        ({ from, vote }) => from === sid && vote.leader === entry.vote.leader,
      );
    if (!ahead.decidesAfterFinalizeWait(this.#lastBeforeWait)) return false;
    // A report is never adopted. If it came in time, the server needed later notifications to decide.
    return !reachesDecision(electionState, this.#notificationsOf([entry, ...notifications]));
  }

  queueForNextElection(timed: TimedRecord): void {
    this.#queuedBeforeElection.push(timed);
  }

  /** Passes on the notifications that waited for the election that has just begun. */
  beginElection(ms: number, ahead: Lookahead): void {
    const early = this.#queuedBeforeElection;
    this.#queuedBeforeElection = [];
    this.#requeued = null;
    this.#lastBeforeWait = null;
    this.#election.hasVotes = early.length > 0;
    this.countLateVote(ms, ahead, early);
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

  keepLateVote({ ms, record }: TimedRecord, heard: LoggedNotification): void {
    this.#lateVote = heard.state === "LOOKING" ? { heard, ms, record } : null;
  }

  /** Counts the late vote, if the server's votes or its decision show that it reached the election. */
  countLateVote(ms: number, ahead: Lookahead, queued: readonly TimedRecord[] = []): void {
    const late = this.#lateVote;
    this.#lateVote = null;
    const before = this.#election.electionState;
    if (!late || ms - late.ms > maxLateVoteAgeMs || !before || this.#election.pendingJoin) return;
    // If the next notification also shows the old state, only that one can have reached the election.
    if (!ahead.isStillLooking()) return;
    const { notifications, decides, lastVotes } = ahead.restOfElection(this.#election.sid);
    const early = queued.map(({ record }) => record.entry as LoggedNotification);
    const later = this.#notificationsOf([...early, ...notifications, ...lastVotes]);
    const first = this.#election.notificationOf(late.heard);
    if (countExplained(before, [first, ...later], decides) <= countExplained(before, later, decides)) return;
    const now = this.#reporter.currentRecord;
    this.#reporter.currentRecord = late.record;
    this.#election.adoptLateVote(ms, before, late.heard);
    this.#reporter.currentRecord = now;
  }

  #notificationsOf(logged: readonly LoggedNotification[]): Notification[] {
    return logged.map((each) => this.#election.notificationOf(each));
  }
}
