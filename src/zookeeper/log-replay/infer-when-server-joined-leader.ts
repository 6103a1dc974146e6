import type { LogRecord } from "../../logs/model/log-record-types.ts";
import type { Ballot, ReplayContext } from "./server/replay-settings-and-callbacks.ts";

/** A LOOKING server is assumed to join an existing leader within this many ms. */
const joinsWithinMs = 1000;

/** A server's attempt to join the existing leader, as seen in other servers' logs. Its own log is missing. */
interface JoinAttempt {
  readonly ballot: Ballot;
  /** The vote for the existing leader, which the LOOKING server gets as a reply. */
  readonly leaderBallot: Ballot;
  readonly firstMs: number;
  readonly lastMs: number;
  /** The time between the last two notifications from the LOOKING server, in ms. */
  readonly gapMs: number;
  readonly record: LogRecord;
}

/** Guesses when a server with a missing log joined the leader: when its votes stopped arriving. */
export class InferredJoins {
  readonly #context: ReplayContext;
  readonly #attempts = new Map<number, JoinAttempt>();

  constructor(context: ReplayContext) {
    this.#context = context;
  }

  /**
   * Records that server `sid`, whose own log is missing, sent a LOOKING notification to another server.
   *
   * @param leaderBallot the reply that the server gets: a vote for the existing leader
   */
  look(sid: number, ballot: Ballot, leaderBallot: Ballot, t: number, record: LogRecord): void {
    const { firstMs, lastMs } = this.#attempts.get(sid) ?? { firstMs: t, lastMs: t };
    this.#attempts.set(sid, { ballot, leaderBallot, firstMs, lastMs: t, gapMs: t - lastMs, record });
  }

  /** Discards a server's attempt to join the leader, because the server has died or moved to another election. */
  forget(sid: number): void {
    this.#attempts.delete(sid);
  }

  /**
   * Infers that a server whose log is missing has joined the leader once it stops resending its vote, and emits the
   * join.
   */
  emitCompletedJoins(now: number): void {
    for (const [sid, look] of this.#attempts) {
      const { firstMs, lastMs, gapMs } = look;
      if (lastMs - firstMs > joinsWithinMs && now - lastMs <= 2 * gapMs + joinsWithinMs) continue;
      this.emitJoin(sid);
    }
  }

  /** Emits the events in which server `sid` joins the existing leader, if that server was trying to join. */
  emitJoin(sid: number): void {
    const look = this.#attempts.get(sid);
    if (!look) return;
    this.#attempts.delete(sid);
    const { ballot, leaderBallot, lastMs: t, record } = look;
    const { vote, electionEpoch } = leaderBallot;
    const { states, casts } = this.#context;
    const { leader } = vote;
    if (leader === null || leader === sid || states.get(sid) !== "LOOKING") return;
    const supporters = [...states].flatMap(([other, state]) =>
      state === "LEADING" || state === "FOLLOWING" ? [other] : [],
    );
    const round = casts.roundOf(sid, ballot);
    const inferred = true;
    this.#context.emit(
      { type: "decide", t, sid, electionEpoch, leader, via: "joined", vote, round, supporters, inferred },
      record,
    );
    states.set(sid, "FOLLOWING");
    const [from, to] = ["LOOKING", "FOLLOWING"] as const;
    this.#context.emit({ type: "state", t, sid, electionEpoch, from, to, reason: "joined", inferred }, record);
  }
}
