import type { LogRecord } from "../../logs/records.ts";
import type { Ballot, ReplayContext } from "./server/settings.ts";

/** A LOOKING server is assumed to join an existing leader within this many ms. */
const joinsWithinMs = 1000;

/** An attempt by a server without a log to join the existing leader. */
interface JoinAttempt {
  readonly ballot: Ballot;
  /** The reply that the server gets, which names the existing leader. */
  readonly leaderBallot: Ballot;
  readonly firstMs: number;
  readonly lastMs: number;
  /** The time between its last two votes. */
  readonly gapMs: number;
  readonly record: LogRecord;
}

/** A LOOKING server keeps sending votes. So a server without a log is assumed to have joined at its last vote. */
export class InferredJoins {
  readonly #context: ReplayContext;
  readonly #attempts = new Map<number, JoinAttempt>();

  constructor(context: ReplayContext) {
    this.#context = context;
  }

  look(sid: number, ballot: Ballot, leaderBallot: Ballot, t: number, record: LogRecord): void {
    const { firstMs, lastMs } = this.#attempts.get(sid) ?? { firstMs: t, lastMs: t };
    this.#attempts.set(sid, { ballot, leaderBallot, firstMs, lastMs: t, gapMs: t - lastMs, record });
  }

  /** For a server that dies, or votes in another election. */
  forget(sid: number): void {
    this.#attempts.delete(sid);
  }

  /** A server has joined if it seems to have stopped resending its vote by `now`. */
  emitCompletedJoins(now: number): void {
    for (const [sid, look] of this.#attempts) {
      const { firstMs, lastMs, gapMs } = look;
      if (lastMs - firstMs > joinsWithinMs && now - lastMs <= 2 * gapMs + joinsWithinMs) continue;
      this.emitJoin(sid);
    }
  }

  /** Does nothing unless the server was searching for the leader. */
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
