import type { LogRecord } from "../../logs/model/record.ts";
import type { Ballot, ReplayContext } from "./server/replay-context.ts";

/** A server that finds an existing leader stops sending its vote within this time, in ms. */
const joinsWithinMs = 1000;

/** The observed attempts of a server without a log to find an existing leader. */
interface JoinAttempt {
  readonly ballot: Ballot;
  /** The vote that the established servers reply with. */
  readonly told: Ballot;
  readonly firstMs: number;
  readonly lastMs: number;
  /** The time between the last two notifications from this server. */
  readonly gapMs: number;
  readonly record: LogRecord;
}

/** Infers that a server without a log has joined the leader when its LOOKING notifications stop. */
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

  /** Discards the attempts of a server that has died or moved to another election. */
  forget(sid: number): void {
    this.#attempts.delete(sid);
  }

  /**
   * Marks servers as joined if they have stopped sending. One that is still LOOKING resends its vote after at most
   * twice the previous interval.
   */
  settle(now: number): void {
    for (const [sid, look] of this.#attempts) {
      const { firstMs, lastMs, gapMs } = look;
      if (lastMs - firstMs > joinsWithinMs && now - lastMs <= 2 * gapMs + joinsWithinMs) continue;
      this.found(sid);
    }
  }

  /** If the server was looking for a leader, emits the inferred events for joining the leader it was sent. */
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
