import { higherZxid, lowerZxid, makeZxid } from "../zxid.ts";
import type { Packet, StepResult, SyncMilestone, ZabEffect } from "./packets.ts";
import {
  commit,
  type History,
  loadDatabase,
  logTransactions,
  restoreSnapshot,
  type Snapshot,
  truncateHistory,
} from "./transaction-history.ts";
import {
  appendToLog,
  emptyLog,
  lastZxidOf,
  logAfter,
  logUpTo,
  mergeLogs,
  subtractLog,
  type TransactionLog,
  transactionCountOf,
} from "./transaction-log.ts";

/** The state of a follower or an observer after the election. Immutable. */
export interface LearnerState {
  readonly leader: number;
  /** Whether this learner is a voting member: true for a follower, false for an observer. */
  readonly votes: boolean;
  readonly commitLogCount: number;
  readonly order: SyncOrder;
  readonly history: History;
  /** The learner's Zab phase. In "newleader", it has acknowledged NEWLEADER and is waiting for UPTODATE. */
  readonly stage: "discovery" | "synchronization" | "newleader" | "broadcast";
  /** The leader's epoch, or 0 until LEADERINFO arrives. */
  readonly epoch: number;
  readonly mode: "DIFF" | "TRUNC" | "SNAP" | null;
  /** A snapshot that the learner has received but not yet written to disk. */
  readonly snapshot: Snapshot | null;
  /**
   * Transactions that the learner has received during synchronization, but has not yet written to its log. The field
   * `queuedCommit` holds the zxid of the last committed one.
   */
  readonly queued: TransactionLog;
  readonly queuedCommit: bigint;
  /**
   * The zxid of the newest data that the leader sent at the start of synchronization. For SNAP, it is the snapshot's
   * zxid. For DIFF and TRUNC, it is the last transaction sent, or 0 if none was sent.
   */
  readonly synced: bigint;
  /**
   * The zxid of a delayed ACK, or 0 if there is none. A follower can log proposals during synchronization, and
   * acknowledge them only when it starts serving.
   */
  readonly pendingAck: bigint;
}

/** The differences between ZooKeeper releases in how a learner handles NEWLEADER (Learner.syncWithLeader). */
export interface SyncOrder {
  /**
   * True if the learner writes currentEpoch and acknowledges NEWLEADER before it saves the transactions. A crash in
   * between leaves a new epoch with old data. Applies up to releases 3.8.4 and 3.9.1 (ZOOKEEPER-4643, 4646, 4785).
   */
  readonly epochFirst: boolean;
  /**
   * True if the learner logs uncommitted proposals as soon as NEWLEADER arrives, as in releases up to 3.8.6 and 3.9.2.
   * Later releases wait until the learner starts serving (ZOOKEEPER-4394).
   */
  readonly logsUncommittedEarly: boolean;
}

type Result = StepResult<LearnerState>;

export function startFollowing(
  leader: number,
  votes: boolean,
  history: History,
  commitLogCount: number,
  order: SyncOrder,
): LearnerState {
  // Adding a field later, after an object spread, is very slow in V8.
  return {
    leader,
    votes,
    commitLogCount,
    order,
    history,
    stage: "discovery",
    epoch: 0,
    mode: null,
    snapshot: null,
    queued: emptyLog,
    queuedCommit: 0n,
    synced: 0n,
    pendingAck: 0n,
  };
}

/** Creates a learner that is already serving when the simulation begins. */
export function initialLearner(...given: Parameters<typeof startFollowing>): LearnerState {
  const [, , history] = given;
  return { ...startFollowing(...given), stage: "broadcast", epoch: history.currentEpoch };
}

/** Builds the first packet that a learner sends after connecting (Learner.registerWithLeader). */
export function registrationPacket({ history, votes }: LearnerState): Packet {
  return { kind: "FOLLOWERINFO", acceptedEpoch: history.acceptedEpoch, votes };
}

/**
 * Returns a learner's data after it leaves its leader. A snapshot that is not on disk yet is lost (Learner.shutdown).
 */
export function historyAfterShutdown({ history, snapshot, commitLogCount }: LearnerState): History {
  return snapshot ? loadDatabase(history, commitLogCount) : history;
}

/**
 * Applies one packet from the leader to a learner and returns the new state and the effects to perform. Pure.
 * Follows Learner.java, Follower.java and Observer.java of ZooKeeper 3.8 and 3.9.
 *
 * @throws Error if the packet is invalid in the learner's state, which is a bug in the caller
 */
export function stepLearner(state: LearnerState, packet: Packet): Result {
  switch (packet.kind) {
    case "LEADERINFO":
      return acceptEpoch(state, packet.epoch);
    case "DIFF":
    case "TRUNC":
    case "SNAP":
      return beginSync(state, packet);
    case "PROPOSAL":
      return state.stage === "broadcast" ? log(state, packet.log) : withoutEffects(queue(state, packet.log));
    case "COMMIT":
      return withoutEffects(
        state.stage === "broadcast" ? applyCommitted(state, packet.zxid) : { ...state, queuedCommit: packet.zxid },
      );
    case "INFORM":
      return inform(state, packet.log);
    case "NEWLEADER":
      return handleNewLeader(state, packet.epoch);
    case "UPTODATE":
      return handleUpToDate(state);
    default:
      throw new Error(`a leader does not send ${packet.kind}`);
  }
}

function withoutEffects(state: LearnerState): Result {
  return { state, effects: [] };
}

function toLeader(state: LearnerState, packet: Packet): ZabEffect {
  return { kind: "send", to: state.leader, packet };
}

function acceptEpoch(state: LearnerState, epoch: number): Result {
  const { history } = state;
  const { acceptedEpoch, currentEpoch, zxid } = history;
  if (epoch < acceptedEpoch) return { state, effects: [{ kind: "leave", reason: "leader-behind" }] };
  const isNew = epoch > acceptedEpoch;
  const ack = toLeader(state, { kind: "ACKEPOCH", currentEpoch: isNew ? currentEpoch : null, zxid });
  const accepted: ZabEffect = { kind: "epoch", file: "acceptedEpoch", epoch, was: acceptedEpoch };
  const written = { ...history, acceptedEpoch: epoch };
  const reached: ZabEffect = { kind: "reached", moment: "epoch-accepted", history: written };
  return {
    state: { ...state, stage: "synchronization", epoch, history: written },
    effects: isNew ? [accepted, reached, ack] : [ack],
  };
}

/**
 * Handles DIFF, TRUNC or SNAP (Learner.syncWithLeader). A TRUNC cuts the log at once. Received data is written to disk
 * only when NEWLEADER arrives.
 */
function beginSync(before: LearnerState, packet: Extract<Packet, { kind: "DIFF" | "TRUNC" | "SNAP" }>): Result {
  const { history, commitLogCount, epoch } = before;
  const { kind: mode, zxid, log: sent, why } = packet;
  const isSnapshot = mode === "SNAP";
  const snapshot = packet.kind === "SNAP" ? { zxid, log: sent, treeOnly: packet.treeOnly } : null;
  const state: LearnerState = {
    ...before,
    mode,
    history: mode === "TRUNC" ? truncateHistory(history, zxid, commitLogCount) : history,
    snapshot,
    queued: isSnapshot ? emptyLog : sent,
    queuedCommit: isSnapshot ? 0n : lastZxidOf(sent),
    synced: isSnapshot ? zxid : lastZxidOf(sent),
  };
  const lastWrite = sent.length > 0 ? lastZxidOf(sent) : state.history.zxid;
  const synchronized: ZabEffect = {
    kind: "synchronized",
    epoch,
    mode,
    why,
    from: history.zxid,
    zxid: isSnapshot ? zxid : lastWrite,
    ...(snapshot ? snapshotChanges(history, snapshot) : truncationChanges(history, state.history)),
    received: isSnapshot ? subtractLog(sent, history.log) : sent,
  };
  return { state, effects: [synchronized] };
}

/** `discarded` is what the learner loses. `inTree` is what it then has in memory, but not in its log. */
function snapshotChanges(before: History, { log, treeOnly }: Snapshot) {
  const had = mergeLogs(before.log, before.treeOnly);
  return { discarded: subtractLog(subtractLog(had, log), treeOnly), inTree: treeOnly };
}

/** `discarded` is gone completely. `inTree` is gone from the log, but still in memory. */
function truncationChanges(before: History, after: History) {
  const inTree = after === before ? emptyLog : logAfter(after.treeOnly, after.zxid);
  return { discarded: subtractLog(subtractLog(before.log, after.log), inTree), inTree };
}

function queue(state: LearnerState, more: TransactionLog): LearnerState {
  return { ...state, queued: appendToLog(state.queued, more) };
}

/**
 * Handles NEWLEADER: writes the received data and the epoch, and sends ACK. The order depends on the ZooKeeper release.
 */
function handleNewLeader(state: LearnerState, epoch: number): Result {
  const { history: before, queued, queuedCommit, synced, order, votes } = state;
  const ready = logUpTo(queued, queuedCommit);
  const uncommitted = order.logsUncommittedEarly && votes ? logAfter(queued, lastZxidOf(ready)) : emptyLog;
  // What is on disk when the learner writes the epoch. With `epochFirst`, that lacks the transactions of a DIFF.
  const base = historyAfterSync(state, state.mode === "DIFF" && order.epochFirst ? emptyLog : ready);
  const complete = logTransactions(historyAfterSync(state, ready), uncommitted);
  const history = { ...complete, currentEpoch: epoch };

  const reached = (moment: SyncMilestone, has: History): ZabEffect => ({ kind: "reached", moment, history: has });
  const wroteEpoch: ZabEffect = { kind: "epoch", file: "currentEpoch", epoch, was: before.currentEpoch };
  const ack = toLeader(state, { kind: "ACK", zxid: makeZxid(epoch) });
  const log = loggedEffects(appendToLog(logAfter(ready, synced), uncommitted));
  const early = { ...base, currentEpoch: epoch };
  const effects = order.epochFirst
    ? [
        wroteEpoch,
        reached("epoch-written", early),
        ack,
        reached("acknowledged", early),
        ...log,
        reached("transactions-written", history),
        ...(uncommitted.length > 0 ? [toLeader(state, { kind: "ACK", zxid: lastZxidOf(uncommitted) })] : []),
      ]
    : [
        ...log,
        reached("transactions-written", complete),
        wroteEpoch,
        reached("epoch-written", history),
        ack,
        reached("acknowledged", history),
      ];
  const left = logAfter(queued, lastZxidOf(uncommitted.length > 0 ? uncommitted : ready));
  const pendingAck = order.epochFirst ? 0n : lastZxidOf(uncommitted);
  return { state: { ...state, stage: "newleader", history, snapshot: null, queued: left, pendingAck }, effects };
}

/** The history once the learner has saved the leader's snapshot, if any, and the transactions in `ready`. */
function historyAfterSync(
  { history: before, snapshot, mode, commitLogCount }: LearnerState,
  ready: TransactionLog,
): History {
  const base = snapshot ? restoreSnapshot(before, snapshot) : before;
  const written = commit(logTransactions(base, ready), lastZxidOf(ready), commitLogCount);
  if (mode === "DIFF") return written;
  return {
    ...written,
    // A TRUNC does not delete the old snapshot file, which can have a higher zxid than the one taken now.
    snapshot: mode === "TRUNC" ? higherZxid(before.snapshot, written.zxid) : written.zxid,
    // Transactions sent with a snapshot bypass committedLog.
    ...(mode === "SNAP" && { committedLog: emptyLog }),
  };
}

function loggedEffects(log: TransactionLog): ZabEffect[] {
  return log.length === 0 ? [] : [{ kind: "logged", count: transactionCountOf(log), zxid: lastZxidOf(log) }];
}

/** Handles UPTODATE: logs and acknowledges the queued proposals, and starts serving. */
function handleUpToDate(before: LearnerState): Result {
  const { queued, queuedCommit, epoch, pendingAck } = before;
  const state: LearnerState = { ...before, stage: "broadcast", queued: emptyLog, pendingAck: 0n };
  const acks = pendingAck > 0n ? [toLeader(state, { kind: "ACK", zxid: pendingAck })] : [];
  const { state: caughtUp, effects } = log(state, queued);
  return { state: applyCommitted(caughtUp, queuedCommit), effects: [...acks, ...effects, { kind: "serves", epoch }] };
}

/** A follower also sends an ACK. An observer does not. */
function log(state: LearnerState, more: TransactionLog): Result {
  if (more.length === 0) return withoutEffects(state);
  const history = logTransactions(state.history, more);
  const ack = state.votes ? [toLeader(state, { kind: "ACK", zxid: lastZxidOf(more) })] : [];
  return { state: { ...state, history }, effects: [...loggedEffects(more), ...ack] };
}

function applyCommitted(state: LearnerState, zxid: bigint): LearnerState {
  const { history, commitLogCount } = state;
  const known = lowerZxid(zxid, history.zxid);
  return { ...state, history: commit(history, known, commitLogCount) };
}

/** INFORM delivers committed transactions to an observer. */
function inform(state: LearnerState, more: TransactionLog): Result {
  if (state.stage !== "broadcast") return withoutEffects({ ...queue(state, more), queuedCommit: lastZxidOf(more) });
  const { state: next, effects } = log(state, more);
  return { state: applyCommitted(next, lastZxidOf(more)), effects };
}
