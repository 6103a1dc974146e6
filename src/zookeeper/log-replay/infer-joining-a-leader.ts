import type { LogRecord } from "../../logs/model/record.ts";
import type { Ballot, ReplayContext } from "./server/replay-context.ts";

/** The maximum time that a LOOKING server is assumed to need to join an existing leader, in ms. */
const joinsWithinMs = 1000;

/**
 * One server's attempt to join the existing leader, as seen in other servers' logs. The server's own log is missing.
 */
interface JoinAttempt {
  readonly ballot: Ballot;
  /** The vote that the servers which already have a leader send in reply to the LOOKING server. */
  readonly told: Ballot;
  readonly firstMs: number;
  readonly lastMs: number;
  /** The time between the last two notifications from the LOOKING server, in ms. */
  readonly gapMs: number;
  readonly record: LogRecord;
}

/**
 * Infers when a server with a missing log joined the leader. The sign is that other servers stop receiving its LOOKING
 * votes.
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
   * Marks servers as having joined the leader if their LOOKING votes have stopped by `now`. A server that is still
   * LOOKING would have resent its vote within twice its previous interval.
   */
  settle(now: number): void {
    for (const [sid, look] of this.#attempts) {
      const { firstMs, lastMs, gapMs } = look;
      if (lastMs - firstMs > joinsWithinMs && now - lastMs <= 2 * gapMs + joinsWithinMs) continue;
      this.found(sid);
    }
  }

  /**
   * Emits inferred events in which a LOOKING server joins the existing leader. Does nothing if no attempt to join was
   * recorded.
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
