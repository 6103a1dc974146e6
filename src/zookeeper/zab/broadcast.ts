import { counterOf } from "../../zxid.ts";
import { type LeaderState, learnerViewOf, type LeaderResult as Result, withLearnerView } from "./leader-state.ts";
import type { ZabEffect } from "./packets.ts";
import { commit, logTransactions } from "./transaction-history.ts";
import { logAfter, logUpTo, transactionCountOf } from "./transaction-log.ts";

/** The highest zxid counter that a transaction can have within an epoch (Leader.propose). */
const maxCounter = 0xffff_fffe;

/** Logs `count` new transactions and proposes them to the followers (Leader.propose). */
export function propose(state: LeaderState, count: number): Result {
  if (state.stage !== "broadcast") throw new Error(`leader ${state.sid} does not serve yet`);
  const room = Math.max(0, maxCounter - counterOf(state.proposed));
  const fits = Math.min(count, room);
  const full: ZabEffect[] = fits < count ? [{ kind: "leave", reason: "zxid-rollover" }] : [];
  if (fits === 0) return { state, effects: full };
  const first = state.proposed + 1n;
  const zxid = state.proposed + BigInt(fits);
  const history = logTransactions(state.history, [{ first, last: zxid }]);
  const effects: ZabEffect[] = [{ kind: "proposed", count: fits, zxid }];
  const learners = new Map(state.learners);
  for (const [to, view] of state.learners) {
    if (!view.votes || view.stage === "connected" || view.stage === "acked") continue;
    const log = logAfter(history.log, view.sent);
    if (log.length === 0) continue;
    effects.push({ kind: "send", to, packet: { kind: "PROPOSAL", log } });
    learners.set(to, { ...view, sent: zxid });
  }
  const committed = tryToCommit({ ...state, history, learners, proposed: zxid });
  return { state: committed.state, effects: [...effects, ...committed.effects, ...full] };
}

export function handleProposalAck(state: LeaderState, from: number, zxid: bigint): Result {
  const view = learnerViewOf(state, from);
  if (zxid <= view.acked) return { state, effects: [] };
  return tryToCommit(withLearnerView(state, from, { ...view, acked: zxid }));
}

/** Returns the highest zxid that a quorum has acknowledged, counting the leader itself. */
export function lastQuorumAckedZxid({ sid, verifier, learners, proposed }: LeaderState): bigint {
  const acks = [...learners].map(([learner, { acked }]) => ({ learner, acked }));
  acks.push({ learner: sid, acked: proposed });
  acks.sort((a, b) => (a.acked < b.acked ? 1 : a.acked > b.acked ? -1 : 0));
  let support = verifier.none;
  for (const { learner, acked } of acks) {
    const index = verifier.indexOf(learner);
    if (index === undefined) continue;
    support = verifier.add(support, index);
    if (verifier.isQuorum(support)) return acked;
  }
  return 0n;
}

/** Returns the voters that have acknowledged every proposal up to `zxid`, starting with the leader. */
export function ackersOf({ sid, learners }: LeaderState, zxid: bigint): number[] {
  const servers = [sid];
  for (const [learner, { votes, acked }] of learners) if (votes && acked >= zxid) servers.push(learner);
  return servers;
}

/** Commits the transactions that a quorum has logged, in order (Leader.tryToCommit). */
function tryToCommit(state: LeaderState): Result {
  const zxid = lastQuorumAckedZxid(state);
  if (zxid <= state.committed) return { state, effects: [] };
  const newlyCommitted = logAfter(logUpTo(state.history.log, zxid), state.committed);
  const history = commit(state.history, zxid, state.commitLogCount);
  const effects: ZabEffect[] = [
    { kind: "committed", count: transactionCountOf(newlyCommitted), zxid, servers: ackersOf(state, zxid) },
  ];
  const learners = new Map(state.learners);
  for (const [to, view] of state.learners) {
    if (view.stage === "connected" || view.stage === "acked") continue;
    if (view.votes) {
      effects.push({ kind: "send", to, packet: { kind: "COMMIT", zxid } });
    } else {
      const log = logAfter(logUpTo(history.log, zxid), view.sent);
      if (log.length === 0) continue;
      effects.push({ kind: "send", to, packet: { kind: "INFORM", log } });
      learners.set(to, { ...view, sent: zxid });
    }
  }
  return { state: { ...state, history, learners, committed: zxid }, effects };
}
