import type { LogRecord } from "../../logs/model/record.ts";
import type { Ballot, ReplayContext } from "./server/replay-context.ts";

/** A server that finds an existing leader stops sending its vote within this time, in ms. */
const joinsWithinMs = 1000;

/** What other servers' logs show about a server whose own log is missing, while it looks for the existing leader. */
interface JoinAttempt {
  readonly ballot: Ballot;
  /** The vote that the servers which already have a leader send in reply to the LOOKING server. */
  readonly told: Ballot;
  readonly firstMs: number;
  readonly lastMs: number;
  /** The ms between the last two notifications received from the LOOKING server. */
  readonly gapMs: number;
  readonly record: LogRecord;
}

/**
 * Infers that a server whose log is missing has joined the leader, once other servers stop receiving its LOOKING votes.
 */
export class InferredJoins {
  readonly #context: ReplayContext;
  readonly #attempts = new Map<number, JoinAttempt>();

  constructor(context: ReplayContext) {
    this.#context = context;
  }

  /**
   * Records a LOOKING notification from a server without a log.
   *
   * @param told the vote of the receiver, which already has a leader
   */
  look(sid: number, ballot: Ballot, told: Ballot, t: number, record: LogRecord): void {
    const { firstMs, lastMs } = this.#attempts.get(sid) ?? { firstMs: t, lastMs: t };
    this.#attempts.set(sid, { ballot, told, firstMs, lastMs: t, gapMs: t - lastMs, record });
  }

  /** Forgets that a server was looking for the leader, because it has died or moved to another election. */
  forget(sid: number): void {
    this.#attempts.delete(sid);
  }

  /**
   * Assumes that the servers which have stopped sending LOOKING votes by `now` have joined the leader. A server that is
   * still LOOKING resends its vote after at most twice the previous interval.
   */
  settle(now: number): void {
    for (const [sid, look] of this.#attempts) {
      const { firstMs, lastMs, gapMs } = look;
      if (lastMs - firstMs > joinsWithinMs && now - lastMs <= 2 * gapMs + joinsWithinMs) continue;
      this.found(sid);
    }
  }

  /**
   * Emits inferred events that say the server joined the leader which other servers reported to it. Does nothing unless
   * it was seen LOOKING.
   */
  found(sid: number): void {
    const look = this.#attempts.get(sid);
    if (!look) return;
    this.#attempts.delete(sid);
    const { ballot, told, lastMs: t, record } = look;
    const { vote, electionEpoch } = told;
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
