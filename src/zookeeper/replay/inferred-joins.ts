import type { LogRecord } from "../../logs/model/record.ts";
import type { Ballot, ReplayContext } from "./server/context.ts";

/** Who finds a leader sends its vote for no longer than that, in ms. */
const joinsWithinMs = 1000;

/** A server without a log looks for a leader that others have. */
interface Look {
  readonly ballot: Ballot;
  /** What those who have a leader answer it. */
  readonly told: Ballot;
  readonly firstMs: number;
  readonly lastMs: number;
  /** Between the last two times that it was heard. */
  readonly gapMs: number;
  readonly record: LogRecord;
}

/** Servers without a log that join a leader: they are heard to look for one, and then no more. */
export class InferredJoins {
  readonly #world: ReplayContext;
  readonly #looks = new Map<number, Look>();

  constructor(world: ReplayContext) {
    this.#world = world;
  }

  /** @param told the vote of the server that heard it, which has a leader */
  look(sid: number, ballot: Ballot, told: Ballot, t: number, record: LogRecord): void {
    const { firstMs, lastMs } = this.#looks.get(sid) ?? { firstMs: t, lastMs: t };
    this.#looks.set(sid, { ballot, told, firstMs, lastMs: t, gapMs: t - lastMs, record });
  }

  /** It is gone, or in another election. */
  forget(sid: number): void {
    this.#looks.delete(sid);
  }

  /** Those who have found the leader by now: who has not sends its vote again, after at most twice the last time. */
  settle(now: number): void {
    for (const [sid, look] of this.#looks) {
      const { firstMs, lastMs, gapMs } = look;
      if (lastMs - firstMs > joinsWithinMs && now - lastMs <= 2 * gapMs + joinsWithinMs) continue;
      this.found(sid);
    }
  }

  /** If it was looking for a leader, it has found the one that it was told of. */
  found(sid: number): void {
    const look = this.#looks.get(sid);
    if (!look) return;
    this.#looks.delete(sid);
    const { ballot, told, lastMs: t, record } = look;
    const { vote, electionEpoch } = told;
    const { states, casts } = this.#world;
    const { leader } = vote;
    if (leader === null || leader === sid || states.get(sid) !== "LOOKING") return;
    const supporters = [...states].flatMap(([other, state]) =>
      state === "LEADING" || state === "FOLLOWING" ? [other] : [],
    );
    const round = casts.roundOf(sid, ballot);
    const inferred = true;
    this.#world.emit(
      { type: "decide", t, sid, electionEpoch, leader, via: "joined", vote, round, supporters, inferred },
      record,
    );
    states.set(sid, "FOLLOWING");
    const [from, to] = ["LOOKING", "FOLLOWING"] as const;
    this.#world.emit({ type: "state", t, sid, electionEpoch, from, to, reason: "joined", inferred }, record);
  }
}
