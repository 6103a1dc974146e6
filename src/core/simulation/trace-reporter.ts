import type { ElectionEffect } from "../election/effects.ts";
import type { ElectionState, ServerConfig } from "../election/election-state.ts";
import type { Notification } from "../election/vote.ts";
import { sameVote, type Vote } from "../election/vote.ts";
import type { VoteSet } from "../election/vote-set.ts";
import type { ServerState, StateReason, TraceEvent } from "../trace/format/events.ts";

type Decided = Extract<ElectionEffect, { kind: "decided" }>;

export interface ReportedServer {
  readonly sid: number;
  readonly self: ServerConfig;
  /** The server's FastLeaderElection state, or null while the process is down. */
  readonly electionState: ElectionState | null;
  /** The sids in the server's zoo.cfg, if the servers have their own member lists. */
  readonly members?: readonly number[] | undefined;
}

/** Kept so that only changes are written to the trace. */
interface LastTally {
  readonly vote: Vote;
  readonly electionEpoch: number;
  readonly votes: VoteSet;
  readonly supporters: readonly number[];
}

/** Turns what the servers do into trace events. It changes nothing, so a run is the same without it. */
export class TraceReporter {
  readonly #emit: (event: TraceEvent) => void;
  readonly #lastTallies = new Map<ReportedServer, LastTally>();

  constructor(emit: (event: TraceEvent) => void) {
    this.#emit = emit;
  }

  event(event: TraceEvent): void {
    this.#emit(event);
  }

  /**
   * Emits a state change.
   *
   * @param zxid the last zxid on disk, if the server crashed during synchronization
   */
  state(
    t: number,
    node: ReportedServer,
    electionEpoch: number,
    from: ServerState,
    reason: StateReason,
    zxid?: bigint,
  ): void {
    const to = node.electionState?.peerState ?? "DOWN";
    const onDisk = zxid !== undefined && { zxid };
    const list = from === "DOWN" && node.members && { members: node.members };
    this.#emit({ type: "state", t, sid: node.sid, electionEpoch, from, to, reason, ...onDisk, ...list });
  }

  send(t: number, to: number, notification: Notification, lost: boolean): void {
    const { from: sid, electionEpoch, round, vote, state } = notification;
    this.#emit({ type: "send", t, sid, to, electionEpoch, round, vote, state, ...(lost && { lost }) });
  }

  /**
   * Emits trace events for what the election state machine did in response to one input.
   *
   * @param before the server's state before the input
   * @param notification the input, if it was a notification
   */
  effects(
    t: number,
    node: ReportedServer,
    before: ElectionState,
    effects: readonly ElectionEffect[],
    notification?: Notification,
  ): void {
    const { electionState } = node;
    if (!electionState) return;
    const electionEpoch = electionState.logicalClock;
    for (const effect of effects) {
      if (effect.kind === "handled" && notification) {
        const { from, vote, state, round } = notification;
        this.#emit({
          type: "receive",
          t,
          sid: node.sid,
          from,
          electionEpoch: notification.electionEpoch,
          round,
          vote,
          state,
          outcome: effect.outcome,
          by: effect.by === "observer" && node.members?.includes(from) === false ? "member" : effect.by,
          ...(effect.rule && { rule: effect.rule }),
        });
      } else if (effect.kind === "vote") {
        const was = effect.by === "initial" ? null : before.proposal;
        const { round, proposal: vote } = electionState;
        this.#emit({ type: "vote", t, sid: node.sid, electionEpoch, round, vote, was, by: effect.by });
      } else if (effect.kind === "backoff") {
        this.#emit({ type: "timeout", t, sid: node.sid, electionEpoch, wait: effect.waited });
      } else if (effect.kind === "decided") {
        this.#decided(t, node, electionState, effect);
      }
    }
  }

  #decided(t: number, node: ReportedServer, electionState: ElectionState, { via, votes, equality }: Decided): void {
    const { vote, electionEpoch, round } = electionState.current;
    const { leader } = vote;
    if (leader === null) throw new Error(`server ${node.sid} decided on no leader`);
    const supporters = votes.supporters(vote, electionEpoch, equality);
    this.#emit({ type: "decide", t, sid: node.sid, electionEpoch, leader, via, vote, round, supporters });
  }

  /** Emits a LOOKING server's vote count if it has changed. */
  tally(t: number, node: ReportedServer): void {
    const { electionState } = node;
    if (electionState?.peerState !== "LOOKING") return;
    const { proposal: vote, logicalClock: electionEpoch, recvset: votes } = electionState;
    const lastTally = this.#lastTallies.get(node);
    if (lastTally?.votes === votes && lastTally.vote === vote && lastTally.electionEpoch === electionEpoch) return;
    const supporters = votes.supporters(vote, electionEpoch, "all");
    this.#lastTallies.set(node, { vote, electionEpoch, votes, supporters });
    const old =
      lastTally?.electionEpoch === electionEpoch && sameVote(lastTally.vote, vote) ? lastTally.supporters : [];
    if (supporters.length === old.length && supporters.every((sid, at) => sid === old[at])) return;
    const quorum = node.self.verifier.containsQuorum(supporters);
    this.#emit({ type: "tally", t, sid: node.sid, electionEpoch, vote, supporters, quorum });
  }

  resetTally(node: ReportedServer): void {
    this.#lastTallies.delete(node);
  }
}
