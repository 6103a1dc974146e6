import type { ElectionEffect } from "../election/effects.ts";
import type { Notification } from "../election/vote.ts";
import { sortUnique } from "../lists.ts";

/** After this many replies to replies, each side has given the same answer more than once. */
const minLength = 6;

export interface ReplyLoop {
  /** The ms that a reply and its answer take. */
  readonly repeats: number;
  readonly replying: readonly number[];
}

/**
 * Detects servers that answer each other without end. A server answers every notification of a sender that it does not
 * list (WorkerReceiver.run). If that answer says LOOKING, a sender that has decided or is an election ahead answers too.
 */
export class ReplyLoopDetector {
  /** For each reply: how many replies led to it, and when the first one was sent. */
  readonly #chains = new Map<Notification, { readonly length: number; readonly since: number }>();
  readonly #held = new Set<number>();

  /** Call it when a server's state changes, because the server may then answer differently. */
  reset(): void {
    this.#chains.clear();
    this.#held.clear();
  }

  record(now: number, sid: number, received: Notification, effects: readonly ElectionEffect[]): void {
    const { length, since } = this.#chains.get(received) ?? { length: 0, since: now };
    this.#chains.delete(received);
    for (const effect of effects) {
      if (effect.kind === "answer") this.#chains.set(effect.notification, { length: length + 1, since });
      if (effect.kind === "poll" && length >= minLength) this.#held.add(sid);
    }
  }

  /** Whether a loop keeps restarting the server's timer, so that it neither decides nor resends its vote. */
  holds(sid: number): boolean {
    return this.#held.has(sid);
  }

  /** Returns the loop, if all notifications in flight belong to one. */
  find(now: number, inFlight: readonly { sid: number; notification: Notification }[]): ReplyLoop | undefined {
    const chains = inFlight.map(({ notification }) => this.#chains.get(notification) ?? { length: 0, since: now });
    const [first] = chains;
    if (!first || chains.some(({ length }) => length <= minLength)) return undefined;
    return {
      repeats: Math.round((2 * (now - first.since)) / (first.length - 1)),
      replying: sortUnique(inFlight.flatMap(({ sid, notification }) => [sid, notification.from])),
    };
  }
}
