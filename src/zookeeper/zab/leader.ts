import { counterOf, makeZxid, maxZxid } from "../../zxid.ts";
import type { QuorumVerifier } from "../election/quorum.ts";
import { handleProposalAck, lastQuorumAckedZxid, propose } from "./broadcast.ts";
import type { LeaderInput, LeaderState, LearnerView, LeaderResult as Result } from "./leader-state.ts";
import { learnerViewOf, withLearnerView } from "./leader-state.ts";
import type { Packet, ZabEffect } from "./packets.ts";
import { planSync } from "./synchronize.ts";
import type { History } from "./transaction-history.ts";
import { emptyLog, logAfter, logUpTo } from "./transaction-log.ts";

/** Starts leading: takes a snapshot and waits for a quorum to connect (Leader.lead). */
export function startLeading(sid: number, verifier: QuorumVerifier, history: History, commitLogCount: number): Result {
  const state: LeaderState = {
    sid,
    verifier,
    commitLogCount,
    history: { ...history, snapshot: history.zxid },
    stage: "epoch",
    epoch: 0,
    learners: new Map(),
    acceptedEpochs: new Map([[sid, history.acceptedEpoch]]),
    electing: new Set(),
    newLeaderAcks: new Set(),
    proposed: history.zxid,
    committed: history.zxid,
  };
  return chooseEpoch(state);
}

/**
 * Creates a leader that is already serving when the simulation begins. A follower may start with fewer transactions
 * than the leader. The leader sends it the missing ones together with the next write.
 *
 * @param followers the last zxid of each follower or observer, and whether it can vote
 * @param committed the last committed zxid; defaults to the highest zxid that a quorum has
 */
export function initialLeader(
  sid: number,
  verifier: QuorumVerifier,
  history: History,
  commitLogCount: number,
  followers: ReadonlyMap<number, { readonly zxid: bigint; readonly votes: boolean }>,
  committed: bigint | undefined,
): LeaderState {
  const { zxid, currentEpoch } = history;
  const learners = new Map<number, LearnerView>();
  for (const [follower, view] of followers) {
    const has = view.zxid < zxid ? view.zxid : zxid;
    // New proposals would overwrite the extra transactions of a follower that starts ahead, so it gets none.
    const sent = view.zxid > zxid ? maxZxid : has;
    learners.set(follower, { votes: view.votes, stage: "ready", zxid: view.zxid, sent, acked: has });
  }
  const state: LeaderState = {
    sid,
    verifier,
    commitLogCount,
    history,
    learners,
    stage: "broadcast",
    epoch: currentEpoch,
    acceptedEpochs: new Map(),
    electing: new Set(),
    newLeaderAcks: new Set(),
    proposed: zxid,
    committed: 0n,
  };
  const known = committed ?? lastQuorumAckedZxid(state);
  const processed = known < zxid ? known : zxid;
  // The leader's in-memory data includes only the committed transactions. Later ones are only in its transaction log.
  const memory = { processed, committedLog: logUpTo(history.committedLog, processed) };
  return { ...state, history: { ...history, ...memory }, committed: processed };
}

/**
 * Applies one input to a leader and returns the new state and the effects to perform. Pure.
 * Follows Leader.java and LearnerHandler.java of ZooKeeper 3.8.
 *
 * @throws Error if the input is invalid in the leader's state, which is a bug in the caller
 */
export function stepLeader(state: LeaderState, input: LeaderInput): Result {
  switch (input.kind) {
    case "packet":
      return receive(state, input.from, input.packet);
    case "gone": {
      const learners = new Map(state.learners);
      learners.delete(input.from);
      return { state: { ...state, learners }, effects: [] };
    }
    case "write":
      return propose(state, input.count);
  }
}

function receive(state: LeaderState, from: number, packet: Packet): Result {
  switch (packet.kind) {
    case "FOLLOWERINFO":
      return handleFollowerInfo(state, from, packet.acceptedEpoch, packet.votes);
    case "ACKEPOCH":
      return handleEpochAck(state, from, packet.currentEpoch, packet.zxid);
    case "ACK":
      return counterOf(packet.zxid) === 0
        ? handleNewLeaderAck(state, from)
        : handleProposalAck(state, from, packet.zxid);
    default:
      throw new Error(`a learner does not send ${packet.kind}`);
  }
}

/** Applies `next` to the state in `first`, and combines the effects of both. */
function then(first: Result, next: (state: LeaderState) => Result): Result {
  const { state, effects } = next(first.state);
  return { state, effects: [...first.effects, ...effects] };
}

function handleFollowerInfo(before: LeaderState, from: number, acceptedEpoch: number, votes: boolean): Result {
  const state = withLearnerView(before, from, { votes, stage: "connected", zxid: 0n, sent: 0n, acked: 0n });
  if (state.stage !== "epoch") return { state, effects: [leaderInfo(from, state.epoch)] };
  // An observer does not count towards the quorum, but its acceptedEpoch affects the new epoch
  // (Leader.getEpochToPropose).
  return chooseEpoch({ ...state, acceptedEpochs: new Map(state.acceptedEpochs).set(from, acceptedEpoch) });
}

function leaderInfo(to: number, epoch: number): ZabEffect {
  return { kind: "send", to, packet: { kind: "LEADERINFO", epoch } };
}

/** Once a quorum has connected, proposes a new epoch: the highest acceptedEpoch plus 1 (Leader.getEpochToPropose). */
function chooseEpoch(state: LeaderState): Result {
  const { sid, verifier, history, acceptedEpochs } = state;
  if (!verifier.containsQuorum(acceptedEpochs.keys())) return { state, effects: [] };
  const epoch = Math.max(...acceptedEpochs.values()) + 1;
  const accepted: ZabEffect = {
    kind: "epoch",
    file: "acceptedEpoch",
    epoch,
    was: history.acceptedEpoch,
    heard: [...acceptedEpochs].map(([heardSid, own]) => ({ sid: heardSid, epoch: own })).sort((a, b) => a.sid - b.sid),
  };
  const written = { ...history, acceptedEpoch: epoch };
  const reached: ZabEffect = { kind: "reached", moment: "epoch-accepted", history: written };
  const next: LeaderState = {
    ...state,
    stage: "ackepoch",
    epoch,
    history: written,
    electing: new Set([sid]),
  };
  const infos = [...state.learners.keys()].map((to) => leaderInfo(to, epoch));
  return then({ state: next, effects: [accepted, reached, ...infos] }, finishElection);
}

function handleEpochAck(before: LeaderState, from: number, currentEpoch: number | null, zxid: bigint): Result {
  const view = learnerViewOf(before, from);
  const { history, stage } = before;
  const state = withLearnerView(before, from, { ...view, stage: "acked", zxid });
  if (stage !== "ackepoch") return synchronize(state, from);
  if (currentEpoch === null) return { state, effects: [] };
  const isAhead = currentEpoch > history.currentEpoch || (currentEpoch === history.currentEpoch && zxid > history.zxid);
  if (isAhead) {
    const learners = new Map(state.learners);
    learners.delete(from);
    return { state: { ...state, learners }, effects: [{ kind: "refuse", from, currentEpoch, zxid }] };
  }
  const electing = view.votes ? new Set(state.electing).add(from) : state.electing;
  return finishElection({ ...state, electing });
}

/** Once a quorum has accepted the epoch, writes currentEpoch and synchronizes the learners (Leader.waitForEpochAck). */
function finishElection(state: LeaderState): Result {
  const { sid, verifier, history, epoch, electing } = state;
  if (!verifier.containsQuorum(electing)) return { state, effects: [] };
  const { currentEpoch: was } = history;
  const written = { ...history, currentEpoch: epoch };
  const next: LeaderState = {
    ...state,
    stage: "newleader",
    history: written,
    newLeaderAcks: new Set([sid]),
  };
  const effects: ZabEffect[] = [
    { kind: "epoch", file: "currentEpoch", epoch, was },
    { kind: "reached", moment: "epoch-written", history: written },
    { kind: "synchronizes", epoch },
  ];
  let result: Result = { state: next, effects };
  for (const [from, view] of state.learners) {
    if (view.stage === "acked") result = then(result, (reached) => synchronize(reached, from));
  }
  return then(result, serve);
}

/** Sends a learner DIFF, TRUNC or SNAP, then any uncommitted proposals, and finally NEWLEADER. */
function synchronize(state: LeaderState, to: number): Result {
  const view = learnerViewOf(state, to);
  const { history, epoch, committed } = state;
  const { mode, why, zxid, proposals, last } = planSync(view.zxid, history);
  const send = (packet: Packet): ZabEffect => ({ kind: "send", to, packet });
  const snapshot = { log: logUpTo(history.log, zxid), treeOnly: logUpTo(history.treeOnly, zxid) };
  const sync: Packet =
    mode === "SNAP" ? { kind: mode, zxid, ...snapshot, why } : { kind: mode, zxid, log: proposals, why };
  const effects: ZabEffect[] = [send(sync)];
  // A serving leader also sends its uncommitted proposals to a joining follower, but not to an observer
  // (Leader.startForwarding).
  const uncommitted =
    view.votes && state.stage === "broadcast" ? logAfter(history.log, max(last, committed)) : emptyLog;
  if (uncommitted.length > 0) effects.push(send({ kind: "PROPOSAL", log: uncommitted }));
  effects.push(send({ kind: "NEWLEADER", epoch }));
  const sent = view.votes ? state.proposed : committed;
  return { state: withLearnerView(state, to, { ...view, stage: "syncing", sent: max(sent, last) }), effects };
}

function handleNewLeaderAck(state: LeaderState, from: number): Result {
  const view = learnerViewOf(state, from);
  // Ignore an ACK from a learner that has finished synchronizing. It acknowledges UPTODATE, which needs no action
  // (Leader.processAck).
  if (view.stage !== "syncing") return { state, effects: [] };
  const next = withLearnerView(state, from, { ...view, stage: "ready" });
  if (state.stage === "broadcast") return { state: next, effects: [upToDate(from)] };
  const newLeaderAcks = view.votes ? new Set(state.newLeaderAcks).add(from) : state.newLeaderAcks;
  return serve({ ...next, newLeaderAcks });
}

function upToDate(to: number): ZabEffect {
  return { kind: "send", to, packet: { kind: "UPTODATE" } };
}

/**
 * Once a quorum has acknowledged NEWLEADER, commits the leader's whole log and starts serving (Leader.startZkServer).
 */
function serve(state: LeaderState): Result {
  const { verifier, newLeaderAcks, epoch, history, learners } = state;
  if (state.stage !== "newleader" || !verifier.containsQuorum(newLeaderAcks)) return { state, effects: [] };
  const begin = makeZxid(epoch);
  const next: LeaderState = {
    ...state,
    stage: "broadcast",
    history: { ...history, zxid: begin, processed: begin },
    proposed: begin,
    committed: begin,
  };
  const ready = [...learners].filter(([, view]) => view.stage === "ready").map(([sid]) => upToDate(sid));
  return { state: next, effects: [{ kind: "serves", epoch }, ...ready] };
}

function max(a: bigint, b: bigint): bigint {
  return a > b ? a : b;
}
