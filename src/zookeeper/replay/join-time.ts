import type { LogRecord } from "../../logs/records.ts";
import type { Ballot, ReplayContext } from "./server/settings.ts";

/** A LOOKING server is assumed to join an existing leader within this many ms. */
const joinsWithinMs = 1000;

/** A server's attempt to join the existing leader, as seen in other servers' logs. Its own log is missing. */
interface JoinAttempt {
  readonly ballot: Ballot;
  /** A vote that names the existing leader. A LOOKING server gets this vote as the reply to its own. */
  readonly leaderBallot: Ballot;
  readonly firstMs: number;
  readonly lastMs: number;
  /** The time between the last two notifications from the LOOKING server, in ms. */
  readonly gapMs: number;
  readonly record: LogRecord;
}

/**
 * Guesses when a server joined the leader, if that server's own log is missing. A LOOKING server keeps sending votes,
 * so the guess is the time of its last vote in the other servers' logs.
 */
export class InferredJoins {
  readonly #context: ReplayContext;
  readonly #attempts = new Map<number, JoinAttempt>();

  constructor(context: ReplayContext) {
    this.#context = context;
  }

  /**
   * Records that server `sid` is searching for the leader. Its own log is missing, but another server logged its vote.
   *
   * @param leaderBallot the reply that `sid` gets, which names the existing leader
   */
  look(sid: number, ballot: Ballot, leaderBallot: Ballot, t: number, record: LogRecord): void {
    const { firstMs, lastMs } = this.#attempts.get(sid) ?? { firstMs: t, lastMs: t };
    this.#attempts.set(sid, { ballot, leaderBallot, firstMs, lastMs: t, gapMs: t - lastMs, record });
  }

  /**
   * Stops assuming that server `sid` is about to join the leader. Called if the server dies or votes in another
   * election.
   */
  forget(sid: number): void {
    this.#attempts.delete(sid);
  }

  /**
   * Emits a "joined the leader" event for each server that seems to have stopped resending its vote by `now`. This is a
   * guess for servers whose own logs are missing.
   */
  emitCompletedJoins(now: number): void {
    for (const [sid, look] of this.#attempts) {
      const { firstMs, lastMs, gapMs } = look;
      if (lastMs - firstMs > joinsWithinMs && now - lastMs <= 2 * gapMs + joinsWithinMs) continue;
      this.emitJoin(sid);
    }
  }

  /**
   * Records in the trace that server `sid` joined the existing leader and became FOLLOWING. Does nothing unless the
   * server was searching for that leader.
   */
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
