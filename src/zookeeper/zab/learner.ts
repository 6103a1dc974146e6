import { makeZxid } from "../../zxid.ts";
import {
  commit,
  type History,
  loadDatabase,
  logTransactions,
  restoreSnapshot,
  type Snapshot,
  truncateHistory,
} from "./history.ts";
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
} from "./log.ts";
import type { Packet, StepResult, SyncMilestone, ZabEffect } from "./packets.ts";

/** A follower or an observer, from the election on. Immutable. */
export interface LearnerState {
  readonly leader: number;
  /** Whether it may vote: false for an observer. */
  readonly votes: boolean;
  readonly commitLogCount: number;
  readonly order: SyncOrder;
  readonly history: History;
  /** `newleader`: it has acknowledged NEWLEADER, and waits for UPTODATE. */
  readonly stage: "discovery" | "synchronization" | "newleader" | "broadcast";
  /** The epoch of its leader, once it knows. */
  readonly epoch: number;
  readonly mode: "DIFF" | "TRUNC" | "SNAP" | null;
  /** A snapshot that it has taken in, and not written yet. */
  readonly snapshot: Snapshot | null;
  /** What it has been sent and not logged yet, and up to where that is committed. */
  readonly queued: TransactionLog;
  readonly queuedCommit: bigint;
  /** Up to where the synchronization itself brings it. */
  readonly synced: bigint;
  /** Up to where it has logged proposals that it acknowledges once it serves; 0 when there are none. */
  readonly owed: bigint;
}

/** What releases do differently when NEWLEADER comes (Learner.syncWithLeader). */
export interface SyncOrder {
  /**
   * Up to 3.8.4 and 3.9.1 it writes its currentEpoch, and acknowledges, before the transactions are on its disk
   * (ZOOKEEPER-4643, 4646, 4785): a crash in between leaves a server that claims to be newer than it is.
   */
  readonly epochFirst: boolean;
  /** Up to 3.8.6 and 3.9.2 it logs what is not committed, too; later ones log that when they serve (ZOOKEEPER-4394). */
  readonly logsOpen: boolean;
}

type Result = StepResult<LearnerState>;

/** Begins to follow that leader. */
export function startFollowing(
  leader: number,
  votes: boolean,
  history: History,
  commitLogCount: number,
  order: SyncOrder,
): LearnerState {
  // Here and elsewhere fields behind a spread would cost more than all the rest.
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
    owed: 0n,
  };
}

/** One that serves already under a leader. */
export function initialLearner(...given: Parameters<typeof startFollowing>): LearnerState {
  const [, , history] = given;
  return { ...startFollowing(...given), stage: "broadcast", epoch: history.currentEpoch };
}

/** What it says first when it has connected (Learner.registerWithLeader). */
export function registrationPacket({ history, votes }: LearnerState): Packet {
  return { kind: "FOLLOWERINFO", acceptedEpoch: history.acceptedEpoch, votes };
}

/** What the server has when it gives its leader up: a snapshot that it has not written is lost (Learner.shutdown). */
export function historyAfterShutdown({ history, snapshot, commitLogCount }: LearnerState): History {
  return snapshot ? loadDatabase(history, commitLogCount) : history;
}

/**
 * What a learner becomes and what it wants done when a packet of its leader comes. Pure. The source is Learner.java,
 * Follower.java and Observer.java of ZooKeeper 3.8 and 3.9.
 *
 * @throws Error when the packet does not fit the learner's state, which is a bug of the caller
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
      return state.stage === "broadcast" ? log(state, packet.log) : quietly(queue(state, packet.log));
    case "COMMIT":
      return quietly(
        state.stage === "broadcast" ? applied(state, packet.zxid) : { ...state, queuedCommit: packet.zxid },
      );
    case "INFORM":
      return inform(state, packet.log);
    case "NEWLEADER":
      return newLeader(state, packet.epoch);
    case "UPTODATE":
      return upToDate(state);
    default:
      throw new Error(`a leader does not send ${packet.kind}`);
  }
}

function quietly(state: LearnerState): Result {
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

/** The first packets of Learner.syncWithLeader. A DIFF and a SNAP are written with NEWLEADER, a TRUNC at once. */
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
  const synchronized: ZabEffect = {
    kind: "synchronized",
    ...{ epoch, mode, why },
    from: history.zxid,
    zxid: isSnapshot ? zxid : sent.length > 0 ? lastZxidOf(sent) : state.history.zxid,
    ...(snapshot ? replaced(history, snapshot) : cut(history, state.history)),
    received: isSnapshot ? subtractLog(sent, history.log) : sent,
  };
  return { state, effects: [synchronized] };
}

/** What leaves it when a snapshot takes the place of its tree, and what comes that is in that alone. */
function replaced(before: History, { log, treeOnly }: Snapshot) {
  const had = mergeLogs(before.log, before.treeOnly);
  return { discarded: subtractLog(subtractLog(had, log), treeOnly), inTree: treeOnly };
}

/** What leaves it when its log is cut, if it is, and what stays in its tree. */
function cut(before: History, left: History) {
  const inTree = left === before ? emptyLog : logAfter(left.treeOnly, left.zxid);
  return { discarded: subtractLog(subtractLog(before.log, left.log), inTree), inTree };
}

function queue(state: LearnerState, more: TransactionLog): LearnerState {
  return { ...state, queued: appendToLog(state.queued, more) };
}

/** It writes what it got, and the epoch, and says so; in which order, and what else, its release says. */
function newLeader(state: LearnerState, epoch: number): Result {
  const { history: before, queued, queuedCommit, synced, order, votes } = state;
  const ready = logUpTo(queued, queuedCommit);
  const open = order.logsOpen && votes ? logAfter(queued, lastZxidOf(ready)) : emptyLog;
  // The transactions of a DIFF go to the log; all that came with a TRUNC or SNAP is in the snapshot that it takes.
  const base = brought(state, state.mode === "DIFF" && order.epochFirst ? emptyLog : ready);
  const complete = logTransactions(brought(state, ready), open);
  const history = { ...complete, currentEpoch: epoch };

  const reached = (moment: SyncMilestone, has: History): ZabEffect => ({ kind: "reached", moment, history: has });
  const wroteEpoch: ZabEffect = { kind: "epoch", file: "currentEpoch", epoch, was: before.currentEpoch };
  const ack = toLeader(state, { kind: "ACK", zxid: makeZxid(epoch) });
  const log = loggedEffects(appendToLog(logAfter(ready, synced), open));
  const early = { ...base, currentEpoch: epoch };
  const effects = order.epochFirst
    ? [
        ...[wroteEpoch, reached("epoch-written", early), ack, reached("acknowledged", early)],
        ...[...log, reached("transactions-written", history)],
        ...(open.length > 0 ? [toLeader(state, { kind: "ACK", zxid: lastZxidOf(open) })] : []),
      ]
    : [
        ...[...log, reached("transactions-written", complete)],
        ...[wroteEpoch, reached("epoch-written", history), ack, reached("acknowledged", history)],
      ];
  const left = logAfter(queued, lastZxidOf(open.length > 0 ? open : ready));
  const owed = order.epochFirst ? 0n : lastZxidOf(open);
  return { state: { ...state, stage: "newleader", history, snapshot: null, queued: left, owed }, effects };
}

/** What it has with that much of what is committed. */
function brought({ history: before, snapshot, mode, commitLogCount }: LearnerState, ready: TransactionLog): History {
  const base = snapshot ? restoreSnapshot(before, snapshot) : before;
  const written = commit(logTransactions(base, ready), lastZxidOf(ready), commitLogCount);
  if (mode === "DIFF") return written;
  return {
    ...written,
    // After a TRUNC an older snapshot may have a higher zxid, and is still the last.
    snapshot: mode === "TRUNC" ? max(before.snapshot, written.zxid) : written.zxid,
    // What came with a snapshot is applied without passing through the committed log.
    ...(mode === "SNAP" && { committedLog: emptyLog }),
  };
}

function max(a: bigint, b: bigint): bigint {
  return a > b ? a : b;
}

function loggedEffects(log: TransactionLog): ZabEffect[] {
  return log.length === 0 ? [] : [{ kind: "logged", count: transactionCountOf(log), zxid: lastZxidOf(log) }];
}

/** It serves. What came meanwhile it logs and acknowledges now. */
function upToDate(before: LearnerState): Result {
  const { queued, queuedCommit, epoch, owed } = before;
  const state: LearnerState = { ...before, stage: "broadcast", queued: emptyLog, owed: 0n };
  const acks = owed > 0n ? [toLeader(state, { kind: "ACK", zxid: owed })] : [];
  const { state: caughtUp, effects } = log(state, queued);
  return { state: applied(caughtUp, queuedCommit), effects: [...acks, ...effects, { kind: "serves", epoch }] };
}

/** It logs proposals and acknowledges them; an observer has nothing to acknowledge. */
function log(state: LearnerState, more: TransactionLog): Result {
  if (more.length === 0) return quietly(state);
  const history = logTransactions(state.history, more);
  const ack = state.votes ? [toLeader(state, { kind: "ACK", zxid: lastZxidOf(more) })] : [];
  return { state: { ...state, history }, effects: [...loggedEffects(more), ...ack] };
}

function applied(state: LearnerState, zxid: bigint): LearnerState {
  const { history, commitLogCount } = state;
  const known = zxid < history.zxid ? zxid : history.zxid;
  return { ...state, history: commit(history, known, commitLogCount) };
}

/** An observer hears of transactions when they are committed. */
function inform(state: LearnerState, more: TransactionLog): Result {
  if (state.stage !== "broadcast") return quietly({ ...queue(state, more), queuedCommit: lastZxidOf(more) });
  const { state: next, effects } = log(state, more);
  return { state: applied(next, lastZxidOf(more)), effects };
}
