/** What `RunMeter` asks about a change of leader: who led, who could take over, and what the takeover waited for. */

import type { AnyEvent, RoleEvent } from "../../core/trace/format/protocol-events.ts";
import { Pauses } from "../../core/trace/trackers/pauses.ts";
import type { LeadershipTimes } from "./leader-time.ts";

/** The server that was elected last. It is still "leading" while it is paused or unreachable, and "none" once it steps down. */
export type Incumbent = { readonly state: "leading" | "crashed"; readonly sid: number } | { readonly state: "none" };

/** Returns the same object if nothing has changed. */
export function incumbentAfter(incumbent: Incumbent, { sid, from, to }: RoleEvent): Incumbent {
  const isIncumbent = incumbent.state === "leading" && incumbent.sid === sid;
  if (to === "LEADING") return isIncumbent ? incumbent : { state: "leading", sid };
  if (!isIncumbent || from !== "LEADING") return incumbent;
  return to === "DOWN" ? { state: "crashed", sid } : { state: "none" };
}

/** The servers that could win the last election. Each step offers a list, which counts only if an election follows. */
export class Candidates {
  #offered: readonly number[] | undefined;
  #confirmed: readonly number[] | undefined;

  /** @param sids undefined if the step has left the leader in place */
  offer(sids: readonly number[] | undefined): void {
    this.#offered = sids;
  }

  confirm(): void {
    this.#confirmed = this.#offered;
  }

  /** Undefined if no list is confirmed, or if it lacks the winner. */
  including(winner: number | null): readonly number[] | undefined {
    return winner === null || this.#confirmed?.includes(winner) ? this.#confirmed : undefined;
  }
}

/** Notices if a cluster without a leader had to wait until a stopped server's session expired. */
export class SessionWait {
  /** "maybe": the session of a stopped follower has expired. It was in the way if a leader is elected next. */
  #verdict: "no" | "maybe" | "yes" = "no";
  readonly #down = new Set<number>();
  #paused = Pauses.none;

  get hasWaited(): boolean {
    return this.#verdict === "yes";
  }

  add(event: AnyEvent, incumbent: Incumbent, times: LeadershipTimes): void {
    if (this.hasWaited) return;
    this.#paused = this.#paused.after(event);
    if (event.type === "state") {
      const { sid, to } = event as RoleEvent;
      if (to === "DOWN") this.#down.add(sid);
      else this.#down.delete(sid);
      if (to === "LEADING" && this.#verdict === "maybe") this.#verdict = "yes";
    } else if (isSessionExpiry(event) && times.leaders.length === 0) {
      this.#verdict = this.#judgeExpiry(event.sid, incumbent);
    }
  }

  #judgeExpiry(sid: number, incumbent: Incumbent): "no" | "maybe" | "yes" {
    if (incumbent.state !== "none" && incumbent.sid === sid) return "yes";
    return this.#down.has(sid) || this.#paused.has(sid) ? "maybe" : "no";
  }
}

function isSessionExpiry(event: AnyEvent): event is AnyEvent & { readonly sid: number } {
  return event.type === "session" && "change" in event && event.change === "expired" && "sid" in event;
}
